// SPDX-License-Identifier: Apache-2.0
// Whether two parts of the listed nodes can both have quorum, and through which option.
//
// One part keeps its quorum while it shrinks. The other keeps it, too, or gains it after a restart,
// when it knows only corosync.conf. The rules are those of exec/votequorum.c.
//
// Pure. Without a node list, and with more votes than votequorum can count, it finds nothing.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "model/facts.h"
#include "model/running_configuration.h"

namespace corosync_exporter::checks {

// votequorum keeps the required votes in one byte, so its rules do not hold for more votes.
inline constexpr std::size_t most_required_votes = 255;

// The quorum section of corosync.conf.
struct QuorumSection : model::QuorumOptions {
  bool is_ffsplit = false;               // the algorithm of the device
  std::vector<std::size_t> lowest_id{};  // `tie_breakers` with auto_tie_breaker_node: lowest
  std::vector<std::optional<model::NodeId>> ids{};  // in the order of `node_votes`
  bool operator==(const QuorumSection&) const = default;
};

// The options with which a node runs, after votequorum has turned off those that conflict.
struct Rules {
  std::vector<std::uint32_t> node_votes{};
  std::uint64_t expected = 0;  // on a node that has just started
  bool is_expected_configured = false;
  std::uint64_t device_votes = 0;
  bool is_ffsplit = false;
  bool two_node = false;
  bool wait_for_all = false;
  bool last_man_standing = false;
  bool allow_downscale = false;
  std::vector<std::size_t> tie_breakers{};  // empty if auto_tie_breaker is off
};
// Empty if corosync does not start.
[[nodiscard]] std::optional<Rules> rules_after_start(const QuorumSection& section);
// Most options change only at a start, so these may be from an earlier corosync.conf.
[[nodiscard]] Rules rules_in_force(const QuorumSection& section, const model::Votes& in_force);

// The votes of all listed nodes and of the device.
[[nodiscard]] std::uint64_t all_votes(const QuorumSection& section);

// The fewest votes with which nodes gain quorum after a start, without the vote of a device.
[[nodiscard]] std::uint64_t votes_to_gain_quorum(const Rules& rules);

// The votes that the device adds to a part with these votes, if it chooses that one.
[[nodiscard]] std::uint64_t device_votes_for(const Rules& rules, std::uint64_t votes);

// Nodes that start, and find each other.
struct Starters {
  std::size_t nodes = 0;
  std::uint64_t votes = 0;
  bool have_device_vote = false;
  bool have_tie_breaker = false;  // one of `tie_breakers`
};
// REQUIRES: corosync starts.
[[nodiscard]] bool gain_quorum_at_start(const QuorumSection& section, const Starters& starters);

[[nodiscard]] bool has_one_vote_each(const std::vector<std::uint32_t>& node_votes);

// Whether some of the nodes together have exactly `votes`. REQUIRES: at most most_required_votes.
[[nodiscard]] bool can_add_up_to(const std::vector<std::uint32_t>& node_votes, std::uint64_t votes);

// Each makes a split brain possible. So does two_node itself, which needs no calculation.
enum class Hazard {
  two_node_without_wait_for_all,
  expected_votes,
  last_man_standing,
  tie_breaker,
  device_votes,
};
[[nodiscard]] bool has_hazard(const std::optional<Rules>& rules, Hazard hazard);

}  // namespace corosync_exporter::checks
