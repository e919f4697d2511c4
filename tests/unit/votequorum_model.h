// SPDX-License-Identifier: Apache-2.0
// A second implementation of votequorum's decision, with which tests compare model/foretell.h.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <tuple>
#include <vector>

#include "model/foretell.h"

namespace corosync_exporter::model {

// votequorum.c step by step, with its names, for one side of a cluster that was complete. It is
// intentionally slow and simple, and contains only what decides the verdict.
struct Votequorum {
  struct Node {
    std::uint32_t votes = 0;
    std::uint32_t expected = 0;
    bool member = true;
  };
  std::map<NodeId, Node> nodes{};
  std::uint32_t expected = 0;  // us->expected_votes
  std::uint32_t quorum = 0;
  std::uint32_t ev_barrier = 0;
  bool two_node = false;
  bool wait_for_all = false;
  bool last_man_standing = false;
  bool allow_downscale = false;
  std::optional<TieBreaker> tie_breaker{};
  bool waiting = false;  // wait_for_all_status in votequorum.c
  std::vector<NodeId> previous{};
  std::vector<NodeId> members{};
  NodeId lowest{};
  NodeId highest{};
  bool quorate = false;

  explicit Votequorum(const std::vector<std::uint32_t>& votes) {
    for (std::uint32_t i = 0; i < votes.size(); ++i) {
      expected += votes[i];
    }
    for (std::uint32_t i = 0; i < votes.size(); ++i) {
      nodes[NodeId{i + 1}] = {.votes = votes[i], .expected = expected};
      members.push_back(NodeId{i + 1});
    }
    ev_barrier = expected;
  }

  void start() {
    previous = members;
    recalculate(false, false);
  }

  // In a sync, each node sends its state. A node processes its own message first or last. If it is
  // last, no node that still has quorum is heard after this node has lost its own.
  enum class Heard { first, last };

  // All nodes leave at once, after a message (LEAVING) if `how` is clean; then a sync follows.
  void stop(const std::vector<NodeId>& leaving, Stop how, Heard own = Heard::first) {
    if (allow_downscale && how == Stop::clean) {
      for (const NodeId id : leaving) {
        nodes[id].member = false;
        recalculate(true, true);
      }
    }
    previous = members;
    for (const NodeId id : leaving) {
      nodes[id].member = false;
      std::erase(members, id);
    }
    const bool others_have_quorum = quorate && members.size() > 1 && own == Heard::first;
    recalculate(false, false);
    if (!quorate && others_have_quorum) {
      recalculate(true, false);
    }
  }

  void window_ends() {
    if (last_man_standing && quorate) {
      recalculate(true, true);
    }
  }

  // Everything that changes after the start.
  [[nodiscard]] auto state() const {
    std::vector<std::uint32_t> each_expects;
    for (const auto& [id, node] : nodes) {
      each_expects.push_back(node.expected);
    }
    return std::tuple{members, previous, expected, quorum,      waiting,
                      lowest,  highest,  quorate,  each_expects};
  }

 private:
  void recalculate(bool allow_decrease, bool by_current_nodes) {
    std::uint32_t total = 0;
    std::uint32_t count = 0;
    std::uint32_t highest_expected = 0;
    for (const auto& [id, node] : nodes) {
      if (node.member) {
        total += node.votes;
        ++count;
        highest_expected = std::max(highest_expected, node.expected);
      }
    }
    std::uint32_t max_expected = by_current_nodes ? count : 0;
    expected = std::max(expected, total);
    if (allow_downscale && allow_decrease && max_expected > 0) {
      max_expected = std::max(ev_barrier, max_expected);
    }
    if (max_expected > 0) {
      highest_expected = max_expected;
    }
    std::uint32_t next = std::max((highest_expected + 2) / 2, (total + 2) / 2);
    if (!allow_decrease) {
      next = std::max(quorum, next);
    }
    if (two_node && count <= 2) {
      next = 1;
    }
    quorum = next;
    if (by_current_nodes) {
      for (auto& [id, node] : nodes) {
        if (node.member) {
          node.expected = count;
        }
      }
      expected = count;
    }
    are_we_quorate(total);
  }

  void are_we_quorate(std::uint32_t total) {
    if (wait_for_all && waiting && total != expected) {
      return;
    }
    quorate = quorum <= total;
    if (quorate && !members.empty()) {
      lowest = members_still().front();
      highest = members_still().back();
    }
    if (tie_breaker && total == expected / 2 && previous.size() - members.size() < quorum &&
        check_auto_tie_breaker()) {
      quorate = true;
    }
    waiting = wait_for_all && !quorate;
  }

  [[nodiscard]] std::vector<NodeId> members_still() const {
    std::vector<NodeId> ids;
    for (const auto& [id, node] : nodes) {
      if (node.member) {
        ids.push_back(id);
      }
    }
    return ids;
  }

  [[nodiscard]] bool check_auto_tie_breaker() const {
    const auto is_in = [](const std::vector<NodeId>& ids, NodeId id) {
      return std::ranges::find(ids, id) != ids.end();
    };
    if (tie_breaker->kind != TieBreaker::Kind::list) {
      return is_in(members_still(),
                   tie_breaker->kind == TieBreaker::Kind::lowest ? lowest : highest);
    }
    for (std::size_t i = 0; i < tie_breaker->list.size(); ++i) {
      if (is_in(members, tie_breaker->list[i])) {
        for (std::size_t j = 0; j < i; ++j) {
          if (is_in(previous, tie_breaker->list[j])) {
            return false;
          }
        }
        return true;
      }
    }
    return false;
  }
};

// The values that the exporter would know.
inline Partition known(const Votequorum& daemon) {
  Partition partition{.expected = daemon.expected,
                      .required = daemon.quorum,
                      .two_node = daemon.two_node,
                      .last_man_standing = daemon.last_man_standing,
                      .auto_tie_breaker = daemon.tie_breaker.has_value(),
                      .allow_downscale = daemon.allow_downscale,
                      .rules = QuorumRules{.tie_breaker = daemon.tie_breaker.value_or(TieBreaker{}),
                                           .least_expected = daemon.ev_barrier}};
  for (const NodeId id : daemon.members) {
    partition.members[id] = daemon.nodes.at(id).votes;
  }
  return partition;
}

}  // namespace corosync_exporter::model
