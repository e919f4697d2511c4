// SPDX-License-Identifier: Apache-2.0
// Whether this node has to send many messages again, from the readings of totem's counters.
// Pure: the time is an argument.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

#include "base/time.h"
#include "model/facts.h"

namespace corosync_exporter::model {

class Retransmits {
 public:
  // A burst: this many retransmits within the window, and one for each hundred messages that the
  // node has sent or received, because it also resends those of others. The alert
  // CorosyncRetransmits has the same share.
  static constexpr std::uint64_t least = 10;
  static constexpr std::chrono::seconds window{15};

  struct Burst {
    Duration lasted{};
    std::uint64_t again = 0;
    std::uint64_t fresh = 0;
    bool operator==(const Burst&) const = default;
  };
  // Returns the bursts since the last result, at most once in `pause`, so that lasting loss is no
  // flood.
  static constexpr std::chrono::seconds pause{60};
  std::optional<Burst> see(const Totem& totem, SteadyTime now);

  // From a burst until a whole window has passed without one.
  [[nodiscard]] bool are_many() const { return window_ && window_->follows_burst; }

  bool operator==(const Retransmits&) const = default;

 private:
  struct Window {
    SteadyTime begun{};
    std::uint64_t retransmits = 0;  // totem's counters at that time
    std::uint64_t sent = 0;
    std::uint64_t received = 0;
    bool follows_burst = false;
    bool operator==(const Window&) const = default;
  };
  std::optional<Window> window_;
  Burst untold_{};
  SteadyTime may_tell_from_{};
};

}  // namespace corosync_exporter::model
