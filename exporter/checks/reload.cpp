// SPDX-License-Identifier: Apache-2.0
#include "checks/reload.h"

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

#include "model/foretell.h"

namespace corosync_exporter::checks {
namespace {

// The nodes that are there before and after a change.
class Staying {
 public:
  void add(std::uint32_t old_votes, std::uint32_t new_votes) {
    const std::uint32_t lower = std::min(old_votes, new_votes);
    least_rise_ = nodes_++ == 0 ? new_votes - lower : std::min(least_rise_, new_votes - lower);
    before_ += old_votes;
    after_ += new_votes;
    lower_ += lower;
  }

  [[nodiscard]] std::size_t nodes() const { return nodes_; }
  [[nodiscard]] std::uint64_t before() const { return before_; }
  [[nodiscard]] std::uint64_t after() const { return after_; }
  // That one of them counts on the way. Each knows its own new votes at once.
  [[nodiscard]] std::uint64_t fewest() const { return lower_ + least_rise_; }

 private:
  std::size_t nodes_ = 0;
  std::uint64_t before_ = 0;
  std::uint64_t after_ = 0;
  std::uint64_t lower_ = 0;
  std::uint32_t least_rise_ = 0;
};

std::uint64_t majority_of(std::uint64_t votes) { return votes / 2 + 1; }

std::uint64_t majority_of(const QuorumSection& section) {
  return majority_of(
      std::max<std::uint64_t>(section.expected_votes.value_or(0), all_votes(section)));
}

std::optional<model::NodeId> id_at(const QuorumSection& section, std::size_t position) {
  return position < section.ids.size() ? section.ids[position] : std::nullopt;
}

// A node without an id goes by its position.
Staying in_both(const QuorumSection& before, const QuorumSection& after) {
  Staying staying;
  for (std::size_t i = 0; i < before.node_votes.size(); ++i) {
    for (std::size_t j = 0; j < after.node_votes.size(); ++j) {
      if (id_at(before, i) && id_at(after, j) ? id_at(before, i) == id_at(after, j) : i == j) {
        staying.add(before.node_votes[i], after.node_votes[j]);
        break;
      }
    }
  }
  return staying;
}

// A reload cuts off each member that the file does not list. Without ids, nothing shows which
// entries are those of the members, unless all are.
Staying members_in(const QuorumSection& loaded, const Members& members, const QuorumSection& file) {
  const bool has_ids = !file.ids.empty() &&
                       std::ranges::all_of(file.ids, [](const auto& id) { return id.has_value(); });
  if (!has_ids && file.lists_this_node && members.votes.size() == loaded.node_votes.size()) {
    return in_both(loaded, file);
  }
  Staying staying;
  for (const auto& [id, votes] : members.votes) {
    if (!has_ids || !file.lists_this_node) {
      staying.add(votes, votes);
    } else if (const auto own = std::ranges::find(file.ids, std::optional{id});
               own != file.ids.end()) {
      staying.add(votes, file.node_votes.at(static_cast<std::size_t>(own - file.ids.begin())));
    }
  }
  return staying;
}

// The expected votes and the device. Only a start turns the tracking on or off.
Rules votes_after_reload(const Facts& facts, QuorumSection file) {
  file.expected_votes_tracking = false;
  if (!file.device_votes && refusal_of_device_votes(file)) {
    file.device_votes = facts.in_force->qdevice;  // corosync cannot calculate new ones
  }
  Rules rules = rules_in_force(file, {});
  rules.expected = facts.view.quorum_rules().value().tracked_expected.value_or(rules.expected);
  return rules;
}

// The members have half of the votes. Votequorum takes the lowest and the highest node from the
// last membership that had enough votes, so that node is one of them. Its other conditions depend
// on the previous membership, which we do not know.
Effect effect_of_tie(const Facts& facts, const Members& members, std::uint64_t required) {
  const model::Votes& now = *facts.in_force;
  if (now.auto_tie_breaker && now.present < now.required && required >= now.required) {
    return Effect::keeps;  // they have won this tie already
  }
  const model::TieBreaker breaker = facts.view.quorum_rules().value().tie_breaker;
  const auto is_member = [&](model::NodeId id) { return members.votes.contains(id); };
  const bool is_list = breaker.kind == model::TieBreaker::Kind::list;
  if (is_list && std::ranges::none_of(breaker.list, is_member)) {
    return Effect::ends;
  }
  const auto gone = std::ranges::count_if(facts.view.state().nodes,
                                          [&](const auto& node) { return !is_member(node.first); });
  const bool is_sure = now.auto_tie_breaker && breaker.kind != model::TieBreaker::Kind::unknown &&
                       (!is_list || is_member(breaker.list.front())) &&
                       std::cmp_less(gone, required);
  return is_sure ? Effect::keeps : Effect::may_end;
}

}  // namespace

Reloaded options_after_reload(const Facts& facts, const QuorumSection& file) {
  const QuorumSection& loaded = *facts.configured;
  const model::Votes& in_force = *facts.in_force;
  // Unless it is configured, wait_for_all follows two_node.
  const bool waits = loaded.wait_for_all ? in_force.wait_for_all : file.two_node;
  // Each reload turns the tie breaker on or off, as the votes allow.
  const bool has_tie_breaker = in_force.auto_tie_breaker ||
                               (loaded.auto_tie_breaker && !loaded.has_invalid_tie_breaker_node &&
                                listed_votes(loaded) % 2 == 1);
  const bool breaks_ties = has_tie_breaker && (waits || listed_votes(file) % 2 == 0);
  // If two_node is loaded and off, the tie breaker of an earlier file may be the cause.
  const bool blocks_two_node = has_tie_breaker || (loaded.two_node && !loaded.has_device);
  return {.wait_for_all = waits,
          .auto_tie_breaker = breaks_ties,
          .two_node = file.two_node && (in_force.two_node || !blocks_two_node),
          .accepts_device = !breaks_ties && !in_force.last_man_standing &&
                            !in_force.allow_downscale && !refusal_of_device_votes(file)};
}

bool reload_costs_quorum(const Facts& facts, const QuorumSection& changed) {
  if (facts.configured == nullptr || facts.in_force == nullptr) {
    return false;
  }
  const Staying staying = in_both(*facts.configured, changed);
  if (staying.nodes() == 0 || (starts_with_two_node(changed) && facts.in_force->two_node)) {
    return false;
  }
  const std::uint64_t cast = facts.view.device_cast().value_or(0);
  const std::uint64_t fewest =
      staying.fewest() + std::min(cast, all_votes(changed) - listed_votes(changed));
  const auto old_majority =
      std::max<std::uint64_t>(facts.in_force->required, majority_of(*facts.configured));
  const std::uint64_t required = std::max(old_majority, majority_of(changed));
  return fewest < required && (fewest < staying.before() + cast || required > old_majority);
}

std::optional<Members> quorate_members(const Facts& facts) {
  const auto partition = partition_of(facts.view);
  if (!partition || !partition->rules || facts.configured == nullptr) {
    return std::nullopt;
  }
  const auto& device = partition->device;
  return Members{.votes = partition->members,
                 .have_device_vote = device && device->cast > 0,
                 .master_wins = device && device->master_wins};
}

Effect effect_of_reload(const Facts& facts, const Members& members, const QuorumSection& file) {
  const Reloaded options = options_after_reload(facts, file);
  const Rules rules = votes_after_reload(facts, file);
  const Staying staying = members_in(*facts.configured, members, file);
  const std::uint64_t cast = members.have_device_vote && options.accepts_device
                                 ? device_votes_for(rules, staying.after())
                                 : 0;
  const std::uint64_t votes = staying.after() + cast;
  const std::uint64_t expected = std::max(rules.expected, staying.after() + rules.device_votes);
  const std::uint64_t required = majority_of(expected);
  // A device that has registered turns two_node off.
  const bool needs_one =
      options.two_node && staying.nodes() <= 2 && !(members.have_device_vote && file.has_device);
  if ((needs_one && votes > 0) || (members.master_wins && cast > 0) ||
      required > most_required_votes) {
    return Effect::keeps;
  }
  if (votes < required) {
    return options.auto_tie_breaker && votes == expected / 2
               ? effect_of_tie(facts, members, required)
               : Effect::ends;
  }
  // The required votes fall last, and a node hears last what the others now expect.
  const auto on_the_way = std::max<std::uint64_t>(
      {required, facts.in_force->required,
       staying.nodes() > 1 ? majority_of(facts.in_force->highest_expected) : 0});
  if (staying.fewest() + cast >= on_the_way) {
    return Effect::keeps;
  }
  if (options.wait_for_all && votes != expected) {
    return Effect::may_end;
  }
  return reload_costs_quorum(facts, file) ? Effect::keeps : Effect::interrupts;
}

bool regain_quorum(const Facts& facts, const Members& members, const QuorumSection& file) {
  const QuorumSection& loaded = *facts.configured;
  const Staying staying = members_in(loaded, members, file);
  const Staying known = in_both(loaded, file);
  const auto is_there = [&](std::size_t position) {
    const auto id = id_at(file, position);
    return !id || members.votes.contains(*id) || !std::ranges::contains(loaded.ids, id);
  };
  return refusal_at_start(file) ||
         gain_quorum_at_start(
             file, {.nodes = staying.nodes() + file.node_votes.size() - known.nodes(),
                    .votes = staying.after() + listed_votes(file) - known.after(),
                    .have_device_vote = members.have_device_vote || !loaded.has_device,
                    .have_tie_breaker = std::ranges::any_of(file.tie_breakers, is_there)});
}

}  // namespace corosync_exporter::checks
