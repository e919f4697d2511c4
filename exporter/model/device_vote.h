// SPDX-License-Identifier: Apache-2.0
// Whether a quorum device votes for the nodes that remain after others have stopped. It decides
// anew for each membership. The rules are those of corosync-qdevice 2.4 to 3.0:
//
// - ffsplit (qnetd-algo-ffsplit.c) votes for a partition with more than half of the configured
//   nodes. Heuristics and the tie breaker only choose between two exact halves. After a member has
//   stopped, the absent nodes are less than a half, so a remaining half has no rival.
// - lms (qnetd-algo-lms.c) votes for the only partition that qnetd sees. Any absent node may be
//   connected to qnetd and form another one; then heuristics, which are unknown here, decide first.
// - Both withdraw the vote when they lose qnetd, so a vote shows that qnetd runs. Only lms with
//   wait_for_all keeps it until the next membership (qdevice-net-algo-lms.c).
//
// Pure functions on plain values.
#pragma once

#include <cstddef>
#include <optional>

#include "model/facts.h"
#include "model/view.h"

namespace corosync_exporter::model {

struct DeviceRules {
  enum class Algorithm { ffsplit, lms, other };  // `other`: also every model except net
  Algorithm algorithm = Algorithm::other;
  std::size_t configured_nodes = 0;
  std::size_t absent_nodes = 0;  // configured, but not members
  bool is_vote_unproven = false;
  // The vote may come after votequorum has stopped waiting for it.
  bool may_be_late = false;
  bool may_be_late_after_crash = false;
  std::optional<NodeId> qnetd_node{};
};
// Empty if no device is configured, and while the configuration, the votes or the addresses of
// qnetd are unknown.
[[nodiscard]] std::optional<DeviceRules> device_rules(const View& view);

// Whether the device would keep its vote without qnetd.
[[nodiscard]] bool is_vote_unproven(const View& view);

enum class DeviceVote {
  given,  // as long as qnetd runs
  refused,
  unproven,   // qnetd may be gone already
  contested,  // absent nodes may get it instead
  uncertain,  // an algorithm that is not known here, or a vote that may be late
};
// REQUIRES: the device votes on each of the `remaining` members now, and at least one member stops.
[[nodiscard]] DeviceVote vote_for(const DeviceRules& rules, std::size_t remaining, bool is_crash);

}  // namespace corosync_exporter::model
