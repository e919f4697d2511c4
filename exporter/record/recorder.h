// SPDX-License-Identifier: Apache-2.0
// The only thread that touches the disk. It reads the record once, finds out whether the machine
// was reset, and then writes and syncs each entry. If the disk fails, it tries again; if it stalls,
// only this thread waits.
//
// Threads: any may call any function. Only read(), wait() and join() wait.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <exception>
#include <filesystem>
#include <list>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <thread>
#include <vector>

#include "base/log.h"
#include "base/mutex.h"
#include "base/time.h"
#include "model/history.h"
#include "model/record_entry.h"
#include "record/backlog.h"
#include "record/reader.h"
#include "record/segment.h"
#include "record/writer.h"

namespace corosync_exporter::record {

class Recorder {
 public:
  struct Settings {
    std::filesystem::path directory;
    std::string boot;                   // the kernel's boot id; if it is empty, no reset is found
    std::filesystem::path watchdogs{};  // see boot_status.h
    Limits limits{};
    // Also for a watchdog that has not claimed the reset: its driver may be loaded later.
    std::chrono::milliseconds retry_after = std::chrono::seconds{5};
    std::chrono::milliseconds read_patience = std::chrono::seconds{5};
  };

  // `log` must outlive the recorder.
  Recorder(Settings settings, const Logger& log);
  // Waits for the disk without limit, unless wait() has returned true. Without finish(), the run
  // has no clean end.
  ~Recorder();
  Recorder(const Recorder&) = delete;
  Recorder& operator=(const Recorder&) = delete;

  // Begins the run, and starts the thread. Each entry must be on the clock of `now`, or follow the
  // entry about a step of the clock.
  void start(Moment now);
  void add(std::vector<model::RecordEntry> entries);
  // Ends the run cleanly.
  void finish(model::Stamp stamp);
  // Returns false if the thread has not ended by then.
  [[nodiscard]] bool wait(SteadyTime until);
  // Waits for the disk without limit. REQUIRES: finish() was called.
  void join() { thread_.join(); }

  [[nodiscard]] model::Storage storage(SteadyTime now) const;

  // Reads the record as it is on the disk. The recorder's thread fetches one file at a time,
  // between its writes, and the caller's thread parses it. Throws std::runtime_error if that fails,
  // if the disk takes longer than `read_patience`, or if several callers read already.
  void read(Visitor visitor);

 private:
  struct Fetch {
    std::optional<Segment> after{};
    bool is_done = false;
    std::optional<File> file{};
    std::exception_ptr failure{};
  };

  void run();
  [[nodiscard]] bool wait_for_work();
  void load();
  [[nodiscard]] bool awaits_watchdog() const REQUIRES(mutex_);
  void ask_watchdog();
  void update_history() REQUIRES(mutex_);
  void try_to_write();
  void write_all();
  void write_clean_end();
  void report(const std::exception* error);
  void fetch_one();
  [[nodiscard]] std::optional<File> fetch(std::optional<Segment> after, Duration& patience);

  const Settings settings_;
  const Logger& log_;

  // Used by the recorder's thread only, once that runs:
  Moment begun_;
  std::unique_ptr<Writer> writer_;           // null until the record has been read
  std::vector<model::RecordEntry> writing_;  // taken from the backlog, and not synced yet
  SteadyTime retry_at_;

  mutable Mutex mutex_;
  std::condition_variable_any changed_;
  Backlog backlog_ GUARDED_BY(mutex_);
  std::optional<SteadyTime> writing_since_ GUARDED_BY(mutex_);
  model::Storage storage_ GUARDED_BY(mutex_);
  model::Replay replay_ GUARDED_BY(mutex_);                   // up to the start of this run
  std::vector<model::RecordEntry> steps_ GUARDED_BY(mutex_);  // of the clock, not yet in `replay_`
  std::list<std::shared_ptr<Fetch>> fetches_ GUARDED_BY(mutex_);
  std::optional<model::Stamp> clean_end_ GUARDED_BY(mutex_);
  bool is_ending_ GUARDED_BY(mutex_) = false;
  bool has_ended_ GUARDED_BY(mutex_) = false;

  std::jthread thread_;  // last, as it uses all of the above
};

}  // namespace corosync_exporter::record
