// SPDX-License-Identifier: Apache-2.0
#include "program/recording.h"

#include <sys/utsname.h>

#include <algorithm>
#include <fstream>
#include <string>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/version.h"

namespace corosync_exporter {
namespace {

// Without its dashes, as journalctl --boot takes it. Empty if it cannot be read.
std::string boot_id(const Logger& log) {
  constexpr const char* path = "/proc/sys/kernel/random/boot_id";
  std::string id;
  std::ifstream{path} >> id;
  std::erase(id, '-');
  if (id.empty()) {
    log.warn("cannot read the boot id, so resets go unnoticed", {{"file", path}});
  }
  return id;
}

model::Setup setup_of_this_machine() {
  model::Setup setup{.exporter = std::string{version()}};
  if (utsname names{}; uname(&names) == 0) {
    setup.kernel = names.release;
    setup.host = names.nodename;
  }
  return setup;
}

}  // namespace

Recording::Recording(const std::filesystem::path& directory, EventLoop& loop,
                     const SnapshotCell<model::Snapshot>& newest, const Logger& log)
    : newest_{newest},
      recorder_{{.directory = directory, .boot = boot_id(log), .watchdogs = "/sys/class/watchdog"},
                log},
      sampler_{current_moment().steady},
      setup_{setup_of_this_machine()},
      timer_{loop, [this] { sample(); }} {}

void Recording::start() {
  const Moment now = current_moment();
  recorder_.add({{.stamp = {.at = now.system}, .what = setup_}});
  recorder_.start(now);
  wait_for_sample(now.steady);
}

void Recording::take(model::Snapshot& fresh) {
  const SteadyTime now = current_moment().steady;
  std::vector<model::RecordEntry> entries = std::exchange(fresh.news, {});
  sampler_.follow(fresh.state, entries, now);
  if (model::Setup setup = updated(setup_, fresh.state, now); setup != setup_) {
    setup_ = std::move(setup);
    entries.push_back({.stamp = stamp_of(fresh.state, now), .what = setup_});
  }
  recorder_.add(std::move(entries));
  if (sampler_.due(now) < due_) {
    wait_for_sample(now);
  }
}

void Recording::finish() {
  timer_.cancel();
  const Moment now = current_moment();
  model::Stamp stamp = stamp_of(newest_.read()->state, now.steady);
  stamp.at = now.system;
  recorder_.finish(stamp);
}

void Recording::sample() {
  const Moment now = current_moment();
  if (now.steady >= sampler_.due(now.steady)) {
    model::RecordEntry entry = sampler_.sample(newest_.read()->state, now.steady);
    entry.stamp.at = now.system;  // the state may not know yet that the clock was set
    recorder_.add({std::move(entry)});
  }
  wait_for_sample(now.steady);
}

void Recording::wait_for_sample(SteadyTime now) {
  due_ = sampler_.due(now);
  timer_.start(std::max(due_ - now, Duration::zero()));
}

}  // namespace corosync_exporter
