// SPDX-License-Identifier: Apache-2.0
// corosync-exporter: subscribes to corosync's quorum and serves the results to Prometheus.

#include <malloc.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdlib>
#include <exception>
#include <iostream>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <variant>

#include "base/clock.h"
#include "base/log.h"
#include "base/snapshot_cell.h"
#include "base/utf8.h"
#include "base/version.h"
#include "config/this_machine.h"
#include "exposition/renderer.h"
#include "model/foretell.h"
#include "model/snapshot.h"
#include "model/timeline.h"
#include "model/view.h"
#include "options/options.h"
#include "program/endpoints.h"
#include "program/recording.h"
#include "program/report.h"
#include "record/directory.h"
#include "status/may_stop.h"
#include "status/words.h"
#include "system/container.h"
#include "system/event_loop.h"
#include "system/service_manager.h"
#include "system/watchdog.h"
#include "watch/watcher.h"
#include "web/health.h"
#include "web/live_config.h"
#include "web/server.h"
#include "web/web_config.h"

namespace corosync_exporter {
namespace {

constexpr int exit_failure = 1;   // for example, it cannot listen; --healthy: no exporter answers
constexpr int exit_must_not = 1;  // --may-stop: quorum would be lost
constexpr int exit_usage = 2;
constexpr int exit_unknown = 3;  // for example, not connected to corosync

// SIGTERM ends the program within a second, whatever corosync does.
constexpr std::chrono::milliseconds patience{500};

// HTTP handlers take about a millisecond. One that takes this long hangs.
constexpr std::chrono::seconds handler_patience{30};

// Not by /etc/pve: that is a FUSE mount which depends on corosync, so looking at it may hang.
Distribution distribution() {
  return access("/usr/bin/pveversion", F_OK) == 0 ? Distribution::proxmox_ve : Distribution::other;
}

watch::Timing timing(const Options& options) {
  return {.poll_interval = options.poll_interval,
          .stale_after = options.stale_after,
          .has_slow_pace = !options.is_poll_interval_given};
}

watch::Groups groups(const Options& options) {
  return {.links = options.links,
          .totem = options.totem,
          .client_queues = options.client_queues,
          .machine = true,
          .config_file = options.config_file,
          .in_container = is_in_own_container()};
}

constexpr std::array stop_signals{SIGTERM, SIGINT};

// For the time before the loop runs, because looking up a host name may take long. Nothing needs a
// clean end yet.
void exit_on_signals() {
  for (const int signal : stop_signals) {
    std::signal(signal, [](int) { _exit(EXIT_SUCCESS); });
  }
}

void stop_on_signals(EventLoop& loop) {
  for (const int signal : stop_signals) {
    loop.on_signal(signal, [&loop] { loop.stop(); });
  }
}

// glibc would give the HTTP server's threads up to eight arenas per processor, and each arena keeps
// the memory that the largest page once took.
//
// libqb has a buffer of 1 MiB for each connection, but uses little of it. At first such a buffer is
// mapped, and the unused part takes no memory. But once one has been freed, glibc would take
// buffers of this size from the heap, where calloc touches all of it.
void limit_malloc() {
  constexpr int arenas = 2;
  constexpr int mapped_from = 128 * 1024;  // glibc's default; once set, it does not grow
  // There is no other thread yet.
  mallopt(M_ARENA_MAX, arenas);            // NOLINT(concurrency-mt-unsafe)
  mallopt(M_MMAP_THRESHOLD, mapped_from);  // NOLINT(concurrency-mt-unsafe)
}

void complain(const std::exception& error) {
  // std::jthread does not say what failed.
  const auto* const system = dynamic_cast<const std::system_error*>(&error);
  const bool lacks_thread =
      system != nullptr && system->code() == std::errc::resource_unavailable_try_again;
  std::cerr << "corosync-exporter: " << (lacks_thread ? "cannot start a thread: " : "")
            << error.what() << '\n';
}

// The collector's thread may wait for corosync, perhaps forever. The process then exits without
// waiting for it.
void end(watch::Watcher& watcher, int status) {
  if (!watcher.stop(patience)) {
    _exit(status);
  }
}

// Runs until a signal arrives, or the loop fails. Returns the exit status.
int run(EventLoop& loop) {
  try {
    loop.run();
    return EXIT_SUCCESS;
  } catch (const std::exception& error) {
    complain(error);
    return exit_failure;
  }
}

// Like end(watcher, status), but waits for the disk until the service manager kills the process, or
// a user presses Ctrl-C: without its clean end in the record, a reboot looks like a reset.
void end(watch::Watcher& watcher, Recording& recording, std::optional<web::Server>& server,
         const Logger& log, int status) {
  recording.finish();
  server.reset();
  std::signal(SIGINT, [](int) { _exit(EXIT_SUCCESS); });
  const bool has_watcher_ended = watcher.stop(patience);
  if (!recording.recorder().wait(current_moment().steady + std::chrono::seconds{1})) {
    log.warn("waiting for the disk, to end the record");
    recording.recorder().join();
  }
  if (!has_watcher_ended) {
    _exit(status);
  }
}

std::optional<std::filesystem::path> storage_of(const Options& options) {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): nothing changes the environment
  return storage_directory(options, std::getenv("STATE_DIRECTORY"));
}

bool answers(const web::Server& server) {
  const auto since = server.handling_since();
  return !since || current_moment().steady - *since < handler_patience;
}

exposition::Build build() {
  return {.version = std::string{version()}, .revision = std::string{revision()}};
}

int serve(const Options& options, const Logger& log) {
  // Not secure_getenv: it may return nothing if the program's file has capabilities or the program
  // runs in its own SELinux domain. systemd would then wait for READY=1 in vain.
  // NOLINTNEXTLINE(concurrency-mt-unsafe): there is one thread yet
  const ServiceManager manager{[](const char* name) { return std::getenv(name); }};
  exit_on_signals();
  std::signal(SIGHUP, SIG_IGN);  // the configuration is about to be read anyway
  web::LiveConfig web_config{options.web_config_file, log};
  const Moment begun = current_moment();
  SnapshotCell<model::Snapshot> newest{
      {.state = {.stale_after = options.stale_after, .clock = begun},
       .timeline = std::make_shared<const model::Timeline>(begun.steady)}};
  EventLoop loop;
  loop.on_signal(SIGHUP, [&web_config] { web_config.reread(); });
  std::optional<Recording> recording;
  if (const auto directory = storage_of(options)) {
    recording.emplace(*directory, loop, newest, log);
  }
  std::string told;
  watch::Watcher watcher{loop, timing(options), groups(options), log, [&](model::Snapshot fresh) {
                           if (recording) {
                             recording->take(fresh);
                             if (const auto open = recording->open_loss(fresh.state)) {
                               watcher.continue_loss(*open);
                             }
                           }
                           if (auto brief = status::in_brief(fresh.state, current_moment().steady);
                               brief != told && manager.describe(brief)) {
                             told = std::move(brief);
                           }
                           newest.publish(std::move(fresh));
                         }};

  web::RequestCounter requests;
  const EndpointData data{.newest = newest,
                          .requests = requests,
                          .web_config = web_config,
                          .waiting_since =
                              [&watcher] {
                                const auto waiting = watcher.waiting();
                                return waiting ? std::optional{waiting->since} : std::nullopt;
                              },
                          .check_policy = options.check_policy,
                          .recorder = recording ? &recording->recorder() : nullptr};
  std::optional<web::Server> server{
      std::in_place,
      options.listen_addresses,
      endpoints(options, data,
                std::make_shared<exposition::Renderer>(build(), options.check_policy)),
      web_config,
      requests,
      log};

  stop_on_signals(loop);
  const Watchdog watchdog{loop, manager, [&server] { return answers(*server); }};
  manager.ready();
  if (recording) {
    recording->start([&watcher] { watcher.look_for_step(); });
  }
  watcher.start();
  const int status = run(loop);
  manager.stopping();
  if (recording) {
    end(watcher, *recording, server, log, status);
  } else {
    end(watcher, status);
  }
  return status;
}

// Returns false if the text could not be written, for example because the disk is full.
bool print(std::string_view text) {
  std::cout << text << std::flush;
  if (!std::cout.good()) {
    std::cerr << "corosync-exporter: cannot write to stdout\n";
  }
  return std::cout.good();
}

int print_report(const Options& options) {
  const auto directory = storage_of(options);
  if (!directory) {
    throw UsageError{
        "--report needs --storage.path; the service of the packages uses "
        "/var/lib/prometheus-corosync-exporter"};
  }
  if (record::segments_in(*directory).empty()) {
    throw std::runtime_error{directory->string() + " has no record"};
  }
  status::Report report;
  record::read_record(*directory, into(report));
  return print(report.text()) ? EXIT_SUCCESS : exit_failure;
}

// Connects and waits until the state is known, but not for longer than stale_after. Then calls
// `then` with what is known; it returns the exit status.
template <class Then>
int look_once(const Options& options, const Logger& log, Then then) {
  model::ClusterState state;
  EventLoop loop;
  stop_on_signals(loop);
  watch::Watcher watcher{
      loop, timing(options), groups(options), log, [&](model::Snapshot fresh) {
        state = std::move(fresh.state);
        if (watcher.is_settled() && !watcher.seeks_proof() && !watcher.awaits_file()) {
          loop.stop();
        }
      }};
  Timer limit{loop, [&] {
                log.warn("corosync does not answer");
                loop.stop();
              }};
  limit.start(options.stale_after);
  watcher.start();
  loop.run();

  const int status = then(state, current_moment().steady);
  end(watcher, status);
  return status;
}

int print_once(const Options& options, const Logger& log) {
  return look_once(options, log, [&](const model::ClusterState& state, SteadyTime now) {
    if (!print(exposition::glance(state, now, build(), options.check_policy))) {
      return exit_failure;
    }
    return is_up(state, now) ? EXIT_SUCCESS : exit_unknown;
  });
}

// An error of its own must not look like an answer (exit_must_not).
int print_may_stop(const Options& options, const Logger& log) try {
  return look_once(options, log, [&](const model::ClusterState& state, SteadyTime now) {
    const auto& names = *options.may_stop;
    const model::View view{state, now};
    model::Foretold foretold;
    model::Concerns concerns;
    try {
      foretold = foretell(view, names, model::Stop::clean);
      concerns = concerns_about(view, names, now, {.host_names = config::host_names()});
    } catch (const model::NoSuchMember& error) {
      complain(UsageError{std::string{"--may-stop: "} + printable(error.what())});
      return exit_usage;
    }
    if (!print(printable(status::answer_line(names, foretold, concerns)) + "\n")) {
      return exit_unknown;
    }
    return foretold.outlook == model::Outlook::quorate ? EXIT_SUCCESS
           : foretold.outlook == model::Outlook::lost  ? exit_must_not
                                                       : exit_unknown;
  });
} catch (const std::exception& error) {
  complain(error);
  return exit_unknown;
}

}  // namespace
}  // namespace corosync_exporter

int main(int argc, char** argv) {
  using namespace corosync_exporter;
  limit_malloc();
  std::signal(SIGPIPE, SIG_IGN);  // the exporter goes on if nobody reads its log or an answer
  try {
    const auto wish = parse(argc, argv, distribution());
    if (const auto* information = std::get_if<Information>(&wish)) {
      return print(information->text) ? EXIT_SUCCESS : exit_failure;
    }
    const auto& options = std::get<Options>(wish);
    const Logger quiet{std::max(options.log_level, LogLevel::warn), options.log_format};
    if (options.healthy) {
      web::check_health(options.listen_addresses);
      return EXIT_SUCCESS;
    }
    if (options.report) {
      return print_report(options);
    }
    if (options.may_stop) {
      return print_may_stop(options, quiet);
    }
    if (options.once) {
      return print_once(options, quiet);
    }
    return serve(options, Logger{options.log_level, options.log_format});
  } catch (const UsageError& error) {
    complain(error);
    return exit_usage;
  } catch (const web::WebConfigError& error) {
    complain(error);
    return exit_usage;
  } catch (const std::exception& error) {
    complain(error);
    return exit_failure;
  }
}
