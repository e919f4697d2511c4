// SPDX-License-Identifier: Apache-2.0
#include "model/view.h"

#include <algorithm>

namespace corosync_exporter::model {

std::optional<bool> View::quorate() const {
  return is_up() && state_.present->verdict ? std::optional{state_.present->verdict->quorate}
                                            : std::nullopt;
}

std::optional<bool> View::syncing() const {
  return has_provider() ? std::optional{is_syncing(state_)} : std::nullopt;
}

const Membership* View::membership() const {
  return is_up() ? &*state_.present->membership : nullptr;
}

std::optional<bool> View::member(NodeId id) const {
  if (!is_up()) {
    return std::nullopt;
  }
  const auto& members = state_.present->membership->members;
  return std::ranges::contains(members, id);
}

std::optional<Duration> View::unsettled_for(SteadyTime now) const {
  const auto since = is_up() ? state_.present->settlement.unsettled_since() : std::nullopt;
  // Never 0, which would look settled.
  return since ? std::optional{std::max<Duration>(now - *since, std::chrono::milliseconds{1})}
               : std::nullopt;
}

// The nodes agree on a ring within the consensus timeout. If another node fails meanwhile, they
// lose a token, too. The sync then waits for a quorum device. Values that are old still count.
bool View::is_overdue(SteadyTime now) const {
  using std::chrono::milliseconds;
  constexpr milliseconds default_token{3000};
  constexpr milliseconds default_consensus{3600};
  const auto unsettled = unsettled_for(now);
  if (!unsettled) {
    return false;
  }
  const Present& present = *state_.present;
  const RunningConfiguration unknown;
  const RunningConfiguration& running = present.running ? *present.running : unknown;
  const bool has_device = present.device || (present.votes && present.votes->qdevice);
  const milliseconds vote =
      has_device ? present.device.value_or(DeviceConfiguration{}).sync_timeout : milliseconds{0};
  return *unsettled > running.token_timeout.value_or(default_token) +
                          running.consensus_timeout.value_or(default_consensus) + vote;
}

std::optional<bool> View::waiting_for_all() const {
  if (!known_.configuration || !has_provider()) {
    return std::nullopt;
  }
  if (!state_.present->wait_for_all_status || quorate() == true) {
    return false;
  }
  const Votes* const read = votes();
  return read != nullptr ? std::optional{read->present >= read->required} : std::nullopt;
}

std::optional<QuorumRules> View::quorum_rules() const {
  return known_.configuration ? std::optional{state_.present->rules} : std::nullopt;
}

const DeviceConfiguration* View::configured_device() const {
  return known_.configuration && state_.present->device ? &*state_.present->device : nullptr;
}

const RunningConfiguration* View::running_configuration() const {
  return known_.configuration && state_.present->running ? &*state_.present->running : nullptr;
}

const NextStart* View::next_start() const {
  return known_.configuration && state_.present->next_start ? &*state_.present->next_start
                                                            : nullptr;
}

std::optional<std::uint64_t> View::newer_version_than(NodeId id) const {
  const auto version_of = [&](NodeId node) {
    const auto known = state_.nodes.find(node);
    return known != state_.nodes.end() ? known->second.version.value_or(0) : 0;
  };
  if (!known_.configuration || version_of(id) == 0) {
    return std::nullopt;
  }
  std::uint64_t highest = 0;
  for (const NodeId member : membership()->members) {
    highest = std::max(highest, version_of(member));
  }
  return version_of(id) < highest ? std::optional{highest} : std::nullopt;
}

std::optional<Refusal> View::refusal_at_start() const {
  if (const NextStart* const next = next_start(); next != nullptr && next->is_parsed) {
    return next->quorum && !next->has_started ? model::refusal_at_start(*next->quorum)
                                              : std::nullopt;
  }
  const RunningConfiguration* const running = running_configuration();
  return has_provider() && running != nullptr && running->quorum
             ? model::refusal_at_start(*running->quorum)
             : std::nullopt;
}

const Votes* View::votes() const {
  return known_.votes && state_.present->votes ? &*state_.present->votes : nullptr;
}

bool View::are_votes_outdated() const {
  return votes() != nullptr &&
         state_.sources.at(Source::votequorum).last_success <
             std::max(state_.quorum.last_change, state_.membership.last_change);
}

std::optional<std::uint32_t> View::device_cast() const {
  const Votes* const read = votes();
  if (read == nullptr || !read->qdevice || !state_.local_node) {
    return std::nullopt;
  }
  const Qdevice* const device = qdevice_of(*state_.local_node);
  return device != nullptr && device->casting_vote ? std::min(*read->qdevice, read->present) : 0;
}

std::optional<std::uint32_t> View::votes_of(NodeId id) const {
  const Votes* const read = votes();
  if (read == nullptr) {
    return std::nullopt;
  }
  const auto voter = read->nodes.find(id);
  const auto counted =
      voter != read->nodes.end() ? std::optional{voter->second.votes} : std::nullopt;
  const auto node = state_.nodes.find(id);
  const bool is_listed =
      known_.configuration && node != state_.nodes.end() && node->second.configured;
  // Votequorum keeps the last votes of an absent node, whatever a reload says.
  return is_listed && (!counted || member(id) == false) ? node->second.configured_votes : counted;
}

const Qdevice* View::qdevice_of(NodeId id) const {
  const Votes* const read = votes();
  if (read == nullptr) {
    return nullptr;
  }
  const auto voter = read->nodes.find(id);
  return voter != read->nodes.end() && voter->second.qdevice ? &*voter->second.qdevice : nullptr;
}

std::string View::device_info_of(NodeId id) const {
  if (member(id) != true) {
    return {};
  }
  const auto& infos = state_.present->device_infos;
  const auto found = infos.find(id);
  return found != infos.end() ? found->second : std::string{};
}

const std::map<NodeId, Reachability>& View::reachability() const {
  static const std::map<NodeId, Reachability> unknown;
  return known_.reachability ? state_.present->reachability.map() : unknown;
}

std::optional<bool> View::reachable(NodeId id) const {
  const auto node = reachability().find(id);
  return node != reachability().end() ? std::optional{node->second.reachable} : std::nullopt;
}

std::optional<LinkNumber> View::last_link_to(NodeId id) const {
  const auto node = reachability().find(id);
  if (node == reachability().end() || node->second.links.size() < 2) {
    return std::nullopt;
  }
  std::optional<LinkNumber> last;
  for (const auto& [number, link] : node->second.links) {
    if (link.connected && last) {
      return std::nullopt;
    }
    if (link.connected) {
      last = number;
    }
  }
  return last;
}

const std::map<LinkId, LinkStatistics>& View::link_statistics() const {
  static const std::map<LinkId, LinkStatistics> unknown;
  return known_.configuration ? state_.present->link_statistics.map() : unknown;
}

std::optional<std::chrono::microseconds> View::latency_of(LinkId id) const {
  const auto statistics = link_statistics().find(id);
  if (statistics == link_statistics().end()) {
    return std::nullopt;
  }
  const auto node = reachability().find(id.first);
  if (node == reachability().end()) {
    return std::nullopt;
  }
  const auto link = node->second.links.find(id.second);
  return link != node->second.links.end() && link->second.connected ? statistics->second.latency
                                                                    : std::nullopt;
}

const RedundantRings& View::redundant_rings() const {
  static const RedundantRings unknown;
  return known_.configuration ? state_.present->redundant_rings : unknown;
}

const Totem* View::totem() const {
  return known_.configuration && state_.present->totem ? &*state_.present->totem : nullptr;
}

std::optional<Crypto> View::crypto() const {
  if (const RunningConfiguration* const running = running_configuration();
      running != nullptr && running->crypto) {
    return running->crypto;
  }
  return totem() != nullptr ? totem()->settings.crypto : std::nullopt;
}

bool View::has_many_retransmits() const {
  return totem() != nullptr && state_.present->retransmits.are_many();
}

const Clients* View::clients() const {
  return known_.clients && state_.present->clients ? &*state_.present->clients : nullptr;
}

std::int64_t margin_of(const Votes& votes) { return std::int64_t{votes.present} - votes.required; }

}  // namespace corosync_exporter::model
