// SPDX-License-Identifier: Apache-2.0
#include "record/recorder.h"

#include <pthread.h>

#include <algorithm>
#include <csignal>
#include <utility>
#include <variant>

#include "base/clock.h"
#include "record/boot_status.h"
#include "record/directory.h"
#include "record/startup.h"

namespace corosync_exporter::record {

using namespace model;

namespace {

// Each holds a thread of the HTTP server while the disk stalls.
constexpr std::size_t most_fetches = 4;

}  // namespace

Recorder::Recorder(Settings settings, const Logger& log)
    : settings_{std::move(settings)}, log_{log} {}

Recorder::~Recorder() {
  const Lock lock{mutex_};
  is_ending_ = true;
  changed_.notify_all();
}

void Recorder::start(Moment now) {
  begun_ = now;
  {
    const Lock lock{mutex_};
    writing_since_ = now.steady;  // the entry of the start
  }
  thread_ = std::jthread{[this] { run(); }};
}

void Recorder::add(std::vector<RecordEntry> entries) {
  if (entries.empty()) {
    return;
  }
  const SteadyTime now = current_moment().steady;
  const Lock lock{mutex_};
  for (RecordEntry& entry : entries) {
    const Change* const change = change_in(entry);
    if (change != nullptr && is_clock_step(change->kind) && steps_.size() < Backlog::most_entries) {
      steps_.push_back(entry);
      steps_.back().boot = settings_.boot;
    }
    backlog_.add(std::move(entry), now);
  }
  if (storage_.history && !steps_.empty()) {
    update_history();
  }
  changed_.notify_all();
}

void Recorder::finish(Stamp stamp) {
  const SteadyTime now = current_moment().steady;
  const Lock lock{mutex_};
  backlog_.add(entry_of({.kind = ChangeKind::exporter_stopped}, stamp), now);
  clean_end_ = stamp;
  is_ending_ = true;
  changed_.notify_all();
}

bool Recorder::wait(SteadyTime until) {
  Lock lock{mutex_};
  return changed_.wait_until(lock, until, [this]() REQUIRES(mutex_) { return has_ended_; });
}

Storage Recorder::storage(SteadyTime now) const {
  const Lock lock{mutex_};
  Storage storage = storage_;
  if (const auto since = writing_since_ ? writing_since_ : backlog_.since()) {
    storage.unsynced = std::max(now - *since, Duration::zero());
  }
  storage.dropped = backlog_.dropped();
  return storage;
}

void Recorder::read(Visitor visitor) {
  Reader reader{std::move(visitor)};
  Duration patience = settings_.read_patience;
  std::optional<Segment> last;
  while (const auto file = fetch(last, patience)) {
    reader.read(*file);
    last = file->segment;
  }
}

std::optional<File> Recorder::fetch(std::optional<Segment> after, Duration& patience) {
  const auto wanted = std::make_shared<Fetch>(Fetch{.after = after});
  const SteadyTime until = current_moment().steady + patience;
  Lock lock{mutex_};
  if (fetches_.size() >= most_fetches) {
    throw std::runtime_error{"too many clients wait for the record"};
  }
  fetches_.push_back(wanted);
  changed_.notify_all();
  changed_.wait_until(lock, until,
                      [&]() REQUIRES(mutex_) { return wanted->is_done || is_ending_; });
  fetches_.remove(wanted);
  patience = until - current_moment().steady;
  if (!wanted->is_done) {
    throw std::runtime_error{is_ending_ ? "the exporter stops" : "the disk does not answer"};
  }
  if (wanted->failure) {
    std::rethrow_exception(wanted->failure);
  }
  return std::move(wanted->file);
}

// ---- The recorder's thread ---------------------------------------------------------------------

void Recorder::run() {
  sigset_t all;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, nullptr);  // signals are for the loop's thread
  while (wait_for_work()) {
    if (current_moment().steady >= retry_at_) {
      try_to_write();
    }
    ask_watchdog();
    fetch_one();
  }
  try_to_write();
  write_clean_end();
  const Lock lock{mutex_};
  has_ended_ = true;
  changed_.notify_all();
}

// Returns false at the end.
bool Recorder::wait_for_work() {
  Lock lock{mutex_};
  const auto is_asked = [this]() REQUIRES(mutex_) { return is_ending_ || !fetches_.empty(); };
  const auto has_work = [&]() REQUIRES(mutex_) { return is_asked() || backlog_.since(); };
  if (writing_since_) {
    changed_.wait_until(lock, retry_at_, is_asked);
  } else if (awaits_watchdog()) {
    changed_.wait_for(lock, settings_.retry_after, has_work);
  } else {
    changed_.wait(lock, has_work);
  }
  return !is_ending_;
}

void Recorder::try_to_write() try {
  if (!writer_) {
    load();
  }
  write_all();
} catch (const std::exception& error) {
  retry_at_ = current_moment().steady + settings_.retry_after;
  report(&error);
}

void Recorder::load() {
  auto writer = std::make_unique<Writer>(settings_.directory, settings_.limits);
  const Start start{.boot = settings_.boot,
                    .at = begun_,
                    .has_watchdog_fired = has_watchdog_fired(settings_.watchdogs)};
  Startup startup = start_run(settings_.directory, start, *writer, log_);
  writing_ = std::move(startup.entries);
  writer_ = std::move(writer);
  const Lock lock{mutex_};
  replay_ = std::move(startup.replay);
  update_history();
}

void Recorder::update_history() {
  for (const RecordEntry& step : std::exchange(steps_, {})) {
    replay_.follow_clock(step);
  }
  storage_.history = std::make_shared<const History>(replay_.history());
}

bool Recorder::awaits_watchdog() const {
  const auto& newest = replay_.resets().newest;
  return replay_.follows_reset(settings_.boot) && newest && !newest->by_watchdog;
}

void Recorder::ask_watchdog() {
  if (const Lock lock{mutex_}; !awaits_watchdog()) {
    return;
  }
  if (!has_watchdog_fired(settings_.watchdogs)) {
    return;
  }
  const Moment now = current_moment();
  const Lock lock{mutex_};
  Resets resets = replay_.resets();
  resets.newest.value().by_watchdog = true;
  RecordEntry entry{.stamp = {.at = now.system}, .what = std::move(resets), .boot = settings_.boot};
  replay_.take(entry);
  update_history();
  backlog_.add(std::move(entry), now.steady);
}

void Recorder::write_all() {
  while (true) {
    if (writing_.empty()) {
      const Lock lock{mutex_};
      writing_since_ = backlog_.since();
      writing_ = backlog_.take();
    }
    if (writing_.empty()) {
      return;
    }
    // Heads have the corrected time of the newest reset, because they outlive the steps.
    if (!std::holds_alternative<ResetFound>(writing_.front().what)) {
      const Lock lock{mutex_};
      writer_->remember({.what = replay_.resets()});
    }
    for (RecordEntry& entry : writing_) {
      entry.boot = settings_.boot;
    }
    const auto written = static_cast<std::ptrdiff_t>(writer_->append(writing_));
    writing_.erase(writing_.begin(), writing_.begin() + written);
    report(nullptr);
  }
}

// If the entries before it could not be written.
void Recorder::write_clean_end() try {
  std::vector<RecordEntry> end;
  {
    const Lock lock{mutex_};
    // A clean end would hide a reset that is not written yet from the next start.
    if (writing_.empty() || !clean_end_ ||
        std::holds_alternative<ResetFound>(writing_.front().what)) {
      return;
    }
    const std::size_t left = writing_.size() + backlog_.take().size() - 1;
    if (left != 0) {
      end.push_back(
          entry_of({.kind = ChangeKind::entries_dropped, .times = left}, writing_.front().stamp));
    }
    end.push_back(entry_of({.kind = ChangeKind::exporter_stopped}, *clean_end_));
  }
  for (RecordEntry& entry : end) {
    entry.boot = settings_.boot;
  }
  writer_->append_to_reserve(end);
} catch (const std::exception& error) {
  log_.error("the record has no clean end, so a reboot now will look like a reset",
             {{"error", error.what()}});
}

// Logs each problem once. `error` is null after a success.
void Recorder::report(const std::exception* error) {
  const std::string problem = error != nullptr ? error->what() : "";
  {
    const Lock lock{mutex_};
    storage_.up = error == nullptr;
    storage_.is_of_the_disk = error != nullptr && is_of_the_disk(*error);
    if (std::exchange(storage_.problem, problem) == problem) {
      return;
    }
  }
  if (error != nullptr) {
    log_.error("cannot write the record; the exporter goes on without it, and tries again",
               {{"error", problem}});
  } else {
    log_.info("the record is written again");
  }
}

void Recorder::fetch_one() {
  std::shared_ptr<Fetch> wanted;
  {
    const Lock lock{mutex_};
    if (fetches_.empty()) {
      return;
    }
    wanted = std::move(fetches_.front());
    fetches_.pop_front();
  }
  Fetch done{.is_done = true};
  try {
    done.file = file_after(settings_.directory, wanted->after);
  } catch (const std::exception&) {
    done.failure = std::current_exception();
  }
  const Lock lock{mutex_};
  *wanted = std::move(done);
  changed_.notify_all();
}

}  // namespace corosync_exporter::record
