// SPDX-License-Identifier: Apache-2.0
// When a reader that skips counters reads all of them: at least once a minute. So a wrong
// assumption about which counters can have moved freezes none for longer.
//
// Pure: the time is an argument.
#pragma once

#include <chrono>
#include <optional>
#include <utility>

#include "base/time.h"

namespace corosync_exporter {

class WholeReadings {
 public:
  static constexpr std::chrono::minutes every{1};

  // Call it once for each reading. True if the next one would come too late.
  [[nodiscard]] bool is_due(SteadyTime now) {
    // Each poll is a little late. That must not make the reading before it a whole one.
    constexpr std::chrono::milliseconds lateness{500};
    const Duration pause = now - std::exchange(last_reading_, now);
    if (last_whole_ && now + pause - *last_whole_ <= every + lateness) {
      return false;
    }
    last_whole_ = now;
    return true;
  }

 private:
  SteadyTime last_reading_{};
  std::optional<SteadyTime> last_whole_{};
};

}  // namespace corosync_exporter
