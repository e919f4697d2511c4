// SPDX-License-Identifier: Apache-2.0
#include "model/foretell.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "base/parse_number.h"
#include "model/node_list.h"

namespace corosync_exporter::model {
namespace {

using Members = std::map<NodeId, std::uint32_t>;

std::uint32_t sum(const Members& members) {
  std::uint32_t votes = 0;
  for (const auto& [id, own] : members) {
    votes += own;
  }
  return votes;
}

// More than half.
std::uint32_t majority_of(std::uint64_t votes) { return static_cast<std::uint32_t>(votes / 2 + 1); }

// votequorum compares node ids as signed numbers.
bool by_id(const Members::value_type& one, const Members::value_type& other) {
  return static_cast<std::int32_t>(one.first) < static_cast<std::int32_t>(other.first);
}

// The members that are not stopping. Does not copy them, because there may be many.
class Remaining {
 public:
  Remaining(const Members& members, const std::vector<NodeId>& stopping)
      : members_{members}, stopping_{stopping} {}

  [[nodiscard]] bool contains(NodeId id) const {
    return members_.contains(id) && !std::ranges::contains(stopping_, id);
  }
  [[nodiscard]] std::uint64_t count() const { return members_.size() - stopping_.size(); }
  [[nodiscard]] std::uint32_t votes() const {
    std::uint32_t votes = sum(members_);
    for (const NodeId id : stopping_) {
      votes -= members_.at(id);
    }
    return votes;
  }

 private:
  const Members& members_;
  const std::vector<NodeId>& stopping_;
};

// REQUIRES: `before` is not empty.
bool breaks_tie(const TieBreaker& breaker, const Members& before, const Remaining& rest) {
  switch (breaker.kind) {
    case TieBreaker::Kind::lowest:
      return rest.contains(std::ranges::min_element(before, by_id)->first);
    case TieBreaker::Kind::highest:
      return rest.contains(std::ranges::max_element(before, by_id)->first);
    case TieBreaker::Kind::list:
    case TieBreaker::Kind::unknown:  // see decide()
      break;
  }
  // The first node of the list that was present before must still be present.
  const auto first =
      std::ranges::find_if(breaker.list, [&](NodeId id) { return before.contains(id); });
  return first != breaker.list.end() && rest.contains(*first);
}

// The numbers with which votequorum compares the remaining votes.
struct Demand {
  std::uint32_t required = 0;
  std::uint32_t expected = 0;
};

// last_man_standing: at the end of its window, the expected votes become the number of members.
Demand after_window(const Partition& partition) {
  const auto count = static_cast<std::uint32_t>(partition.members.size());
  return {.required = std::max(majority_of(count), majority_of(sum(partition.members))),
          .expected = count};
}

// allow_downscale: the expected votes fall to the number of nodes, but not below the configured
// minimum. This option is not compatible with a quorum device.
std::uint32_t downscaled(std::uint32_t least_expected, const Remaining& rest, std::uint32_t votes) {
  return std::max(majority_of(std::max<std::uint64_t>(least_expected, rest.count())),
                  majority_of(votes));
}

// The highest number of required votes before all nodes have stopped, if they stop one after the
// other. It matters because with wait_for_all, quorum that is lost in between does not come back.
std::uint32_t required_on_the_way(const Partition& partition, bool scales_down) {
  return scales_down && partition.rules && partition.rules->least_expected
             ? majority_of(std::max<std::uint64_t>(*partition.rules->least_expected,
                                                   partition.members.size() - 1))
             : partition.required;
}

struct Decision {
  Outlook outlook;
  Cause cause;
};

Decision decide(const Partition& partition, const Demand& demand,
                const std::vector<NodeId>& stopping, const Remaining& rest, std::uint32_t votes) {
  if (votes >= demand.required) {
    return {Outlook::quorate, Cause::votes};
  }
  // Each clean stop lowers the expected votes, with which votequorum detects a tie; sometimes it
  // does so before the node is gone.
  if (partition.auto_tie_breaker && partition.allow_downscale) {
    return {Outlook::unknown, Cause::allow_downscale};
  }
  // There is a tie with half of the expected votes, rounded down.
  if (!partition.auto_tie_breaker || votes != demand.expected / 2) {
    return {Outlook::lost, Cause::votes};
  }
  if (stopping.size() > 1) {
    return {Outlook::unknown, Cause::several};
  }
  if (stopping.size() >= demand.required) {  // these nodes could have quorum by themselves
    return {Outlook::lost, Cause::votes};
  }
  if (!partition.rules) {
    return {Outlook::unknown, Cause::not_read};
  }
  const auto kind = partition.rules->tie_breaker.kind;
  // votequorum updates the lowest and the highest node only while there are enough votes.
  if (kind == TieBreaker::Kind::unknown ||
      (kind != TieBreaker::Kind::list && sum(partition.members) < demand.required)) {
    return {Outlook::unknown, Cause::tie_breaker};
  }
  return {breaks_tie(partition.rules->tie_breaker, partition.members, rest) ? Outlook::quorate
                                                                            : Outlook::lost,
          Cause::tie_breaker};
}

// Whether the quorum device makes up for the votes that the remaining nodes lack.
// REQUIRES: there is a device.
Decision with_device_vote(const Partition& partition, const Demand& demand,
                          const std::vector<NodeId>& stopping, Stop how) {
  const Partition::Device& device = *partition.device;
  const Remaining rest{partition.members, stopping};
  const auto voting = static_cast<std::uint64_t>(
      std::ranges::count_if(device.voting_on, [&](NodeId id) { return rest.contains(id); }));
  const bool is_enough = rest.votes() + device.votes >= demand.required;
  // If it does not vote now, as when its server is down, nobody should rely on it.
  if (voting == 0 || (!is_enough && !device.master_wins)) {
    return {Outlook::lost, Cause::votes};
  }
  if (!device.rules) {
    return {Outlook::unknown, Cause::not_read};
  }
  if (std::ranges::contains(stopping, device.rules->qnetd_node)) {
    return {Outlook::lost, Cause::qnetd_stops};
  }
  if (voting < rest.count()) {
    return {Outlook::unknown, Cause::vote_missing};
  }
  // A reload can add a device beside these options, but votequorum then ignores its next votes.
  const bool is_disabled = partition.two_node || partition.last_man_standing ||
                           partition.auto_tie_breaker || partition.allow_downscale;
  switch (vote_for(*device.rules, rest.count(), how == Stop::crash)) {
    case DeviceVote::given:
      // master_wins is a setting of each node, and may give quorum to only some of them.
      if (is_enough && !is_disabled) {
        return {Outlook::quorate, Cause::device};
      }
      break;
    case DeviceVote::refused:
      return {Outlook::lost, Cause::votes};
    case DeviceVote::unproven:
      return {Outlook::unknown, Cause::vote_unproven};
    case DeviceVote::contested:
      return {Outlook::unknown, Cause::vote_contested};
    case DeviceVote::uncertain:
      break;
  }
  return {Outlook::unknown, Cause::vote_uncertain};
}

// The outlook if the membership is still true.
Foretold by_the_rules(const Partition& partition, const std::vector<NodeId>& stopping, Stop how) {
  const Remaining rest{partition.members, stopping};
  const std::uint32_t votes = rest.votes();
  Demand demand{.required = partition.required, .expected = partition.expected};
  const bool scales_down = partition.allow_downscale && how == Stop::clean;
  const bool knows_least = partition.rules && partition.rules->least_expected;
  if (scales_down && knows_least) {
    demand.required = downscaled(*partition.rules->least_expected, rest, votes);
  }
  const auto& device = partition.device;
  const bool is_two_node =
      partition.two_node && rest.count() + (device && device->cast > 0 ? 1 : 0) <= 2;
  if (is_two_node) {
    demand.required = 1;
  }
  const auto found = [&](Outlook outlook, Cause cause) {
    return Foretold{.outlook = outlook,
                    .cause = cause,
                    .votes_left = votes,
                    .votes_required = demand.required,
                    .votes_present = sum(partition.members)};
  };
  if (rest.count() == 0) {
    return found(Outlook::lost, Cause::nobody_left);
  }
  const Decision decision = decide(partition, demand, stopping, rest, votes);
  const bool was_two_node = is_two_node && partition.members.size() <= 2;
  if (partition.last_man_standing && !was_two_node) {
    const Demand demanded_then = after_window(partition);
    const Decision later = decide(partition, demanded_then, stopping, rest, votes);
    // The end of the window may cost quorum even if no node stops, because it counts nodes without
    // a vote.
    if (later.outlook != decision.outlook || sum(partition.members) < demanded_then.required) {
      return found(Outlook::unknown, Cause::last_man_standing);
    }
  }
  if (decision.outlook == Outlook::quorate && stopping.size() > 1 &&
      votes < required_on_the_way(partition, scales_down)) {
    return found(Outlook::unknown, Cause::several);
  }
  if (decision.outlook == Outlook::lost && scales_down && !knows_least) {
    return found(Outlook::unknown, Cause::not_read);
  }
  // An earlier clean stop may have lowered the votes that each node expects to the number of nodes,
  // but not the required ones. A node that then loses quorum, and hears a node that has not lost it
  // yet, requires only a majority of these expected votes.
  if (decision.outlook == Outlook::lost && partition.allow_downscale && !scales_down &&
      votes >= majority_of(std::min<std::uint64_t>(partition.expected, partition.members.size()))) {
    return found(Outlook::unknown, Cause::allow_downscale);
  }
  if (decision.outlook == Outlook::lost && device) {
    const Decision helped = with_device_vote(partition, demand, stopping, how);
    return found(helped.outlook, helped.cause);
  }
  return found(decision.outlook, decision.cause);
}

bool lacks_device_vote(const Partition& partition, const Remaining& rest,
                       const Foretold& foretold) {
  const auto remains = [&](NodeId id) { return rest.contains(id); };
  return foretold.outlook == Outlook::lost && foretold.cause == Cause::votes &&
         foretold.votes_left + partition.configured_device_votes >= foretold.votes_required &&
         (!partition.device || std::ranges::none_of(partition.device->voting_on, remains));
}

std::optional<Cause> doubt_about(const Partition& partition, const Remaining& rest) {
  if (partition.is_busy) {
    return Cause::busy;
  }
  const auto remains = [&](NodeId id) { return rest.contains(id); };
  if (std::ranges::any_of(partition.unlisted, remains)) {
    return Cause::unknown_member;
  }
  if (std::ranges::any_of(partition.maybe_unlisted, remains)) {
    return Cause::not_read;
  }
  if (std::ranges::any_of(partition.unreachable, remains)) {
    return Cause::unreachable;
  }
  return partition.is_proven ? std::nullopt : std::optional{Cause::no_proof};
}

bool was_interrupted(const View& view, Source source) {
  const auto status = view.state().sources.find(source);
  return status != view.state().sources.end() && status->second.interrupted;
}

// Corosync accepts several nodes with the same name.
std::vector<NodeId> find_members(const View& view, std::string_view name_or_id) {
  std::vector<NodeId> found;
  for (const auto& [id, node] : view.state().nodes) {
    if (node.name == name_or_id && view.member(id) == true) {
      found.push_back(id);
    }
  }
  const auto id = parse_number<std::uint32_t>(name_or_id);
  if (found.empty() && id && view.member(NodeId{*id}) == true) {
    found.push_back(NodeId{*id});
  }
  return found;
}

// Whether the name of a member has not been read yet.
bool has_nameless_member(const View& view) {
  return std::ranges::any_of(view.membership()->members, [&](NodeId id) {
    const auto known = view.state().nodes.find(id);
    return known == view.state().nodes.end() || !known->second.name;
  });
}

std::string label_of(const View& view, NodeId id) {
  const auto known = view.state().nodes.find(id);
  return known != view.state().nodes.end() && known->second.name ? *known->second.name
                                                                 : to_string(id);
}

// Whichever nodes stop. REQUIRES: corosync is up.
Concerns concerns_about_any(const View& view, SteadyTime now) {
  constexpr std::chrono::minutes young{1};
  Concerns concerns;
  if (const auto changed = view.state().membership.last_change; changed && now - *changed < young) {
    concerns.membership_age = now - *changed;
  }
  const RunningConfiguration* const running = view.running_configuration();
  concerns.is_configuration_unknown = !view.quorum_rules();
  concerns.reload_failed = running != nullptr && running->last_reload_succeeded == false;
  concerns.refusal = view.refusal_at_start();
  concerns.listed_twice = listed_twice(view);
  const auto self = view.local_node();
  if (self && view.has_many_retransmits()) {
    concerns.retransmits = label_of(view, *self);
  }
  return concerns;
}

Concerns with_those_about(Concerns concerns, const View& view, const std::vector<NodeId>& stopping,
                          const Machine& machine) {
  const RunningConfiguration* const running = view.running_configuration();
  const auto self = view.local_node();
  if (self && std::ranges::contains(stopping, *self)) {
    concerns.next_start =
        view.next_start() != nullptr ? view.state().present->next_start : std::nullopt;
    concerns.mistaken_for = mistaken_for(view, machine.host_names);
    concerns.may_reload_have_failed = running != nullptr && running->may_reload_have_failed &&
                                      !(concerns.next_start && concerns.next_start->is_parsed);
  } else if (self) {
    if (view.clients() != nullptr && !view.clients()->stuck.empty()) {
      concerns.has_stuck_client = label_of(view, *self);
    }
    if (machine.disk_fails) {
      concerns.has_failing_disk = label_of(view, *self);
    }
  }
  for (const NodeId id : stopping) {
    if (view.newer_version_than(id)) {
      concerns.outdated.push_back(label_of(view, id));
    }
  }
  if (view.membership()->members.size() < stopping.size() + 2) {
    return concerns;  // a node that remains alone needs no links
  }
  concerns.has_faulty_ring = std::ranges::any_of(view.redundant_rings(), &RedundantRing::faulty);
  concerns.are_links_unknown = running != nullptr && running->links > 1U &&
                               view.reachability().empty() && view.redundant_rings().empty();
  for (const auto& [id, links] : view.reachability()) {
    if (view.last_link_to(id) && view.member(id) == true && !std::ranges::contains(stopping, id)) {
      concerns.on_last_link.push_back(label_of(view, id));
    }
  }
  return concerns;
}

}  // namespace

std::optional<std::vector<NodeId>> members_named(const View& view,
                                                 const std::vector<std::string>& names) {
  if (!view.is_up()) {
    return std::nullopt;
  }
  std::vector<NodeId> ids;
  for (const std::string& name : names) {
    const auto found = find_members(view, name);
    if (found.empty() && has_nameless_member(view)) {
      return std::nullopt;
    }
    if (found.empty()) {
      throw NoSuchMember{name};
    }
    for (const NodeId id : found) {
      if (!std::ranges::contains(ids, id)) {
        ids.push_back(id);
      }
    }
  }
  if (ids.empty() && view.local_node()) {
    ids.push_back(*view.local_node());
  }
  return ids;
}

Foretold foretell(const Partition& partition, const std::vector<NodeId>& stopping, Stop how) {
  Foretold foretold = by_the_rules(partition, stopping, how);
  const Remaining rest{partition.members, stopping};
  foretold.lacks_device_vote = lacks_device_vote(partition, rest, foretold);
  // A no remains: fewer members do not make a stop safe, and some scripts stop only at a no.
  if (const auto doubt = doubt_about(partition, rest); doubt && foretold.outlook != Outlook::lost) {
    foretold.outlook = Outlook::unknown;
    foretold.cause = *doubt;
  }
  return foretold;
}

std::expected<Partition, Cause> partition_of(const View& view) {
  if (!view.is_up()) {
    return std::unexpected{Cause::not_connected};
  }
  if (view.quorate() != true) {
    return std::unexpected{Cause::no_quorum};
  }
  if (view.is_unsettled()) {
    return std::unexpected{Cause::forming};
  }
  const Votes* const votes = view.votes();
  if (!view.state().info) {
    return std::unexpected{Cause::not_read};  // the node list, which may lack a member
  }
  // After a restart of corosync with another node id, the old one remains until cfg is read again.
  if (votes == nullptr || !view.local_node() || view.member(*view.local_node()) != true) {
    return std::unexpected{Cause::not_read};
  }
  Partition partition{
      .expected = votes->expected,
      .required = votes->required,
      .two_node = votes->two_node,
      .last_man_standing = votes->last_man_standing,
      .auto_tie_breaker = votes->auto_tie_breaker,
      .allow_downscale = votes->allow_downscale,
      .rules = view.quorum_rules(),
      .configured_device_votes = votes->qdevice.value_or(0),
      .is_proven = view.is_settled(),
      .is_busy = was_interrupted(view, Source::votequorum) || was_interrupted(view, Source::cfg)};
  Partition::Device device{.votes = partition.configured_device_votes,
                           .cast = view.device_cast().value_or(0)};
  for (const NodeId id : view.membership()->members) {
    const auto voter = votes->nodes.find(id);
    if (voter == votes->nodes.end()) {
      return std::unexpected{Cause::not_read};
    }
    partition.members[id] = voter->second.votes;
    if (const auto unlisted = view.unlisted(id); !unlisted.has_value()) {
      partition.maybe_unlisted.push_back(id);
    } else if (*unlisted) {
      partition.unlisted.push_back(id);
    }
    if (view.reachable(id) == false) {
      partition.unreachable.push_back(id);
    }
    if (const auto& own = voter->second.qdevice; own && own->casting_vote) {
      device.voting_on.push_back(id);
      device.master_wins |= own->master_wins;
    }
  }
  if (sum(partition.members) + device.cast != votes->present) {
    return std::unexpected{
        Cause::not_read};  // the votes are from before the last change of the membership
  }
  if (!device.voting_on.empty()) {
    device.rules = device_rules(view);
    partition.device = std::move(device);
  }
  return partition;
}

Foretold foretell(const View& view, const std::vector<std::string>& names, Stop how) {
  const auto stopping = members_named(view, names);
  const auto partition = partition_of(view);
  if (!partition) {
    return {.outlook = Outlook::unknown, .cause = partition.error()};
  }
  if (!stopping) {
    return {.outlook = Outlook::unknown, .cause = Cause::not_read};
  }
  return foretell(*partition, *stopping, how);
}

Concerns concerns_about(const View& view, const std::vector<std::string>& names, SteadyTime now,
                        const Machine& machine) {
  if (!view.is_up()) {
    return {};
  }
  const Concerns common = concerns_about_any(view, now);
  const auto stopping = members_named(view, names);
  return stopping ? with_those_about(common, view, *stopping, machine) : common;
}

std::map<NodeId, Concerns> concerns_about_each(const View& view, SteadyTime now,
                                               const Machine& machine) {
  std::map<NodeId, Concerns> all;
  if (view.is_up()) {
    const Concerns common = concerns_about_any(view, now);
    for (const NodeId id : view.membership()->members) {
      all.emplace(id, with_those_about(common, view, {id}, machine));
    }
  }
  return all;
}

Answer answer_about(const View& view, const std::vector<std::string>& names, SteadyTime now,
                    const Machine& machine) {
  return {.foretold = foretell(view, names, Stop::clean),
          .concerns = concerns_about(view, names, now, machine),
          .stopping = members_named(view, names)};
}

}  // namespace corosync_exporter::model
