// SPDX-License-Identifier: Apache-2.0
// Picks from the changes of a boot those that may explain its reset. What had healed long before is
// left out. What healed just before is shown with its end, because the other nodes may have ordered
// the fencing by then. After a calm last minute, only trouble that still lasted is shown.
//
// Pure. Threads: a plain value. All times are on record_clock.
#pragma once

#include <chrono>
#include <cstddef>
#include <deque>
#include <optional>
#include <vector>

#include "model/record_entry.h"

namespace corosync_exporter::model {

class Trouble {
 public:
  static constexpr std::size_t most_shown = 10;
  static constexpr std::chrono::minutes shortly_before{10};
  static constexpr std::chrono::minutes just_before{2};
  static constexpr std::chrono::minutes calm{1};

  struct Account {
    std::vector<Told> signs{};  // oldest first
    bool was_calm = false;      // no trouble began or ended in the last minute
  };

  void take(const Happened& happened);
  void move(Duration step);

  // `end` is the time of the last entry.
  [[nodiscard]] Account before(SteadyTime end) const;

 private:
  // The trouble that was open at `end`, or within `time` before it.
  [[nodiscard]] std::vector<Told> open_within(std::optional<Duration> time, SteadyTime end) const;

  std::deque<Told> newest_;  // signs of trouble, and what may end them
};

}  // namespace corosync_exporter::model
