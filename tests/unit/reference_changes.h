// SPDX-License-Identifier: Apache-2.0
// A second implementation of the changes that `apply` returns: it compares the whole state before
// an event with the state after it.
//
// It is intentionally slow and simple, like reference_model.h.
#pragma once

#include <map>
#include <utility>
#include <vector>

#include "model/changes.h"
#include "model/cluster_state.h"

namespace corosync_exporter::model {
namespace reference {

// The nodes whose `counter` has increased.
inline std::vector<NodeId> grown(const ClusterState& before, const ClusterState& after,
                                 std::uint64_t Node::*counter) {
  std::vector<NodeId> ids;
  for (const auto& [id, node] : after.nodes) {
    const auto old = before.nodes.find(id);
    if (node.*counter > (old == before.nodes.end() ? 0 : old->second.*counter)) {
      ids.push_back(id);
    }
  }
  return ids;
}

inline void add_connection(std::vector<Change>& changes, const ClusterState& before,
                           const ClusterState& after) {
  if (is_synced(before) && !is_synced(after)) {
    changes.push_back({.kind = ChangeKind::disconnected, .failure = after.disconnected_by});
  } else if (after.disconnected_by && after.told_failure != before.told_failure) {
    changes.push_back({.kind = ChangeKind::connection_failed, .failure = after.disconnected_by});
  }
  if (is_synced(after) && !is_synced(before)) {
    changes.push_back({.kind = ChangeKind::connected});
  }
  const bool was_silent = before.present && before.present->silence_told;
  if (was_silent && after.present && !after.present->silence_told) {
    changes.push_back({.kind = ChangeKind::answers_again});
  }
}

inline void add_membership(std::vector<Change>& changes, const ClusterState& before,
                           const ClusterState& after) {
  if (auto left = grown(before, after, &Node::leaves); !left.empty()) {
    changes.push_back({.kind = ChangeKind::nodes_left, .nodes = std::move(left)});
  }
  if (auto joined = grown(before, after, &Node::joins); !joined.empty()) {
    changes.push_back({.kind = ChangeKind::nodes_joined, .nodes = std::move(joined)});
  }
}

inline bool lists(const ClusterState& state, NodeId id) {
  const auto node = state.nodes.find(id);
  return node != state.nodes.end() && node->second.configured;
}

// Before the first reading, the configuration is unknown.
inline void add_configuration(std::vector<Change>& changes, const ClusterState& before,
                              const ClusterState& after) {
  if (!before.info) {
    return;
  }
  const bool follows_gap =
      before.sources.contains(Source::cmap) && !before.sources.at(Source::cmap).up;
  Change removed{.kind = ChangeKind::nodes_removed, .is_at_least = follows_gap};
  for (const auto& [id, node] : before.nodes) {
    if (node.configured && !lists(after, id)) {
      removed.nodes.push_back(id);
      removed.names.push_back(*node.name);
    }
  }
  Change added{.kind = ChangeKind::nodes_added, .is_at_least = follows_gap};
  for (const auto& [id, node] : after.nodes) {
    if (node.configured && !lists(before, id)) {
      added.nodes.push_back(id);
    }
  }
  for (Change* change : {&removed, &added}) {
    if (!change->nodes.empty()) {
      changes.push_back(std::move(*change));
    }
  }
}

inline void add_quorum(std::vector<Change>& changes, const ClusterState& before,
                       const QuorumHistory& after) {
  if (after.losses > before.quorum.losses) {
    changes.push_back({.kind = ChangeKind::quorum_lost});
  } else if (after.changes > before.quorum.changes) {
    const auto since = before.present->verdict ? before.quorum.whole_loss_since : std::nullopt;
    changes.push_back(
        {.kind = ChangeKind::quorum_regained,
         .lasted = since ? std::max<Duration>(*after.last_change - *since, {}) : after.last_loss,
         .is_at_least = !since});
  }
}

inline void add_sources(std::vector<Change>& changes, const ClusterState& before,
                        const ClusterState& after) {
  for (const auto& [source, status] : after.sources) {
    const auto old = before.sources.find(source);
    const bool had_failed = old != before.sources.end() && old->second.failure;
    if (status.failure && !had_failed) {
      changes.push_back(
          {.kind = ChangeKind::source_failed, .source = source, .failure = status.failure});
    } else if (status.up && had_failed) {
      changes.push_back({.kind = ChangeKind::source_recovered, .source = source});
    }
  }
}

inline void add_votes(std::vector<Change>& changes, const Votes& before, const Votes& after) {
  if (before.expected != after.expected) {
    changes.push_back(
        {.kind = ChangeKind::expected_votes, .votes = std::pair{before.expected, after.expected}});
  }
  Change votes{.kind = ChangeKind::device_votes};
  Change silent{.kind = ChangeKind::device_silent};
  for (const auto& [id, node] : after.nodes) {
    const auto old = before.nodes.find(id);
    if (old == before.nodes.end() || !old->second.qdevice || !node.qdevice ||
        old->second.qdevice->casting_vote == node.qdevice->casting_vote) {
      continue;
    }
    (node.qdevice->casting_vote ? votes : silent).nodes.push_back(id);
  }
  for (Change* change : {&silent, &votes}) {
    if (!change->nodes.empty()) {
      changes.push_back(std::move(*change));
    }
  }
}

// Whether the MTU is below 90 % of the highest. Up to 522 bytes, knet still searches for it.
inline bool is_narrow(const LinkStatus& link) {
  return link.mtu_bytes > 522 && 10 * link.mtu_bytes < 9 * link.most_mtu_bytes;
}

inline void add_mtus(std::vector<Change>& changes, const std::map<NodeId, Reachability>& before,
                     const std::map<NodeId, Reachability>& after) {
  Change fell{.kind = ChangeKind::mtu_fell};
  Change rose{.kind = ChangeKind::mtu_rose};
  for (const auto& [id, node] : after) {
    for (const auto& [number, link] : node.links) {
      if (!before.contains(id) || !before.at(id).links.contains(number)) {
        continue;
      }
      const LinkStatus& old = before.at(id).links.at(number);
      if (is_narrow(link) && !is_narrow(old)) {
        fell.links.emplace_back(id, number);
        if (!fell.mtu_bytes ||
            link.most_mtu_bytes - link.mtu_bytes > fell.mtu_bytes->first - fell.mtu_bytes->second) {
          fell.mtu_bytes = std::pair{link.most_mtu_bytes, link.mtu_bytes};
        }
      }
      if (is_narrow(old) && !is_narrow(link) && link.mtu_bytes > old.mtu_bytes) {
        rose.links.emplace_back(id, number);
        if (!rose.mtu_bytes ||
            link.mtu_bytes - old.mtu_bytes > rose.mtu_bytes->second - rose.mtu_bytes->first) {
          rose.mtu_bytes = std::pair{old.mtu_bytes, link.mtu_bytes};
        }
      }
    }
  }
  for (Change* change : {&fell, &rose}) {
    if (!change->links.empty()) {
      changes.push_back(std::move(*change));
    }
  }
}

inline void add_links(std::vector<Change>& changes, const std::map<NodeId, Reachability>& before,
                      const std::map<NodeId, Reachability>& after) {
  Change down{.kind = ChangeKind::links_down};
  Change up{.kind = ChangeKind::links_up};
  for (const auto& [id, node] : after) {
    const auto old_node = before.find(id);
    if (old_node == before.end()) {
      continue;
    }
    for (const auto& [number, link] : node.links) {
      const auto old = old_node->second.links.find(number);
      if (old != old_node->second.links.end() && old->second.connected != link.connected) {
        (link.connected ? up : down).links.emplace_back(id, number);
      }
    }
  }
  for (Change* change : {&down, &up}) {
    if (!change->links.empty()) {
      changes.push_back(std::move(*change));
    }
  }
}

// Compares only values that both states have, because a new connection starts without values.
inline void add_readings(std::vector<Change>& changes, const ClusterState& before,
                         const ClusterState& after) {
  if (!before.present || !after.present) {
    return;
  }
  if (before.present->votes && after.present->votes) {
    add_votes(changes, *before.present->votes, *after.present->votes);
  }
  add_links(changes, before.present->reachability.map(), after.present->reachability.map());
  add_mtus(changes, before.present->reachability.map(), after.present->reachability.map());
}

}  // namespace reference

// For two states that are one event apart.
inline std::vector<Change> differences(const ClusterState& before, const ClusterState& after) {
  std::vector<Change> changes;
  reference::add_connection(changes, before, after);
  reference::add_membership(changes, before, after);
  reference::add_configuration(changes, before, after);
  reference::add_quorum(changes, before, after.quorum);
  reference::add_sources(changes, before, after);
  reference::add_readings(changes, before, after);
  return changes;
}

}  // namespace corosync_exporter::model
