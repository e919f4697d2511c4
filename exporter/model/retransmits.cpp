// SPDX-License-Identifier: Apache-2.0
#include "model/retransmits.h"

#include <algorithm>

namespace corosync_exporter::model {

std::optional<Retransmits::Burst> Retransmits::see(const Totem& totem, SteadyTime now,
                                                   Duration pause) {
  const auto sent = totem.transmitted.find(TotemMessage::multicast);
  if (!totem.retransmits || sent == totem.transmitted.end()) {
    window_.reset();
    return std::nullopt;
  }
  Window next{.begun = now, .retransmits = *totem.retransmits, .sent = sent->second};
  if (!window_ || next.retransmits < window_->retransmits || next.sent < window_->sent) {
    window_ = next;
    return std::nullopt;
  }
  const Burst burst{.lasted = now - window_->begun,
                    .again = next.retransmits - window_->retransmits,
                    .fresh = next.sent - window_->sent};
  if (window_->follows_burst && burst.lasted < pause) {
    return std::nullopt;
  }
  constexpr std::uint64_t hundred = 100;
  next.follows_burst = burst.again >= std::max(least, burst.fresh / hundred);
  if (next.follows_burst || burst.lasted >= window) {
    window_ = next;
  }
  return next.follows_burst ? std::optional{burst} : std::nullopt;
}

}  // namespace corosync_exporter::model
