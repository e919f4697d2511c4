// SPDX-License-Identifier: Apache-2.0
#include "model/retransmits.h"

#include <algorithm>
#include <utility>

namespace corosync_exporter::model {

std::optional<Retransmits::Burst> Retransmits::see(const Totem& totem, SteadyTime now) {
  const auto sent = totem.transmitted.find(TotemMessage::multicast);
  const auto received = totem.received.find(TotemMessage::multicast);
  if (!totem.retransmits || sent == totem.transmitted.end() || received == totem.received.end()) {
    window_.reset();
    return std::nullopt;
  }
  Window next{.begun = now,
              .retransmits = *totem.retransmits,
              .sent = sent->second,
              .received = received->second};
  if (!window_ || next.retransmits < window_->retransmits || next.sent < window_->sent ||
      next.received < window_->received) {
    window_ = next;
    return std::nullopt;
  }
  const Burst burst{.lasted = now - window_->begun,
                    .again = next.retransmits - window_->retransmits,
                    .fresh = next.sent - window_->sent};
  constexpr std::uint64_t hundred = 100;
  const auto messages = burst.fresh + (next.received - window_->received);
  next.follows_burst = burst.again >= std::max(least, messages / hundred);
  if (next.follows_burst || burst.lasted >= window) {
    window_ = next;
  }
  if (next.follows_burst) {
    untold_ = {untold_.lasted + burst.lasted, untold_.again + burst.again,
               untold_.fresh + burst.fresh};
  }
  if (untold_.again == 0 || now < may_tell_from_) {
    return std::nullopt;
  }
  may_tell_from_ = now + pause;
  return std::exchange(untold_, {});
}

}  // namespace corosync_exporter::model
