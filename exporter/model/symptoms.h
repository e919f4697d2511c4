// SPDX-License-Identifier: Apache-2.0
// Finds the events that explain an incident, but that corosync only counts: lost tokens, pauses,
// short flaps of links, retransmits, slow syncs, reloads, a suspected network fault, stuck
// clients, and what preceded a node's departure.
//
// Most come from the difference between two readings, so they happened up to one poll interval
// before their time. The first reading of a connection reports nothing, nor does a counter that
// somebody has cleared.
//
// Pure: the time is an argument. Threads: a plain value; the loop thread owns the current one.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "model/changes.h"
#include "model/cluster_state.h"
#include "model/events.h"
#include "model/retransmits.h"

namespace corosync_exporter::model {

class Symptoms {
 public:
  // Call it with each event, and with the state before that event.
  [[nodiscard]] std::vector<Change> observe(const Event& event, const ClusterState& before,
                                            SteadyTime now);

 private:
  // Nodes that have left, until the first reading of totem afterwards.
  struct Departure {
    std::set<NodeId> nodes{};
    SteadyTime at{};
    std::optional<bool> links_down{};
  };
  // What knet has counted, minus what the readings of the link's state have shown.
  struct Unseen {
    std::int64_t downs = 0;
    std::int64_t ups = 0;
  };

  void see_ring(const NodeListNotified& event, const Present& before, SteadyTime now);
  void see_verdict(const QuorumNotified& event, const ClusterState& before, SteadyTime now);
  void see_links(const ReachabilityRead& event, const Present& before, SteadyTime now);
  void see_flaps(const LinkStatisticsRead& event, const Present& before);
  void see_redundant_rings(const RedundantRings& rings, const Present& before);
  void see_totem(const Totem& totem, const Present& before, SteadyTime now);
  void see_pauses(const Totem& totem, const Totem& before);
  void see_token(const Totem& totem, const Totem& before, SteadyTime now);
  void see_clients(const Clients& clients, const Present& before);

  std::vector<Change> found_;
  std::optional<SteadyTime> last_ring_;  // when corosync announced it
  bool has_new_ring_ = false;            // since the last reading of totem
  Signs signs_;                          // since the first reading of totem in the ring before
  std::optional<Departure> departure_;
  std::map<LinkId, Unseen> unseen_;
};

}  // namespace corosync_exporter::model
