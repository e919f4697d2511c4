// SPDX-License-Identifier: Apache-2.0
// What the record says about the time before this run: its entries, and whether the machine was
// reset. The size is limited, whatever the record holds.
//
// Pure. Threads: plain values. All times of a Told are on record_clock, and corrected
// (boot_clock.h).
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/boot_clock.h"
#include "model/loss.h"
#include "model/record_entry.h"
#include "model/timeline.h"
#include "model/trouble.h"

namespace corosync_exporter::model {

struct ResetStory {
  Reset reset{};
  std::uint64_t number = 1;    // within its incident
  std::vector<Told> before{};  // the last signs of trouble (trouble.h), oldest first
  bool was_calm = false;       // for its last minute; false if that is unknown
};

struct History {
  Resets resets{};
  std::optional<Identity> identity{};  // the newest that corosync has reported
  // The first reset of the newest incident, and its newest ones. It ends with `resets.newest`.
  std::vector<ResetStory> incident{};
  // The newest entries of earlier runs, with their starts and ends; oldest first.
  Timeline::Entries earlier{};
  std::optional<OpenLoss> open_loss{};  // of the last run, if that was in this boot
};

// The record of a running exporter, at one moment.
struct Storage {
  std::optional<bool> up{};     // empty until the first write has ended
  std::string problem{};        // why it is not up
  bool is_of_the_disk = false;  // the problem; not, for example, a wrong owner
  Duration unsynced{};          // the age of the oldest entry that is not on the disk yet
  std::uint64_t dropped = 0;
  std::shared_ptr<const History> history{};  // null until the record has been read

  // While writes fail, entries also get old on a sound disk.
  [[nodiscard]] bool stalls() const {
    constexpr std::chrono::seconds patience{10};
    return up != false && unsynced >= patience;
  }
  [[nodiscard]] bool disk_fails() const { return is_of_the_disk || stalls(); }
};

// Takes the entries of a record, oldest first.
class Replay {
 public:
  static constexpr std::size_t most_stories = 4;

  // Returns the end of a run that only this entry reveals: host_reset or exporter_killed, at the
  // time of that run's last entry.
  std::optional<Told> take(const RecordEntry& entry);
  // Entries are missing before the next one, so it is unknown how their run ended.
  void skip();
  // Like take(), for a step of the clock that belongs to the present run, so not into `earlier`.
  void follow_clock(const RecordEntry& entry);

  // The resets including the one that a start in this boot finds. Empty if there was none.
  [[nodiscard]] std::optional<ResetFound> reset_before(const std::string& boot,
                                                       SystemTime now) const;

  // What the newest entry said about the times before it.
  [[nodiscard]] const BootClock::News& clock_news() const { return clock_news_; }
  // With what the entries before it say about it.
  [[nodiscard]] const Told& newest_change() const { return newest_change_; }
  [[nodiscard]] const Resets& resets() const { return resets_; }
  // Whether the newest reset led to this boot.
  [[nodiscard]] bool follows_reset(const std::string& boot) const {
    return !boot.empty() && boot == boot_after_reset_;
  }
  [[nodiscard]] const Names& names() const { return names_; }
  [[nodiscard]] History history() const;

 private:
  // The newest entry, if its run has not ended cleanly.
  struct Last {
    Stamp stamp{};
    std::string boot{};
  };

  [[nodiscard]] std::optional<Told> end_before(const RecordEntry& entry) const;
  void follow_loss(const RecordEntry& entry);
  void take_head(const Resets& resets);
  void take_setup(const Setup& setup);
  void take_reset(const Resets& resets, Trouble::Account before);
  void learn_name(NodeId id, const std::string& name);
  void end_boot();
  void begin_run();

  BootClock clock_;
  BootClock::News clock_news_;
  std::optional<Last> last_;
  Told newest_change_;
  std::string boot_;                  // of the newest entry
  std::optional<Duration> lost_for_;  // the newest length of a loss that this run has not ended
  std::optional<OpenLoss> open_loss_;
  std::optional<SteadyTime> stopped_;  // the clean end of the newest run
  Resets resets_;
  std::vector<ResetStory> incident_;
  std::string boot_after_reset_;
  bool is_detected_final_ = true;  // of the newest reset
  bool follows_gap_ = false;       // since the newest reset was found
  std::optional<Identity> identity_;
  Names names_;
  Timeline::Entries final_;         // their times are final
  Timeline::Entries earlier_runs_;  // after those
  Timeline run_{SteadyTime{}};
  Trouble trouble_;
};

}  // namespace corosync_exporter::model
