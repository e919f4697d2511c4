// SPDX-License-Identifier: Apache-2.0
#include "model/running_configuration.h"

#include <algorithm>
#include <numeric>

namespace corosync_exporter::model {
namespace {

bool asks_for_tie_breaker(const QuorumOptions& options) {
  return options.auto_tie_breaker && !options.has_invalid_tie_breaker_node;
}

// After a restart of the cluster, the larger part could have quorum without the tie breaker's node.
bool is_tie_breaker_unsafe(const QuorumOptions& options) {
  return asks_for_tie_breaker(options) && options.lists_this_node &&
         listed_votes(options) % 2 == 1 && !waits_for_all(options);
}

}  // namespace

std::uint64_t listed_votes(const QuorumOptions& options) {
  return std::accumulate(options.node_votes.begin(), options.node_votes.end(), std::uint64_t{0});
}

std::vector<std::size_t> tie_breakers_among(const std::vector<ListedNode>& nodes,
                                            const TieBreaker& breaker) {
  std::vector<std::size_t> positions;
  const auto add = [&](auto node) {
    const auto position = static_cast<std::size_t>(node - nodes.begin());
    if (node != nodes.end() && node->id && !std::ranges::contains(positions, position)) {
      positions.push_back(position);
    }
  };
  if (breaker.kind == TieBreaker::Kind::lowest) {
    add(std::ranges::min_element(nodes, {}, &ListedNode::id));
  } else if (breaker.kind == TieBreaker::Kind::highest) {
    add(std::ranges::max_element(nodes, {}, &ListedNode::id));
  }
  for (const NodeId id : breaker.list) {
    add(std::ranges::find(nodes, std::optional{id}, &ListedNode::id));
  }
  return positions;
}

bool waits_for_all(const QuorumOptions& options) {
  return options.wait_for_all.value_or(options.two_node);
}

bool starts_with_two_node(const QuorumOptions& options) {
  return options.two_node && !asks_for_tie_breaker(options);
}

bool starts_with_tie_breaker(const QuorumOptions& options) {
  return asks_for_tie_breaker(options) && !is_tie_breaker_unsafe(options);
}

std::optional<Refusal> refusal_of_device_votes(const QuorumOptions& options) {
  constexpr std::int64_t least_of_the_nodes = 2;
  if (!options.has_device) {
    return std::nullopt;
  }
  if (options.expected_votes && !options.device_votes) {
    return Refusal::expected_votes_without_device_votes;
  }
  if (!options.device_votes && listed_votes(options) != options.node_votes.size()) {
    return Refusal::weighted_nodes_without_device_votes;
  }
  if (options.expected_votes && options.device_votes && *options.device_votes > 0 &&
      std::int64_t{*options.expected_votes} - *options.device_votes < least_of_the_nodes) {
    return Refusal::too_many_device_votes;
  }
  return std::nullopt;
}

std::optional<Refusal> refusal_at_start(const QuorumOptions& options) {
  if (!options.lists_this_node && !options.expected_votes) {
    return Refusal::no_expected_votes;
  }
  if (options.has_device && options.two_node) {
    return Refusal::device_with_two_node;
  }
  if (is_tie_breaker_unsafe(options) && options.last_man_standing) {
    return Refusal::tie_breaker_with_last_man_standing;
  }
  if (!options.has_device) {
    return std::nullopt;
  }
  if (options.last_man_standing) {
    return Refusal::device_with_last_man_standing;
  }
  if (starts_with_tie_breaker(options)) {
    return Refusal::device_with_tie_breaker;
  }
  if (options.allow_downscale) {
    return Refusal::device_with_allow_downscale;
  }
  return refusal_of_device_votes(options);
}

std::string_view reason_of(Refusal refusal) {
  switch (refusal) {
    case Refusal::no_expected_votes:
      return "this node is not in the node list, and expected_votes is not set";
    case Refusal::device_with_two_node:
      return "two_node and a quorum device are both configured";
    case Refusal::tie_breaker_with_last_man_standing:
      return "auto_tie_breaker and last_man_standing are both configured, with an odd number of "
             "votes and without wait_for_all";
    case Refusal::device_with_last_man_standing:
      return "last_man_standing and a quorum device are both configured";
    case Refusal::device_with_tie_breaker:
      return "auto_tie_breaker and a quorum device are both configured";
    case Refusal::device_with_allow_downscale:
      return "allow_downscale and a quorum device are both configured";
    case Refusal::expected_votes_without_device_votes:
      return "expected_votes is set, but the votes of the quorum device are not";
    case Refusal::weighted_nodes_without_device_votes:
      return "not every node has one vote, and the votes of the quorum device are not set";
    case Refusal::too_many_device_votes:
      return "expected_votes is not at least 2 more than the votes of the quorum device";
  }
  return "";
}

std::optional<DisabledOption> disabled_at_start(const QuorumOptions& options) {
  if (options.auto_tie_breaker && options.has_invalid_tie_breaker_node) {
    return DisabledOption::tie_breaker_for_its_node;
  }
  if (options.auto_tie_breaker && options.two_node) {
    return DisabledOption::two_node_for_tie_breaker;
  }
  if (is_tie_breaker_unsafe(options)) {
    return DisabledOption::tie_breaker_for_odd_votes;
  }
  return std::nullopt;
}

}  // namespace corosync_exporter::model
