// SPDX-License-Identifier: Apache-2.0
// Whether the membership is settled, which means that corosync's last word still holds.
//
// Corosync announces a ring and its verdict only at the end of a change of the membership. If that
// change never ends, it announces nothing. So the membership is settled only with recent proof:
//
// - the verdict of a new ring, because its sync needs a token that goes round; or
// - two readings between which tokens have arrived, while totem did not begin to form another ring,
//   and after corosync has announced the verdict of totem's newest ring.
//
// It is unsettled from the first sign of a change until the next proof. Otherwise it is unknown.
// A token passes each member, so a settled membership has no dead one. A node that is alone gets
// its own token. Without a quorum provider there is no verdict, and nothing is ever known.
//
// Pure: the time is an argument. One value for each connection to corosync; View evaluates it.
#pragma once

#include <cstdint>
#include <optional>

#include "base/time.h"
#include "model/facts.h"

namespace corosync_exporter::model {

class Settlement {
 public:
  // Totem has formed this ring, whether or not corosync has announced it.
  void see_ring(RingId ring, SteadyTime now);
  void see_verdict(RingId ring, SteadyTime now);
  // A reading has found that this ring is totem's newest.
  void see_newest_ring(RingId ring, SteadyTime now);
  // `token_timeout`: zero if it is unknown.
  void see_activity(const RingActivity& activity, Duration token_timeout, SteadyTime now);

  // The time of the newest proof. Empty if there is none, or something speaks against it.
  [[nodiscard]] std::optional<SteadyTime> proven() const { return proven_; }
  // The first sign of a change that has not ended.
  [[nodiscard]] std::optional<SteadyTime> unsettled_since() const { return unsettled_since_; }
  // Since when totem has had a ring without a verdict.
  [[nodiscard]] std::optional<SteadyTime> syncing_since() const { return syncing_since_; }
  [[nodiscard]] std::uint64_t newest_sequence() const { return formed_; }

  bool operator==(const Settlement&) const = default;

 private:
  void prove(SteadyTime now);
  void disprove(SteadyTime now);
  void look_for_sync(SteadyTime now);

  std::optional<SteadyTime> proven_{};
  std::optional<SteadyTime> unsettled_since_{};
  std::optional<SteadyTime> syncing_since_{};

  // Sequences of rings. They only grow while corosync runs.
  std::uint64_t formed_ = 0;
  std::optional<std::uint64_t> decided_{};
  std::optional<SteadyTime> decided_at_{};  // empty for the verdict from before the connection

  std::optional<RingActivity> activity_{};  // of the last reading
  SteadyTime last_token_{};                 // when tokens were last seen to arrive
  bool is_forming_ = false;                 // totem has sent joins, and formed no ring since
  bool is_newest_ring_read_ = false;        // since the number of rings last changed
};

}  // namespace corosync_exporter::model
