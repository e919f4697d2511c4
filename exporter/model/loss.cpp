// SPDX-License-Identifier: Apache-2.0
#include "model/loss.h"

#include <algorithm>

#include "model/view.h"

namespace corosync_exporter::model {

std::optional<Length> length_of_loss(const ClusterState& state, SteadyTime now) {
  const auto observed = loss_so_far(state, now);
  if (!observed) {
    return std::nullopt;
  }
  const auto since = state.quorum.whole_loss_since;
  return since ? Length{.lasted = std::max<Duration>(now - *since, Duration::zero())}
               : Length{.lasted = *observed, .is_at_least = true};
}

std::optional<RingId> ring_of_loss(const ClusterState& state, SteadyTime now) {
  const View view{state, now};
  const bool lacks_device = view.quorum_rules() && view.configured_device() == nullptr;
  return view.quorate() == false && state.quorum.whole_loss_since && lacks_device
             ? std::optional{state.present.value().verdict.value().ring}
             : std::nullopt;
}

bool may_continue_loss(const ClusterState& state) {
  const QuorumHistory& quorum = state.quorum;
  return state.connects == 1 && quorum.lost_since && !quorum.whole_loss_since &&
         quorum.changes == 0 && state.membership.changes == 0;
}

void continue_loss(ClusterState& state, const OpenLoss& open) {
  if (may_continue_loss(state) && state.present.value().verdict.value().ring == open.ring &&
      !step_between(open.since, state.clock) && open.since.steady <= state.quorum.lost_since) {
    state.quorum.whole_loss_since = open.since.steady;
  }
}

}  // namespace corosync_exporter::model
