// SPDX-License-Identifier: Apache-2.0
// How long a loss of quorum has lasted, for the page, the record and the log. The metrics count
// only what the exporter has observed (loss_so_far). People compare the length with the times of
// the events, so this one includes each gap that provably had no quorum:
//
// - Corosync has ended, and has none when the exporter connects again.
// - The exporter has restarted, and finds the ring in which the record left the loss. Within one
//   ring, only a quorum device or an administrator changes the verdict. The clock must not have
//   been set meanwhile, because a suspend looks the same.
//
// After any other gap, or if the exporter has not seen the beginning or the end when it happened,
// the length is a lower bound.
//
// Pure: the time is an argument.
#pragma once

#include <optional>

#include "base/time.h"
#include "model/cluster_state.h"

namespace corosync_exporter::model {

struct Length {
  Duration lasted{};
  bool is_at_least = false;  // it leaves out a time in which the state was unknown
  bool operator==(const Length&) const = default;
};

// Empty unless connected and not quorate.
[[nodiscard]] std::optional<Length> length_of_loss(const ClusterState& state, SteadyTime now);

// The ring by which a later run can recognize the present loss. Empty if none would prove it.
[[nodiscard]] std::optional<RingId> ring_of_loss(const ClusterState& state, SteadyTime now);

// A loss that was not over when the last run ended.
struct OpenLoss {
  Moment since{};
  RingId ring{};
  bool operator==(const OpenLoss&) const = default;
};

// Whether this run has seen nothing but one ring without quorum, and not the beginning of that.
[[nodiscard]] bool may_continue_loss(const ClusterState& state);
// Gives the present loss the beginning of `open`, if they are provably the same.
void continue_loss(ClusterState& state, const OpenLoss& open);

}  // namespace corosync_exporter::model
