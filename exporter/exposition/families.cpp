// SPDX-License-Identifier: Apache-2.0
#include "exposition/families.h"

#include <array>
#include <cstddef>
#include <string_view>
#include <utility>

#include "checks/review.h"
#include "exposition/alert_facts.h"
#include "exposition/family.h"
#include "model/connect_block.h"
#include "model/foretell.h"
#include "model/incident.h"
#include "model/risk.h"

namespace corosync_exporter::exposition {

using namespace model;

namespace {

// The values of labels, each in the order of its enum.
constexpr std::array traffics{"data", "ping", "pong", "pmtu"};
constexpr std::array messages{"token",        "multicast",    "join",
                              "merge_detect", "commit_token", "token_hold_cancel"};
constexpr std::array phases{"operational", "gather", "commit", "recovery"};
static_assert(traffics.size() == static_cast<std::size_t>(Traffic::pmtu) + 1);
static_assert(messages.size() == static_cast<std::size_t>(TotemMessage::token_hold_cancel) + 1);
static_assert(phases.size() == static_cast<std::size_t>(TotemPhase::recovery) + 1);

std::string name_of(Traffic kind) { return traffics.at(static_cast<std::size_t>(kind)); }
std::string name_of(TotemMessage kind) { return messages.at(static_cast<std::size_t>(kind)); }
std::string name_of(TotemPhase kind) { return phases.at(static_cast<std::size_t>(kind)); }

void add(const FamilySink& sink, FamilyName name, double value) {
  Family{name}.add(value).give_to(sink);
}

double number(std::uint64_t count) { return static_cast<double>(count); }
double seconds(SystemTime time) {
  return std::chrono::duration<double>{time.time_since_epoch()}.count();
}

template <class Number>
void add_known(const FamilySink& sink, FamilyName name, std::optional<Number> value) {
  if (value) {
    add(sink, name, static_cast<double>(*value));
  }
}
void add_known(const FamilySink& sink, FamilyName name,
               std::optional<std::chrono::milliseconds> duration) {
  if (duration) {
    add(sink, name, in_seconds(*duration));
  }
}

// `more`: how many labels the caller is going to add.
Labels node_labels(NodeId id, const Node& node, std::size_t more = 0) {
  Labels labels;
  labels.reserve(2 + more);
  labels.push_back({"node_id", to_string(id)});
  labels.push_back({"node", *node.name});
  return labels;
}

// One series for each node that has a name and for which `value` returns something.
template <class Value>
void add_per_node(const FamilySink& sink, const ClusterState& state, FamilyName name, Value value) {
  Family family{name};
  for (const auto& [id, node] : state.nodes) {
    if (!node.name) {
      continue;
    }
    if (const auto known = value(id, node)) {
      family.add(static_cast<double>(*known), node_labels(id, node));
    }
  }
  family.give_to(sink);
}

void add_exporter_history(const FamilySink& sink, const ClusterState& state) {
  add(sink, "corosync_exporter_connects_total", number(state.connects));

  Family errors{"corosync_exporter_connect_errors_total"};
  for (const auto& [failure, count] : state.connect_errors) {
    errors.add(number(count), {{"call", failure.first}, {"error", failure.second}});
  }
  errors.give_to(sink);

  if (const auto reason =
          state.disconnected_by ? why_blocked(*state.disconnected_by) : std::nullopt) {
    Family{"corosync_exporter_connect_blocked"}
        .add(1, {{"reason", std::string{*reason}}})
        .give_to(sink);
  }

  Family cancelled{"corosync_exporter_calls_cancelled_total"};
  for (const auto& [call, count] : state.cancelled_calls) {
    cancelled.add(number(count), {{"call", call}});
  }
  cancelled.give_to(sink);

  const Notifications& seen = state.notifications;
  Family{"corosync_exporter_notifications_total"}
      .add(number(seen.quorum_nodelist), {{"service", "quorum"}, {"kind", "nodelist"}})
      .add(number(seen.quorum_quorum), {{"service", "quorum"}, {"kind", "quorum"}})
      .add(number(seen.votequorum_nodelist), {{"service", "votequorum"}, {"kind", "nodelist"}})
      .add(number(seen.votequorum_quorum), {{"service", "votequorum"}, {"kind", "quorum"}})
      .add(number(seen.votequorum_expected_votes),
           {{"service", "votequorum"}, {"kind", "expected_votes"}})
      .give_to(sink);

  Family up{"corosync_exporter_source_up"};
  for (const auto& [source, status] : state.sources) {
    // Without a connection, sources that were read before are down.
    const bool has_result = status.up || status.failure || (!state.present && status.last_success);
    if (has_result) {
      up.add(status.up ? 1 : 0, {{"source", std::string{name_of(source)}}});
    }
  }
  up.give_to(sink);
}

void add_cluster(const FamilySink& sink, const ClusterState& state) {
  if (const auto& info = state.info) {
    Family{"corosync_cluster_info"}
        .add(1, {{"cluster_name", info->cluster_name},
                 {"transport", info->transport},
                 {"provider", info->provider}})
        .give_to(sink);
  }
  add_known(sink, "corosync_local_node_id", state.local_node);
}

void add_quorum_history(const FamilySink& sink, const ClusterState& state) {
  const QuorumHistory& history = state.quorum;
  add(sink, "corosync_quorum_changes_total", number(history.changes));
  add(sink, "corosync_quorum_losses_total", number(history.losses));
  if (history.last_change) {
    add(sink, "corosync_quorum_last_change_timestamp_seconds",
        seconds(on_clock(state.clock, *history.last_change)));
  }
}

void add_membership(const FamilySink& sink, const View& view) {
  if (view.membership() == nullptr) {
    return;
  }
  const Membership& membership = *view.membership();
  add(sink, "corosync_members", number(membership.members.size()));
  add(sink, "corosync_ring_sequence", number(membership.ring.sequence));
  add(sink, "corosync_ring_leader_node_id", static_cast<double>(membership.ring.leader));
  add_known(sink, "corosync_sync_in_progress", view.syncing());
  add_per_node(sink, view.state(), "corosync_node_member",
               [&](NodeId id, const Node& /*node*/) { return view.member(id); });
  add_per_node(sink, view.state(), "corosync_node_config_outdated",
               [&](NodeId id, const Node& /*node*/) {
                 return view.newer_version_than(id) && view.member(id) == false ? std::optional{1}
                                                                                : std::nullopt;
               });
}

void add_membership_history(const FamilySink& sink, const ClusterState& state) {
  add(sink, "corosync_membership_changes_total", number(state.membership.changes));
  if (state.membership.last_change) {
    add(sink, "corosync_membership_last_change_timestamp_seconds",
        seconds(on_clock(state.clock, *state.membership.last_change)));
  }
  add_per_node(sink, state, "corosync_node_joins_total",
               [](NodeId /*id*/, const Node& node) { return std::optional{number(node.joins)}; });
  add_per_node(sink, state, "corosync_node_leaves_total",
               [](NodeId /*id*/, const Node& node) { return std::optional{number(node.leaves)}; });
}

void add_votes(const FamilySink& sink, const View& view) {
  if (view.votes() == nullptr) {
    return;
  }
  const Votes& votes = *view.votes();
  add(sink, "corosync_votequorum_expected_votes", votes.expected);
  add(sink, "corosync_votequorum_highest_expected_votes", votes.highest_expected);
  add(sink, "corosync_votequorum_present_votes", votes.present);
  add(sink, "corosync_votequorum_required_votes", votes.required);
  add(sink, "corosync_votequorum_margin_votes", static_cast<double>(margin_of(votes)));
  add_per_node(sink, view.state(), "corosync_node_votes",
               [&](NodeId id, const Node& /*node*/) { return view.votes_of(id); });
  Family flags{"corosync_votequorum_flag"};
  for (const auto& [name, flag] : votequorum_flags) {
    flags.add(votes.*flag ? 1 : 0, {{"flag", std::string{name}}});
  }
  flags.give_to(sink);
}

void add_outlook(const FamilySink& sink, const View& view) {
  if (const auto risk = risk_of(view)) {
    add(sink, "corosync_quorum_at_risk", risk->kind != Risk::Kind::none ? 1 : 0);
  }
  const auto partition = partition_of(view);
  if (!partition) {
    return;
  }
  add_per_node(sink, view.state(), "corosync_quorate_without_node",
               [&](NodeId id, const Node& /*node*/) -> std::optional<bool> {
                 if (!partition->members.contains(id)) {
                   return std::nullopt;
                 }
                 const Outlook outlook = foretell(*partition, {id}, Stop::crash).outlook;
                 return outlook == Outlook::unknown ? std::nullopt
                                                    : std::optional{outlook == Outlook::quorate};
               });
}

void add_qdevice(const FamilySink& sink, const View& view) {
  struct Fact {
    FamilyName name;
    bool Qdevice::*value;
  };
  static constexpr std::array<Fact, 4> facts{{
      {"corosync_qdevice_registered", &Qdevice::registered},
      {"corosync_qdevice_alive", &Qdevice::alive},
      {"corosync_qdevice_casting_vote", &Qdevice::casting_vote},
      {"corosync_qdevice_master_wins", &Qdevice::master_wins},
  }};
  for (const Fact& fact : facts) {
    add_per_node(sink, view.state(), fact.name,
                 [&](NodeId id, const Node& /*node*/) -> std::optional<bool> {
                   const Qdevice* const device = view.qdevice_of(id);
                   return device != nullptr ? std::optional{device->*fact.value} : std::nullopt;
                 });
  }
  if (view.votes() != nullptr && view.votes()->qdevice) {
    add(sink, "corosync_qdevice_votes", *view.votes()->qdevice);
  }
  if (const auto* const configured = view.configured_device()) {
    Family{"corosync_qdevice_info"}
        .add(1, {{"model", configured->model},
                 {"host", configured->host},
                 {"algorithm", configured->algorithm}})
        .give_to(sink);
  }
}

// Null if the node has no name yet.
const Node* named(const ClusterState& state, NodeId id) {
  const auto node = state.nodes.find(id);
  return node != state.nodes.end() && node->second.name ? &node->second : nullptr;
}

// `more`: how many labels the caller is going to add.
Labels link_labels(NodeId id, const Node& node, LinkNumber link, std::size_t more = 0) {
  Labels labels = node_labels(id, node, 1 + more);
  labels.push_back({"link", std::to_string(link)});
  return labels;
}

void add_reachability(const FamilySink& sink, const View& view) {
  Family reachable{"corosync_node_reachable"};
  Family info{"corosync_link_info"};
  Family enabled{"corosync_link_enabled"};
  Family connected{"corosync_link_connected"};
  Family mtu{"corosync_link_mtu_bytes"};
  for (const auto& [id, reachability] : view.reachability()) {
    const Node* const node = named(view.state(), id);
    if (node == nullptr) {
      continue;
    }
    reachable.add(reachability.reachable ? 1 : 0, node_labels(id, *node));
    for (const auto& [number, link] : reachability.links) {
      Labels labels = link_labels(id, *node, number, 3);
      enabled.add(link.enabled ? 1 : 0, labels);
      connected.add(link.connected ? 1 : 0, labels);
      if (link.most_mtu_bytes != 0) {  // measured; a lower value later is a fault
        mtu.add(link.mtu_bytes, labels);
      }
      labels.push_back({"transport", link.transport});
      labels.push_back({"local_address", link.local_address});
      labels.push_back({"remote_address", link.remote_address});
      info.add(1, std::move(labels));
    }
  }
  for (Family* family : {&reachable, &info, &enabled, &connected, &mtu}) {
    family->give_to(sink);
  }
}

void add_link_traffic(const FamilySink& sink, const View& view) {
  struct Fact {
    FamilyName name;
    std::uint64_t TrafficCounters::*count;
  };
  static constexpr std::array<Fact, 6> facts{{
      {"corosync_link_receive_bytes_total", &TrafficCounters::receive_bytes},
      {"corosync_link_receive_packets_total", &TrafficCounters::receive_packets},
      {"corosync_link_transmit_bytes_total", &TrafficCounters::transmit_bytes},
      {"corosync_link_transmit_packets_total", &TrafficCounters::transmit_packets},
      {"corosync_link_transmit_errors_total", &TrafficCounters::transmit_errors},
      {"corosync_link_transmit_retries_total", &TrafficCounters::transmit_retries},
  }};
  for (const Fact& fact : facts) {
    Family family{fact.name};
    for (const auto& [id, link] : view.link_statistics()) {
      const Node* const node = named(view.state(), id.first);
      if (node == nullptr) {
        continue;
      }
      for (const auto& [kind, counters] : link.traffic) {
        Labels labels = link_labels(id.first, *node, id.second, 1);
        labels.push_back({"kind", name_of(kind)});
        family.add(number(counters.*fact.count), std::move(labels));
      }
    }
    family.give_to(sink);
  }
}

// One series for each link for which `value` returns something.
template <class Value>
void add_per_link(const FamilySink& sink, const View& view, FamilyName name, Value value) {
  Family family{name};
  for (const auto& [id, link] : view.link_statistics()) {
    const Node* const node = named(view.state(), id.first);
    if (const std::optional<double> known = node ? value(id, link) : std::nullopt) {
      family.add(*known, link_labels(id.first, *node, id.second));
    }
  }
  family.give_to(sink);
}

std::optional<double> seconds(std::optional<std::chrono::microseconds> latency) {
  return latency ? std::optional{in_seconds(*latency)} : std::nullopt;
}

void add_link_statistics(const FamilySink& sink, const View& view) {
  add_per_link(
      sink, view, "corosync_link_latency_seconds",
      [&](LinkId id, const LinkStatistics& /*link*/) { return seconds(view.latency_of(id)); });
  add_per_link(sink, view, "corosync_link_latency_max_seconds",
               [](LinkId /*id*/, const LinkStatistics& link) { return seconds(link.latency_max); });
  add_per_link(
      sink, view, "corosync_link_downs_total",
      [](LinkId /*id*/, const LinkStatistics& link) { return std::optional{number(link.downs)}; });
  add_per_link(sink, view, "corosync_link_failures_total",
               [](LinkId /*id*/, const LinkStatistics& link) {
                 return std::optional{number(failures_of(link))};
               });
  add_per_link(
      sink, view, "corosync_link_ups_total",
      [](LinkId /*id*/, const LinkStatistics& link) { return std::optional{number(link.ups)}; });
  add_link_traffic(sink, view);
}

void add_redundant_rings(const FamilySink& sink, const View& view) {
  Family faulty{"corosync_rrp_ring_faulty"};
  for (const RedundantRing& ring : view.redundant_rings()) {
    faulty.add(ring.faulty ? 1 : 0, {{"ring", std::to_string(ring.number)}});
  }
  faulty.give_to(sink);
}

// One series for each entry of `counters`. Its key is the value of `label`.
template <class Key>
void add_map(const FamilySink& sink, FamilyName name, std::string_view label,
             const std::map<Key, std::uint64_t>& counters) {
  Family family{name};
  for (const auto& [key, count] : counters) {
    family.add(number(count), {{std::string{label}, name_of(key)}});
  }
  family.give_to(sink);
}

void add_settings(const FamilySink& sink, const Settings& settings) {
  add_known(sink, "corosync_config_token_timeout_seconds", settings.token_timeout);
  add_known(sink, "corosync_config_consensus_timeout_seconds", settings.consensus_timeout);
  add_known(sink, "corosync_config_version", settings.version);
  add_known(sink, "corosync_config_checksum", settings.checksum);
  add_known(sink, "corosync_config_last_reload_successful", settings.last_reload_succeeded);
  if (const auto& crypto = settings.crypto) {
    Family{"corosync_config_crypto_info"}
        .add(1, {{"model", crypto->model}, {"cipher", crypto->cipher}, {"hash", crypto->hash}})
        .give_to(sink);
  }
}

void add_totem(const FamilySink& sink, const Totem& totem) {
  add_map(sink, "corosync_totem_messages_transmitted_total", "message", totem.transmitted);
  add_map(sink, "corosync_totem_messages_received_total", "message", totem.received);
  add_known(sink, "corosync_totem_messages_dropped_total", totem.dropped_messages);
  add_known(sink, "corosync_totem_retransmits_total", totem.retransmits);
  add_map(sink, "corosync_totem_phase_entries_total", "phase", totem.entered);
  add_map(sink, "corosync_totem_token_losses_total", "phase", totem.token_losses);
  add_known(sink, "corosync_totem_consensus_timeouts_total", totem.consensus_timeouts);
  add_known(sink, "corosync_totem_token_interval_seconds", totem.token_interval);
  add_known(sink, "corosync_totem_token_hold_seconds", totem.token_hold);
  add_known(sink, "corosync_totem_backlog_messages", totem.backlog_messages);
  add_known(sink, "corosync_totem_network_fault", totem.network_fault);
  if (!totem.pauses.empty()) {
    const SchedulingPause& last = totem.pauses.front();
    add(sink, "corosync_scheduling_pause_last_timestamp_seconds", seconds(last.at));
    add(sink, "corosync_scheduling_pause_last_seconds", in_seconds(last.lasted));
  }
  add_settings(sink, totem.settings);
  add_known(sink, "corosync_ipc_connections", totem.ipc_connections);
  add_known(sink, "corosync_ipc_closed_total", totem.ipc_closed);
}

void add_clients(const FamilySink& sink, const Clients& clients) {
  if (clients.queued) {
    Family{"corosync_ipc_queued_messages"}
        .add(number(*clients.queued), {{"service", Clients::watched_service}})
        .give_to(sink);
  }
  Family connections{"corosync_ipc_clients"};
  for (const auto& [service, count] : clients.connections) {
    connections.add(number(count), {{"service", service}});
  }
  connections.give_to(sink);
  if (clients.unread_for) {
    Family{"corosync_ipc_unread_seconds"}
        .add(in_seconds(*clients.unread_for), {{"service", Clients::watched_service}})
        .give_to(sink);
  }
}

void add_resets(const FamilySink& sink, const Resets& resets) {
  Family counts{"corosync_host_resets_total"};
  for (const QuorumState state : quorum_states) {
    counts.add(number(count_of(resets, state)), {{"quorum", std::string{model::name_of(state)}}});
  }
  counts.give_to(sink);
  if (const auto& newest = resets.newest) {
    Family{"corosync_host_last_reset_timestamp_seconds"}
        .add(seconds(newest->last_entry.at),
             {{"quorum", std::string{model::name_of(newest->last_entry.quorum)}}})
        .give_to(sink);
    add(sink, "corosync_host_last_reset_detected_timestamp_seconds", seconds(newest->detected));
    if (newest->by_watchdog) {
      add(sink, "corosync_host_last_reset_by_watchdog", 1);
    }
    add(sink, "corosync_host_resets_in_a_row", number(in_a_row(resets)));
  }
}

void add_storage(const FamilySink& sink, const Storage& storage) {
  if (storage.history) {
    add_resets(sink, storage.history->resets);
  }
  add_known(sink, "corosync_exporter_storage_up", storage.up);
  add(sink, "corosync_exporter_storage_unsynced_seconds", in_seconds(storage.unsynced));
  add(sink, "corosync_exporter_storage_dropped_entries_total", number(storage.dropped));
}

}  // namespace

void present_families(const View& view, const FamilySink& sink) {
  add(sink, "corosync_up", view.is_up() ? 1 : 0);
  add_cluster(sink, view.state());
  add_known(sink, "corosync_quorate", view.quorate());
  if (view.has_provider()) {
    add(sink, "corosync_quorum_lost_since_start", view.state().present->has_lost_quorum ? 1 : 0);
  }
  add_membership(sink, view);
  add_votes(sink, view);
  add_outlook(sink, view);
  add_qdevice(sink, view);
  add_known(sink, "corosync_votequorum_waiting_for_all", view.waiting_for_all());
  add_reachability(sink, view);
  link_trouble_families(view, sink);
  add_link_statistics(sink, view);
  add_redundant_rings(sink, view);
  if (const Totem* const totem = view.totem()) {
    add_totem(sink, *totem);
  }
  if (const Clients* const clients = view.clients()) {
    add_clients(sink, *clients);
  }
}

void finding_families(const View& view, const checks::Policy& policy, const FamilySink& sink) {
  Family family{"corosync_config_finding"};
  if (const auto review = checks::review_of(view, policy)) {
    for (const checks::Finding& finding : review->findings) {
      family.add(1, {{"check", std::string{finding.check}},
                     {"severity", std::string{name_of(finding.severity)}}});
    }
  }
  family.give_to(sink);
}

void history_families(const ClusterState& state, const FamilySink& sink) {
  add_quorum_history(sink, state);
  add_membership_history(sink, state);
  if (state.scheduling) {
    add(sink, "corosync_scheduling_pauses_total", number(state.scheduling->pauses));
  }
  add_exporter_history(sink, state);
}

void momentary_families(const ClusterState& state, SteadyTime now, Duration lost, const Self& self,
                        const FamilySink& sink) {
  add(sink, "corosync_quorum_lost_seconds_total", in_seconds(lost));
  const View view{state, now};
  if (const auto quorate = view.quorate()) {
    const auto loss = *quorate ? std::nullopt : loss_so_far(state, now);
    add(sink, "corosync_quorum_loss_seconds", loss ? in_seconds(*loss) : 0);
  }
  alert_fact_families(view, now, self, sink);

  Family ages{"corosync_exporter_source_age_seconds"};
  for (const auto& [source, status] : state.sources) {
    if (const auto passed = age(status, now)) {
      ages.add(in_seconds(*passed), {{"source", std::string{name_of(source)}}});
    }
  }
  ages.give_to(sink);

  if (const auto silent = silence(state, now)) {
    add(sink, "corosync_exporter_silence_seconds", in_seconds(*silent));
  }
  add(sink, "corosync_exporter_time_seconds", seconds(self.clock));
  // After a pause of the exporter, the answer to that call may only be unread.
  if (!self.call_in_flight || !is_silence_unconfirmed(state, now)) {
    add(sink, "corosync_exporter_call_in_flight_seconds",
        self.call_in_flight ? in_seconds(*self.call_in_flight) : 0);
  }
  Family answers{"corosync_exporter_http_requests_total"};
  for (const auto& [code, count] : self.http_answers) {
    answers.add(number(count), {{"code", std::to_string(code)}});
  }
  answers.give_to(sink);
  if (self.storage) {
    add_storage(sink, *self.storage);
  }
  if (const auto& config = self.web_config) {
    add(sink, "corosync_exporter_web_config_last_reload_successful",
        config->last_reload_succeeded ? 1 : 0);
    add(sink, "corosync_exporter_web_config_reload_failures_total",
        number(config->reload_failures));
  }
}

void build_families(const Build& build, const FamilySink& sink) {
  Family{"corosync_exporter_build_info"}
      .add(1, {{"version", build.version}, {"revision", build.revision}})
      .give_to(sink);
}

}  // namespace corosync_exporter::exposition
