// SPDX-License-Identifier: Apache-2.0
// The record as plain text, for a ticket or a forum: a short head, then one line for each event.
// Each such line begins with the time in UTC and the node's name, so that sort(1) merges the
// reports of several nodes. Names cannot break a line or control a terminal.
//
// Pure. Threads: a plain value.
#pragma once

#include <chrono>
#include <cstddef>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/time.h"
#include "model/boot_clock.h"
#include "model/history.h"
#include "model/record_entry.h"

namespace corosync_exporter::status {

class Report {
 public:
  // The samples of this time before a reset are events, too. The others would hide the events.
  static constexpr std::chrono::seconds samples_before_reset{60};

  // The entries of the record, oldest first.
  void take(const model::RecordEntry& entry);
  // Entries are missing before the next one.
  void skip();
  void add(const model::Unreadable& unreadable) { unreadable_.push_back(unreadable); }

  [[nodiscard]] std::string text() const;

 private:
  struct Event {
    SystemTime at{};
    std::string words{};
    // In place of the words, if they need names that only later entries may have.
    std::shared_ptr<const model::RecordEntry> unnamed{};
  };

  void follow_clock(const model::RecordEntry& entry);
  void add_end(const model::Told& end);
  void take_setup(const model::Setup& setup);
  void add_samples();
  // Before the events that followed it, but behind the first `from` events.
  void insert(Event event, std::size_t from);
  [[nodiscard]] std::vector<std::string> head() const;

  model::Replay replay_;
  std::vector<Event> events_;
  std::size_t final_events_ = 0;  // their times need no correction
  bool is_first_final_ = false;
  std::optional<std::size_t> unclaimed_;    // the newest reset, if no watchdog has claimed it
  std::deque<model::RecordEntry> samples_;  // the newest
  model::Setup setup_;
  std::vector<model::Unreadable> unreadable_;
  std::optional<SystemTime> first_;
  model::Stamp last_;
  bool has_clean_end_ = false;
  bool follows_gap_ = false;
};

}  // namespace corosync_exporter::status
