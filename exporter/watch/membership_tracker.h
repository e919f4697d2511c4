// SPDX-License-Identifier: Apache-2.0
// Makes the events of quorum's model V1 from the callbacks that corosync has before 3.1. These
// arrive on three connections:
// - votequorum's node list has the ring and its members, but not who joined or left;
// - quorum's verdict has the ring's sequence, but not its leader;
// - cmap's join_count shows a node that left and came back between two node lists.
//
// Corosync sends a join before its node list, and a node list before its verdict. But a client may
// read them in another order, so they are collected first and put in order afterwards.
// Each node list counts as a notification of both services.
//
// Pure.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <vector>

#include "model/events.h"

namespace corosync_exporter::watch {

class MembershipTracker {
 public:
  void add_node_list(model::RingId ring, std::vector<model::NodeId> members);
  void add_verdict(bool quorate, std::uint64_t sequence);
  void add_join(model::NodeId node);

  [[nodiscard]] bool has_node_list() const { return current_ || !node_lists_.empty(); }

  // NodeListNotified and QuorumNotified, in corosync's order. A verdict stays until its node list
  // has arrived. One that is older than the first node list has the leader 0.
  // REQUIRES: the joins and verdicts were read after the node lists.
  [[nodiscard]] std::vector<model::Event> take_events();

 private:
  void take_verdicts(std::vector<model::Event>& events);
  void compare_with_current(model::NodeListNotified& next);

  std::optional<model::NodeListNotified> current_;  // the last one that was taken
  std::deque<model::NodeListNotified> node_lists_;
  std::deque<model::QuorumNotified> verdicts_;  // without their leaders
  std::set<model::NodeId> joins_;               // not in a node list yet
};

}  // namespace corosync_exporter::watch
