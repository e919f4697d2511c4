// SPDX-License-Identifier: Apache-2.0
#include "print_model.h"

#include <gtest/gtest.h>

#include <ostream>
#include <string>

#include "watch/totem_statistics.h"

namespace corosync_exporter::model {
namespace {

template <class Value>
std::string text(const Value& value) {
  return ::testing::PrintToString(value);
}
template <class Clock, class Tick>
std::string text(std::chrono::time_point<Clock, Tick> time) {
  return std::to_string(std::chrono::nanoseconds{time.time_since_epoch()}.count()) + "ns";
}
template <class Count, class Unit>
std::string text(std::chrono::duration<Count, Unit> duration) {
  return std::to_string(std::chrono::nanoseconds{duration}.count()) + "ns";
}
template <class Value>
std::string text(const std::optional<Value>& value) {
  return value ? text(*value) : "unknown";
}

template <class Value>
std::string text(const Shared<Value>& value) {
  return value ? text(*value) : "unknown";
}

struct PrintEvent {
  std::string operator()(const Connected& event) const {
    return "Connected{has_provider " + text(event.has_provider) + "}";
  }
  std::string operator()(const ConnectFailed& event) const {
    return "ConnectFailed{" + text(event.failure) + "}";
  }
  std::string operator()(const Disconnected& event) const {
    return "Disconnected{" + text(event.failure) + "}";
  }
  std::string operator()(const NodeListNotified& event) const {
    return "NodeListNotified{ring " + text(event.ring) + " members " + text(event.members) +
           " joined " + text(event.joined) + " left " + text(event.left) + "}";
  }
  std::string operator()(const QuorumNotified& event) const {
    return "QuorumNotified{quorate " + text(event.quorate) + " ring " + text(event.ring) + "}";
  }
  std::string operator()(const VotequorumNodeListNotified& /*event*/) const {
    return "VotequorumNodeListNotified";
  }
  std::string operator()(const VotequorumQuorumNotified& event) const {
    return "VotequorumQuorumNotified{voters " + text(event.voters) + "}";
  }
  std::string operator()(const ExpectedVotesNotified& /*event*/) const {
    return "ExpectedVotesNotified";
  }
  std::string operator()(const DeviceInfoNotified& event) const {
    return "DeviceInfoNotified{" + text(event.node) + " " + text(event.info) + "}";
  }
  std::string operator()(const VotesRead& event) const {
    return "VotesRead{" + text(event.votes) + "}";
  }
  std::string operator()(const ConfigurationRead& event) const {
    return "ConfigurationRead{" + text(event.info) + " wait_for_all_status " +
           text(event.wait_for_all_status) + " device " + text(event.device) + " rules " +
           text(event.rules) + " nodes " + text(event.nodes) + " running " + text(event.running) +
           " redundant_rings " + text(event.redundant_rings) + "}";
  }
  std::string operator()(const LocalNodeRead& event) const {
    return "LocalNodeRead{" + text(event.id) + "}";
  }
  std::string operator()(const ReachabilityRead& event) const {
    return "ReachabilityRead{" + text(event.nodes) + "}";
  }
  std::string operator()(const LinkStatisticsRead& event) const {
    return "LinkStatisticsRead{" + text(event.links) + "}";
  }
  std::string operator()(const TotemRead& event) const {
    return "TotemRead{" + text(event.totem) + "}";
  }
  std::string operator()(const NewestRingRead& event) const {
    return "NewestRingRead{" + text(event.ring) + "}";
  }
  std::string operator()(const NextStartRead& event) const {
    return "NextStartRead{" + (event.next ? changes_of(*event.next) : "") + "}";
  }
  std::string operator()(const ClientsSeen& event) const {
    return "ClientsSeen{stuck " + text(event.clients.stuck.size()) + "}";
  }
  std::string operator()(const RingActivityRead& event) const {
    return "RingActivityRead{tokens " + text(event.activity.tokens) + " joins " +
           text(event.activity.joins) + " rings " + text(event.activity.rings) + "}";
  }
  std::string operator()(const SourceRead& event) const {
    return "SourceRead{" + text(event.source) + "}";
  }
  std::string operator()(const ReadingFailed& event) const {
    return "ReadingFailed{" + text(event.source) + " " + text(event.failure) + "}";
  }
  std::string operator()(const ReadingInterrupted& event) const {
    return "ReadingInterrupted{" + text(event.source) + "}";
  }
  std::string operator()(const CallCancelled& event) const {
    return "CallCancelled{" + event.call + "}";
  }
  std::string operator()(const Answered& event) const { return "Answered{" + text(event.at) + "}"; }
};

}  // namespace

void PrintTo(NodeId id, std::ostream* out) { *out << static_cast<std::uint32_t>(id); }

void PrintTo(const RingId& ring, std::ostream* out) {
  *out << text(ring.leader) << "." << ring.sequence;
}

void PrintTo(const Failure& failure, std::ostream* out) {
  *out << failure.call << ": " << failure.error << " \"" << failure.detail << "\""
       << (failure.may_be_isolated ? ", may be isolated" : "");
}

void PrintTo(Source source, std::ostream* out) { *out << name_of(source); }

void PrintTo(const Qdevice& qdevice, std::ostream* out) {
  *out << "{registered " << qdevice.registered << " alive " << qdevice.alive << " casting_vote "
       << qdevice.casting_vote << " master_wins " << qdevice.master_wins << "}";
}

void PrintTo(const NodeVotes& votes, std::ostream* out) {
  *out << "{votes " << votes.votes << " expected " << text(votes.expected) << " qdevice "
       << text(votes.qdevice) << "}";
}

void PrintTo(const Votes& votes, std::ostream* out) {
  *out << "{expected " << votes.expected << " highest_expected " << votes.highest_expected
       << " present " << votes.present << " required " << votes.required << " qdevice "
       << text(votes.qdevice) << " two_node " << votes.two_node << " wait_for_all "
       << votes.wait_for_all << " last_man_standing " << votes.last_man_standing
       << " auto_tie_breaker " << votes.auto_tie_breaker << " allow_downscale "
       << votes.allow_downscale << " nodes " << text(votes.nodes) << "}";
}

void PrintTo(const ClusterInfo& info, std::ostream* out) {
  *out << "{cluster_name " << text(info.cluster_name) << " transport " << text(info.transport)
       << " provider " << text(info.provider) << "}";
}

void PrintTo(const DeviceConfiguration& device, std::ostream* out) {
  *out << "{model " << device.model << " host " << device.host << " algorithm " << device.algorithm
       << " is_this_machine " << device.is_this_machine << " timeout " << text(device.timeout)
       << " sync_timeout " << text(device.sync_timeout) << " heuristics_timeout "
       << text(device.heuristics_timeout) << "}";
}

void PrintTo(const QuorumRules& rules, std::ostream* out) {
  *out << "{tie_breaker " << static_cast<int>(rules.tie_breaker.kind) << " list "
       << text(rules.tie_breaker.list) << " least_expected " << text(rules.least_expected)
       << " tracked_expected " << text(rules.tracked_expected) << "}";
}

void PrintTo(const NodeConfiguration& configuration, std::ostream* out) {
  *out << "{name " << text(configuration.name) << " configured " << configuration.configured
       << " votes " << configuration.votes << " addresses " << text(configuration.addresses)
       << " version " << text(configuration.version) << "}";
}

void PrintTo(const QuorumOptions& options, std::ostream* out) {
  *out << "{node_votes " << text(options.node_votes) << " lists_this_node "
       << options.lists_this_node << " expected_votes " << text(options.expected_votes)
       << " two_node " << options.two_node << " wait_for_all " << text(options.wait_for_all)
       << " last_man_standing " << options.last_man_standing << " auto_tie_breaker "
       << options.auto_tie_breaker << " has_invalid_tie_breaker_node "
       << options.has_invalid_tie_breaker_node << " lists_tie_breakers "
       << options.lists_tie_breakers << " tie_breakers " << text(options.tie_breakers)
       << " allow_downscale " << options.allow_downscale << " has_device " << options.has_device
       << " device_votes " << text(options.device_votes) << "}";
}

void PrintTo(const RunningConfiguration& running, std::ostream* out) {
  *out << "{quorum " << text(running.quorum) << " nodes " << running.nodes.size()
       << " listed_twice " << running.listed_twice.has_value() << " links " << text(running.links)
       << " configured_token " << text(running.configured_token) << " crypto "
       << text(running.crypto) << " token_timeout " << text(running.token_timeout)
       << " consensus_timeout " << text(running.consensus_timeout) << " last_reload_succeeded "
       << text(running.last_reload_succeeded) << "}";
}

void PrintTo(const LinkStatus& link, std::ostream* out) {
  *out << "{enabled " << link.enabled << " connected " << link.connected << " mtu_bytes "
       << link.mtu_bytes << " most_mtu_bytes " << link.most_mtu_bytes << " low_mtu_since "
       << text(link.low_mtu_since) << " transport " << link.transport << " local_address "
       << link.local_address << " remote_address " << link.remote_address << "}";
}

void PrintTo(const Reachability& reachability, std::ostream* out) {
  *out << "{reachable " << reachability.reachable << " links " << text(reachability.links) << "}";
}

void PrintTo(const TrafficCounters& counters, std::ostream* out) {
  *out << "{receive_bytes " << counters.receive_bytes << " receive_packets "
       << counters.receive_packets << " transmit_bytes " << counters.transmit_bytes
       << " transmit_packets " << counters.transmit_packets << " transmit_errors "
       << counters.transmit_errors << " transmit_retries " << counters.transmit_retries << "}";
}

void PrintTo(const LinkStatistics& link, std::ostream* out) {
  *out << "{latency " << text(link.latency) << " latency_max " << text(link.latency_max)
       << " downs " << link.downs << " ups " << link.ups << " traffic " << text(link.traffic)
       << "}";
}

void PrintTo(const SchedulingPause& pause, std::ostream* out) {
  *out << "{at " << text(pause.at) << " lasted " << text(pause.lasted) << "}";
}

void PrintTo(const RedundantRing& ring, std::ostream* out) {
  *out << ring.number << (ring.faulty ? " faulty" : " works");
}

void PrintTo(const Totem& totem, std::ostream* out) {
  *out << "{";
  for (const watch::TotemStatistic& row : watch::totem_statistics) {
    *out << row.key << " " << text(row.place.get(totem)) << " ";
  }
  *out << "pauses " << text(totem.pauses) << " records_pauses " << totem.records_pauses
       << " settings " << text(totem.settings) << "}";
}

void PrintTo(const Crypto& crypto, std::ostream* out) {
  *out << crypto.model << "/" << crypto.cipher << "/" << crypto.hash;
}

void PrintTo(const Settings& settings, std::ostream* out) {
  *out << "{token_timeout " << text(settings.token_timeout) << " consensus_timeout "
       << text(settings.consensus_timeout) << " version " << text(settings.version) << " crypto "
       << text(settings.crypto) << " checksum " << text(settings.checksum)
       << " last_reload_succeeded " << text(settings.last_reload_succeeded) << " reloads "
       << text(settings.reloads) << "}";
}

void PrintTo(const Event& event, std::ostream* out) { *out << std::visit(PrintEvent{}, event); }

void PrintTo(const Membership& membership, std::ostream* out) {
  *out << "{ring " << text(membership.ring) << " members " << text(membership.members) << "}";
}

void PrintTo(const Verdict& verdict, std::ostream* out) {
  *out << "{quorate " << verdict.quorate << " ring " << text(verdict.ring) << "}";
}

void PrintTo(const Present& present, std::ostream* out) {
  *out << "{has_provider " << present.has_provider << " last_word " << text(present.last_word)
       << " silence_told " << present.silence_told << " membership " << text(present.membership)
       << " verdict " << text(present.verdict) << " proven " << text(present.settlement.proven())
       << " unsettled_since " << text(present.settlement.unsettled_since()) << " voters "
       << text(present.voters) << " device_infos " << text(present.device_infos) << " votes "
       << text(present.votes) << " wait_for_all_status " << present.wait_for_all_status
       << " device " << text(present.device) << " rules " << text(present.rules) << " reachability "
       << text(present.reachability) << " link_statistics " << text(present.link_statistics)
       << " totem " << text(present.totem) << " running " << text(present.running)
       << " redundant_rings " << text(present.redundant_rings) << " next_start "
       << (present.next_start ? present.next_start->file : "unknown") << " clients "
       << (present.clients ? text(present.clients->connections.size()) : "unknown") << "}";
}

void PrintTo(const QuorumHistory& history, std::ostream* out) {
  *out << "{changes " << history.changes << " losses " << history.losses << " lost "
       << text(history.lost) << " last_loss " << text(history.last_loss) << " lost_since "
       << text(history.lost_since) << " last_change " << text(history.last_change)
       << " last_verdict " << text(history.last_verdict) << " whole_loss_since "
       << text(history.whole_loss_since) << "}";
}

void PrintTo(const MembershipHistory& history, std::ostream* out) {
  *out << "{changes " << history.changes << " last_change " << text(history.last_change)
       << " last_ring " << text(history.last_ring) << "}";
}

void PrintTo(const PauseHistory& history, std::ostream* out) {
  *out << "{pauses " << history.pauses << " newest " << text(history.newest) << "}";
}

void PrintTo(const Node& node, std::ostream* out) {
  *out << "{name " << text(node.name) << " configured " << node.configured << " configured_votes "
       << node.configured_votes << " addresses " << text(node.addresses) << " version "
       << text(node.version) << " joins " << node.joins << " leaves " << node.leaves
       << " last_joined " << text(node.last_joined) << " last_left " << text(node.last_left)
       << " joined_in_ring " << node.joined_in_ring << " left_in_connection "
       << node.left_in_connection << "}";
}

void PrintTo(const Notifications& notifications, std::ostream* out) {
  *out << "{quorum_nodelist " << notifications.quorum_nodelist << " quorum_quorum "
       << notifications.quorum_quorum << " votequorum_nodelist "
       << notifications.votequorum_nodelist << " votequorum_quorum "
       << notifications.votequorum_quorum << " votequorum_expected_votes "
       << notifications.votequorum_expected_votes << "}";
}

void PrintTo(const SourceStatus& status, std::ostream* out) {
  *out << "{up " << status.up << " last_success " << text(status.last_success) << " failure "
       << text(status.failure) << " interrupted " << status.interrupted << "}";
}

void PrintTo(const ClusterState& state, std::ostream* out) {
  *out << "\n  stale_after " << text(state.stale_after) << "\n  clock " << text(state.clock.steady)
       << " is " << text(state.clock.system) << "\n  present " << text(state.present)
       << "\n  connects " << state.connects << "\n  connect_errors " << text(state.connect_errors)
       << "\n  cancelled_calls " << text(state.cancelled_calls) << "\n  disconnected_by "
       << text(state.disconnected_by) << "\n  told_failure " << text(state.told_failure)
       << "\n  notifications " << text(state.notifications) << "\n  sources " << text(state.sources)
       << "\n  info " << text(state.info) << "\n  local_node " << text(state.local_node)
       << "\n  quorum " << text(state.quorum) << "\n  membership " << text(state.membership)
       << "\n  scheduling " << text(state.scheduling) << "\n  nodes " << text(state.nodes) << "\n";
}

void PrintTo(ChangeKind kind, std::ostream* out) { *out << name_of(kind); }

void PrintTo(const Change& change, std::ostream* out) {
  *out << text(change.kind) << "{nodes " << text(change.nodes) << " names " << text(change.names)
       << " lasted " << text(change.lasted) << " is_at_least " << change.is_at_least << " source "
       << text(change.source) << " failure " << text(change.failure) << " links "
       << text(change.links) << " votes " << text(change.votes) << " mtu_bytes "
       << text(change.mtu_bytes) << " times " << text(change.times) << " sent " << text(change.sent)
       << " ring " << text(change.ring);
  if (const auto& signs = change.signs) {
    *out << " links_down " << text(signs->links_down) << " token_lost " << signs->token_lost
         << " consensus_timed_out " << signs->consensus_timed_out;
  }
  *out << "}";
}

}  // namespace corosync_exporter::model
