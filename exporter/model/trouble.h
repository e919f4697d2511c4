// SPDX-License-Identifier: Apache-2.0
// Picks from the changes of a boot those that may explain its reset. What had healed long before is
// left out. What healed just before is shown with its end, because the other nodes may have ordered
// the fencing by then.
//
// Pure. Threads: a plain value. All times are on record_clock.
#pragma once

#include <chrono>
#include <cstddef>
#include <deque>
#include <vector>

#include "model/record_entry.h"

namespace corosync_exporter::model {

class Trouble {
 public:
  static constexpr std::size_t most_shown = 10;
  static constexpr std::chrono::minutes shortly_before{10};
  static constexpr std::chrono::minutes just_before{2};

  void take(const Happened& happened);
  void move(Duration step);

  // Oldest first. `end` is the time of the last entry.
  [[nodiscard]] std::vector<Told> before(SteadyTime end) const;

 private:
  std::deque<Told> newest_;  // signs of trouble, and what may end them
};

}  // namespace corosync_exporter::model
