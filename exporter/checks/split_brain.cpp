// SPDX-License-Identifier: Apache-2.0
#include "checks/split_brain.h"

#include <algorithm>
#include <bitset>
#include <numeric>

namespace corosync_exporter::checks {
namespace {

using NodeVotes = std::vector<std::uint32_t>;

constexpr std::size_t most_votes = 2 * most_required_votes - 1;
using Sums = std::bitset<most_votes + 1>;  // a set of numbers of votes

std::uint64_t sum_of(const NodeVotes& node_votes) {
  return std::accumulate(node_votes.begin(), node_votes.end(), std::uint64_t{0});
}

// For each number of votes that a part can have, those that a part of the other nodes can have.
std::vector<Sums> pair_sums(const NodeVotes& node_votes) {
  std::vector<Sums> pairs(sum_of(node_votes) + 1);
  pairs.front().set(0);
  for (const std::uint32_t own : node_votes) {
    for (std::size_t votes = pairs.size(); votes-- > 0;) {
      pairs[votes] |= pairs[votes] << own | (votes >= own ? pairs[votes - own] : Sums{});
    }
  }
  return pairs;
}

// Whether a part with exactly `votes` can have the node `inside`, and lack the node `outside`.
bool can_separate(NodeVotes node_votes, std::size_t inside, std::size_t outside,
                  std::uint64_t votes) {
  const std::uint32_t own = node_votes.at(inside);
  node_votes.at(inside) = node_votes.at(outside) = 0;
  return inside != outside && own <= votes && can_add_up_to(node_votes, votes - own);
}

// The nodes expect at least their own votes and those of the device, cast or not.
bool gains_quorum(const Rules& rules, std::uint64_t votes, std::uint64_t cast) {
  const std::uint64_t expected = std::max(rules.expected, votes + rules.device_votes);
  return rules.wait_for_all ? votes + cast == expected : 2 * (votes + cast) > expected;
}

// Whether a part with the tie breaker's node can have exactly `votes`, and lack `outside`.
bool can_win_tie(const Rules& rules, std::uint64_t votes, std::size_t outside) {
  return !rules.tie_breakers.empty() &&
         can_separate(rules.node_votes, rules.tie_breakers.front(), outside, votes);
}

// Whether a part keeps its quorum, if it remains of nodes that had `before` votes.
bool keeps_quorum(const Rules& rules, std::uint64_t before, std::uint64_t votes,
                  std::uint64_t cast) {
  const std::uint64_t expected = std::max(rules.expected, before + rules.device_votes);
  if (rules.two_node || 2 * (votes + cast) > expected) {
    return true;
  }
  for (std::size_t node = 0; votes == expected / 2 && node < rules.node_votes.size(); ++node) {
    if (can_win_tie(rules, votes, node)) {
      return true;
    }
  }
  return false;
}

// Whether a cluster can form and shrink to a part with quorum, while the others gain one.
bool can_split(const Rules& rules) {
  const std::uint64_t all = sum_of(rules.node_votes);
  const auto pairs = pair_sums(rules.node_votes);
  // device_votes_for() looks at each node, which is too slow for the inner loop: a scrape waits.
  Sums can_form;
  for (std::uint64_t votes = 1; votes <= all; ++votes) {
    can_form.set(votes, gains_quorum(rules, votes, device_votes_for(rules, votes)));
  }
  for (std::uint64_t votes = 1; votes < all; ++votes) {
    const std::uint64_t rest = all - votes;
    const std::uint64_t cast = device_votes_for(rules, votes);
    for (std::uint64_t before = votes; before <= all; ++before) {
      if (pairs[votes].test(before - votes) && can_form.test(before) &&
          ((gains_quorum(rules, rest, 0) && keeps_quorum(rules, before, votes, cast)) ||
           (can_form.test(rest) && keeps_quorum(rules, before, votes, 0)))) {
        return true;
      }
    }
  }
  return false;
}

// The expected votes follow the nodes down to two, or to one with a tie breaker. A node with more
// than one vote turns the option off on all that see it; allow_downscale keeps the quorum up.
bool can_outlast_the_others(const Rules& rules) {
  const auto plain = static_cast<std::uint64_t>(std::ranges::count(rules.node_votes, 1U));
  const bool breaks_ties = !rules.tie_breakers.empty();
  const std::uint64_t last = breaks_ties ? 1 : 2;
  if (!rules.last_man_standing || (rules.allow_downscale && !breaks_ties) || plain <= last) {
    return false;
  }
  const std::uint64_t rest = sum_of(rules.node_votes) - last;
  const bool wins_ties_at_start = rules.tie_breakers.size() > 1 && !rules.wait_for_all;
  return plain - 1 >= rules.expected / 2 + (breaks_ties ? 0 : 1) && gains_quorum(rules, plain, 0) &&
         (gains_quorum(rules, rest, 0) || (wins_ties_at_start && rest == rules.expected / 2));
}

bool breaks_a_tie_twice(const Rules& rules) {
  const std::uint64_t all = sum_of(rules.node_votes);
  if (std::max(all, rules.expected) / 2 != all / 2) {
    return false;
  }
  // The smaller part gives way only if the other has enough nodes for quorum, not enough votes.
  for (std::size_t other = 0; all % 2 == 1 && other < rules.node_votes.size(); ++other) {
    if (rules.node_votes[other] > 1 && can_win_tie(rules, all / 2, other)) {
      return true;
    }
  }
  // After a start, a half has quorum with any node of the list.
  return all % 2 == 0 && !rules.wait_for_all &&
         std::ranges::any_of(rules.tie_breakers, [&](std::size_t one) {
           return std::ranges::any_of(rules.tie_breakers, [&](std::size_t other) {
             return can_separate(rules.node_votes, one, other, all / 2);
           });
         });
}

Rules rules_of(const QuorumSection& section, bool allow_downscale) {
  const std::uint64_t listed = listed_votes(section);
  const bool can_calculate =
      !section.expected_votes && listed > 0 && listed == section.node_votes.size();
  const std::uint64_t device =
      section.has_device ? section.device_votes.value_or(can_calculate ? listed - 1 : 0) : 0;
  // Configured votes of a device count as expected only once all nodes have been seen.
  const bool expects_device = !section.device_votes || section.expected_votes_tracking;
  // These two options take the place of expected_votes with the most votes ever seen.
  const bool is_tracked =
      section.lists_this_node && (section.expected_votes_tracking || allow_downscale);
  const auto configured = is_tracked ? std::nullopt : section.expected_votes;
  Rules rules{.expected = configured ? *configured : listed + (expects_device ? device : 0),
              .is_expected_configured = configured.has_value(),
              .device_votes = device,
              .is_ffsplit = section.is_ffsplit,
              .allow_downscale = allow_downscale};
  if (section.lists_this_node && std::max(listed + device, rules.expected) <= most_votes) {
    rules.node_votes = section.node_votes;
    rules.tie_breakers = section.tie_breakers;
  }
  return rules;
}

}  // namespace

std::optional<Rules> rules_after_start(const QuorumSection& section) {
  if (refusal_at_start(section)) {
    return std::nullopt;
  }
  Rules rules = rules_of(section, section.allow_downscale);
  rules.two_node = starts_with_two_node(section);
  rules.wait_for_all = waits_for_all(section);
  rules.last_man_standing = section.last_man_standing;
  if (!starts_with_tie_breaker(section)) {
    rules.tie_breakers.clear();
  }
  return rules;
}

Rules rules_in_force(const QuorumSection& section, const model::Votes& in_force) {
  Rules rules = rules_of(section, in_force.allow_downscale);
  rules.two_node = in_force.two_node;
  // It protects only if both the nodes that run and those that restart have it.
  rules.wait_for_all = in_force.wait_for_all && waits_for_all(section);
  rules.last_man_standing = in_force.last_man_standing;
  if (!in_force.auto_tie_breaker) {
    rules.tie_breakers.clear();
  }
  return rules;
}

std::uint64_t all_votes(const QuorumSection& section) {
  return listed_votes(section) + rules_of(section, section.allow_downscale).device_votes;
}

std::uint64_t votes_to_gain_quorum(const Rules& rules) {
  return rules.wait_for_all ? rules.expected : rules.expected / 2 + 1;
}

// corosync-qdevice runs ffsplit only with one vote for itself and each node, and chooses no part
// with less than half of them.
std::uint64_t device_votes_for(const Rules& rules, std::uint64_t votes) {
  const bool is_chosen =
      !rules.is_ffsplit || (rules.device_votes == 1 && 2 * votes >= rules.node_votes.size() &&
                            has_one_vote_each(rules.node_votes));
  return is_chosen && votes > 0 ? rules.device_votes : 0;
}

// The lowest and the highest node break a tie only after the cluster has had quorum.
bool gain_quorum_at_start(const QuorumSection& section, const Starters& starters) {
  const Rules rules = rules_after_start(section).value();
  const std::uint64_t votes = starters.votes;
  const bool needs_one = rules.two_node && starters.nodes <= 2 && votes > 0;
  const bool wins_tie = starts_with_tie_breaker(section) && section.lists_tie_breakers &&
                        starters.have_tie_breaker && votes == rules.expected / 2;
  return gains_quorum(rules, votes,
                      starters.have_device_vote ? device_votes_for(rules, votes) : 0) ||
         (!rules.wait_for_all && (needs_one || wins_tie));
}

bool has_one_vote_each(const std::vector<std::uint32_t>& node_votes) {
  return std::ranges::all_of(node_votes, [](std::uint32_t votes) { return votes == 1; });
}

bool can_add_up_to(const std::vector<std::uint32_t>& node_votes, std::uint64_t votes) {
  Sums sums{1};
  for (const std::uint32_t own : node_votes) {
    sums |= sums << own;
  }
  return sums.test(votes);
}

bool has_hazard(const std::optional<Rules>& rules, Hazard hazard) {
  if (!rules) {
    return false;
  }
  const bool expects_too_few = rules->expected < sum_of(rules->node_votes) + rules->device_votes;
  switch (hazard) {
    case Hazard::two_node_without_wait_for_all:
      return rules->two_node && rules->node_votes.size() == 2 && !rules->wait_for_all;
    case Hazard::expected_votes:
      return expects_too_few && rules->is_expected_configured &&
             (can_split(*rules) || can_outlast_the_others(*rules));
    case Hazard::last_man_standing:
      return !rules->wait_for_all && can_outlast_the_others(*rules);
    case Hazard::tie_breaker:
      return breaks_a_tie_twice(*rules);
    case Hazard::device_votes:
      return expects_too_few && !rules->is_expected_configured && can_split(*rules);
  }
  return false;
}

}  // namespace corosync_exporter::checks
