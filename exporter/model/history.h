// SPDX-License-Identifier: Apache-2.0
// What the record says about the time before this run: its entries, and whether the machine was
// reset. The size is limited, whatever the record holds.
//
// Pure. Threads: plain values. All times of a Told are on record_clock.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/record_entry.h"
#include "model/timeline.h"

namespace corosync_exporter::model {

struct History {
  Resets resets{};
  std::optional<Identity> identity{};  // the newest that corosync has reported
  // The last signs of trouble before the newest reset, oldest first.
  std::vector<Told> before_reset{};
  // The newest entries of earlier runs, with their starts and ends; oldest first.
  Timeline::Entries earlier{};
};

// The record of a running exporter, at one moment.
struct Storage {
  std::optional<bool> up{};  // empty until the first write has ended
  std::string problem{};     // why it is not up
  Duration unsynced{};       // the age of the oldest entry that is not on the disk yet
  std::uint64_t dropped = 0;
  std::shared_ptr<const History> history{};  // null until the record has been read
};

// Takes the entries of a record, oldest first.
class Replay {
 public:
  static constexpr std::size_t most_before_reset = 8;
  static constexpr std::chrono::minutes shortly_before{10};

  // Returns the end of a run that only this entry reveals: host_reset or exporter_killed, at the
  // time of that run's last entry.
  std::optional<Told> take(const RecordEntry& entry);
  // Entries are missing before the next one, so it is unknown how their run ended.
  void skip() { last_.reset(); }

  // The resets including the one that a start in this boot finds. Empty if there was none.
  [[nodiscard]] std::optional<ResetFound> reset_before(const std::string& boot,
                                                       SystemTime now) const;

  [[nodiscard]] const Resets& resets() const { return resets_; }
  // Whether the newest reset led to this boot.
  [[nodiscard]] bool follows_reset(const std::string& boot) const {
    return !boot.empty() && boot == boot_after_reset_;
  }
  [[nodiscard]] History history() const;

 private:
  // The newest entry, if its run has not ended cleanly.
  struct Last {
    Stamp stamp{};
    std::string boot{};
  };

  [[nodiscard]] std::optional<Told> end_before(const RecordEntry& entry) const;
  void count(const Resets& resets);
  void begin_run();
  void follow_trouble(const Happened& happened);

  std::optional<Last> last_;
  Resets resets_;
  std::string boot_after_reset_;
  std::optional<Identity> identity_;
  Timeline::Entries earlier_runs_;
  Timeline run_{SteadyTime{}};
  std::deque<Told> trouble_;
  std::vector<Told> before_reset_;
};

}  // namespace corosync_exporter::model
