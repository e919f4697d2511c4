// SPDX-License-Identifier: Apache-2.0
#include "model/quorum_due.h"

#include <variant>

#include "model/foretell.h"
#include "model/view.h"

namespace corosync_exporter::model {

std::optional<SteadyTime> due_after_verdict(const ClusterState& before, bool quorate,
                                            SteadyTime now) {
  if (quorate) {
    return std::nullopt;
  }
  if (!before.present || !before.present->verdict) {
    return now + due_after_start;
  }
  return before.quorum_due_at.value_or(now);
}

std::optional<SteadyTime> due_after_disconnect(const ClusterState& before, SteadyTime now) {
  if (before.quorum_due_at) {
    // A start that ends before quorum was due says nothing about the cluster.
    return before.quorum_due_at <= now ? before.quorum_due_at : std::nullopt;
  }
  // It is unknown whether corosync was stopped or has crashed, and a stop never costs more.
  const bool was_needed = foretell(View{before, now}, {}, Stop::clean).outlook == Outlook::lost;
  return was_needed ? std::optional{now + due_after_end} : std::nullopt;
}

std::optional<Duration> quorum_overdue(const ClusterState& state, SteadyTime now) {
  const auto quorate = View{state, now}.quorate();
  if (quorate == true) {
    return Duration::zero();
  }
  const bool is_known = quorate == false || state.down_since;
  if (!is_known || !state.quorum_due_at || now <= *state.quorum_due_at) {
    return std::nullopt;
  }
  // After a start, the value skips what an alert takes for a brief loss. Otherwise it would
  // interrupt the alert of a cluster that has been without quorum all along.
  const bool has_started = state.present && !state.present->has_lost_quorum;
  const Duration overdue = now - *state.quorum_due_at;
  return has_started && overdue <= brief_loss ? std::nullopt : std::optional{overdue};
}

}  // namespace corosync_exporter::model
