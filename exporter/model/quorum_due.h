// SPDX-License-Identifier: Apache-2.0
// From when on a node's lack of quorum is a fault. Quorum is due
//
// - at once, if the node has lost it while corosync ran;
// - 90 s after corosync's start, because it is alone until it has found the others, and a switch
//   may need half a minute to open its port;
// - 10 s after corosync's end, if the others needed this node;
// - never after another end of corosync: the node then knows nothing of the cluster's quorum.
//
// A start of the exporter looks like one of corosync. Pure: the time is an argument.
#pragma once

#include <chrono>
#include <optional>

#include "base/time.h"
#include "model/cluster_state.h"

namespace corosync_exporter::model {

inline constexpr std::chrono::seconds due_after_start{90};
inline constexpr std::chrono::seconds due_after_end{10};
// More than the 5 s up to which the rule job_cluster:corosync_newest_loss:timestamp_seconds takes a
// loss for a brief one.
inline constexpr std::chrono::seconds brief_loss{6};

// These keep ClusterState::quorum_due_at. Call them with the state before the event.
[[nodiscard]] std::optional<SteadyTime> due_after_verdict(const ClusterState& before, bool quorate,
                                                          SteadyTime now);
[[nodiscard]] std::optional<SteadyTime> due_after_disconnect(const ClusterState& before,
                                                             SteadyTime now);

// corosync_quorum_overdue_seconds: 0 with quorum. Empty before quorum is due, and while it is
// unknown whether corosync runs.
[[nodiscard]] std::optional<Duration> quorum_overdue(const ClusterState& state, SteadyTime now);

}  // namespace corosync_exporter::model
