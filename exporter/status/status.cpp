// SPDX-License-Identifier: Apache-2.0
#include "status/status.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "model/device_vote.h"
#include "model/forced_quorum.h"
#include "model/risk.h"
#include "status/words.h"

namespace corosync_exporter::status {

using namespace model;

namespace {

using namespace std::chrono_literals;

constexpr auto recent = 1h;  // for this long, a scheduling pause causes a warning

// ---- The nodes ---------------------------------------------------------------------------------

std::vector<LinkView> links_of(const View& view, NodeId id) {
  std::map<LinkNumber, LinkView> links;
  if (const auto node = view.reachability().find(id); node != view.reachability().end()) {
    for (const auto& [number, link] : node->second.links) {
      links[number] = {
          .number = number,
          .enabled = link.enabled,
          .connected = link.connected,
          .mtu_bytes = link.most_mtu_bytes != 0 ? std::optional{link.mtu_bytes} : std::nullopt,
          .had_mtu_bytes = has_low_mtu(link) ? std::optional{link.most_mtu_bytes} : std::nullopt,
          .transport = link.transport,
          .local_address = link.local_address,
          .remote_address = link.remote_address};
    }
  }
  const auto& all = view.link_statistics();
  for (auto it = all.lower_bound({id, 0}); it != all.end() && it->first.first == id; ++it) {
    const auto& [link_id, statistics] = *it;
    LinkView& link = links[link_id.second];
    link.number = link_id.second;
    link.latency = view.latency_of(link_id);
    link.latency_max = statistics.latency_max;
    link.downs = statistics.downs;
    link.failures = failures_of(statistics);
    link.ups = statistics.ups;
  }
  std::vector<LinkView> views(links.size());
  std::ranges::transform(links, views.begin(), [](const auto& entry) { return entry.second; });
  return views;
}

std::string older_version(const View& view, NodeId id, const Node& node) {
  const auto newer = view.newer_version_than(id);
  return newer ? node.name.value_or(to_string(id)) + " last had config_version " +
                     std::to_string(node.version.value_or(0)) + ", and the members have " +
                     std::to_string(*newer) + ". With that file, its corosync exits when it joins"
               : "";
}

std::vector<NodeView> nodes_of(const View& view, const Timeline& timeline, SteadyTime now,
                               const Machine& machine) {
  const auto if_exact = [&](std::optional<SteadyTime> at) {
    return at >= timeline.membership_exact_from() ? at : std::nullopt;
  };
  auto concerns = concerns_about_each(view, now, machine);
  const auto partition = partition_of(view);
  std::vector<NodeView> views;
  for (const auto& [id, node] : view.state().nodes) {
    const Qdevice* const device = view.qdevice_of(id);
    const bool is_foretold = partition && partition->members.contains(id);
    views.push_back({.id = id,
                     .name = node.name.value_or(to_string(id)),
                     .local = id == view.state().local_node,
                     .configured = node.configured,
                     .member = view.member(id),
                     .missing = view.is_missing(id),
                     .unlisted = view.unlisted(id) == true,
                     .outdated = older_version(view, id, node),
                     .votes = view.votes_of(id),
                     .reachable = view.reachable(id),
                     .qdevice = device != nullptr ? std::optional{*device} : std::nullopt,
                     .device_info = view.device_info_of(id),
                     .joins = node.joins,
                     .leaves = node.leaves,
                     .joined_at = if_exact(node.last_joined),
                     .left_at = if_exact(node.last_left),
                     .links = links_of(view, id),
                     .last_link = view.last_link_to(id),
                     .without = is_foretold ? std::optional{foretell(*partition, {id}, Stop::clean)}
                                            : std::nullopt,
                     .concerns = is_foretold ? std::move(concerns[id]) : Concerns{},
                     .needed = is_foretold ? is_needed(*partition, id) : std::nullopt});
  }
  return views;
}

// ---- The votes ---------------------------------------------------------------------------------

Keeper keeper_of(const Votes& votes) {
  const bool has_master = std::ranges::any_of(votes.nodes, [](const auto& node) {
    const auto& device = node.second.qdevice;
    return device && device->casting_vote && device->master_wins;
  });
  if (has_master) {
    return Keeper::device;
  }
  return votes.auto_tie_breaker ? Keeper::tie_breaker : Keeper::nobody;
}

// A node raises its expected votes to those that are present, and adds the votes of the quorum
// device, but it reports this to the other nodes only at the next membership or registration
// (recalculate_quorum in votequorum.c). Until then, its expected votes may be too low here. With
// allow_downscale, they may be too high: a node also lowers them without a report.
bool expects_other_votes(const NodeVotes& node, const Votes& votes) {
  return node.expected && ((*node.expected > votes.expected && !votes.allow_downscale) ||
                           (votes.expected > votes.present &&
                            *node.expected + votes.qdevice.value_or(0) < votes.expected));
}

// ---- Warnings ----------------------------------------------------------------------------------

struct WarningRow {
  WarningKind kind;
  std::string_view name;
  std::string_view alert;
};
constexpr std::array<WarningRow, 20> warning_table{{
    {WarningKind::membership_unsettled, "membership_unsettled", "CorosyncSyncStuck"},
    {WarningKind::waiting_for_all, "waiting_for_all", "CorosyncWaitingForAll"},
    {WarningKind::sync_in_progress, "sync_in_progress", "CorosyncSyncStuck"},
    {WarningKind::no_vote_to_spare, "no_vote_to_spare", "CorosyncQuorumAtRisk"},
    {WarningKind::node_missing, "node_missing", "CorosyncMemberMissing"},
    {WarningKind::last_link, "last_link", "CorosyncLastLink"},
    {WarningKind::link_down, "link_down", "CorosyncLinkDown"},
    {WarningKind::ring_faulty, "ring_faulty", "CorosyncRingFaulty"},
    {WarningKind::link_mtu_low, "link_mtu_low", "CorosyncLinkMtuLow"},
    {WarningKind::qdevice_not_voting, "qdevice_not_voting", "CorosyncQdeviceNotVoting"},
    {WarningKind::expected_votes_differ, "expected_votes_differ", "CorosyncExpectedVotesDiffer"},
    {WarningKind::expected_votes_lowered, "expected_votes_lowered", "CorosyncExpectedVotesDiffer"},
    {WarningKind::unknown_member, "unknown_member", "CorosyncConfigsDiffer"},
    {WarningKind::reload_failed, "reload_failed", "CorosyncReloadFailed"},
    {WarningKind::network_fault, "network_fault", "CorosyncNetworkFault"},
    {WarningKind::scheduling_pause, "scheduling_pause", "CorosyncSchedulingPauses"},
    {WarningKind::retransmits, "retransmits", "CorosyncRetransmits"},
    {WarningKind::client_stuck, "client_stuck", "CorosyncClientStuck"},
    {WarningKind::storage_fails, "storage_fails", "CorosyncStorageFails"},
    {WarningKind::source_failing, "source_failing", "CorosyncReadingFails"},
}};

static_assert(warning_table.size() == static_cast<std::size_t>(WarningKind::source_failing) + 1);

WarningRow row_of(WarningKind kind) {
  const auto* const row = std::ranges::find(warning_table, kind, &WarningRow::kind);
  return row != warning_table.end() ? *row : WarningRow{};
}

class Warnings {
 public:
  explicit Warnings(const Status& status) : status_(status) {}

  void add(Warning warning) { all_.push_back(std::move(warning)); }

  void add_votes() {
    if (status_.is_overdue) {
      add({.kind = WarningKind::membership_unsettled,
           .message = "Corosync does not complete a change of the membership, so quorum, members "
                      "and votes are out of date"});
    }
    if (status_.waiting_for_all == true) {
      add({.kind = WarningKind::waiting_for_all,
           .message = "There are enough votes, but no quorum until all votes are present at the "
                      "same time, or this node joins others that have quorum (wait_for_all)"});
    }
    if (status_.syncing == true) {
      add({.kind = WarningKind::sync_in_progress,
           .message = "A new membership has formed; corosync has not decided about quorum yet"});
    }
    if (!status_.votes) {
      return;
    }
    const Votes& votes = status_.votes->votes;
    if (const auto configured = status_.votes->lowered_from) {
      add({.kind = WarningKind::expected_votes_lowered,
           .message = "This node expects " + counted(votes.expected, "vote") + ", but " +
                      std::to_string(*configured) +
                      " are configured, as after corosync-quorumtool -e or pvecm expected: two "
                      "parts of the cluster can have quorum at the same time"});
    }
    // Not highest_expected: with last_man_standing it keeps its value although all is well.
    for (const auto& [id, node] : votes.nodes) {
      if (expects_other_votes(node, votes)) {
        add({.kind = WarningKind::expected_votes_differ,
             .message = label_of(status_, id) + " expects " + counted(*node.expected, "vote") +
                        ", this node " + std::to_string(votes.expected),
             .node = id});
      }
    }
  }

  void add_risk(const Risk& risk) {
    const auto warn = [this](std::string message, std::optional<NodeId> node = {}) {
      add({.kind = WarningKind::no_vote_to_spare, .message = std::move(message), .node = node});
    };
    if (risk.kind == Risk::Kind::vote) {
      warn("If one more vote is lost, quorum may be lost");
    } else if (risk.kind == Risk::Kind::device) {
      warn("If the quorum device fails, quorum is lost");
    } else if (risk.needed.size() == status_.members) {
      warn(status_.nodes.size() == status_.members ? "If one node fails, quorum is lost"
                                                   : "If one more node fails, quorum is lost");
    } else {
      for (const NodeId id : risk.needed) {
        warn("If " + label_of(status_, id) + " fails, quorum is lost", id);
      }
    }
  }

  void add_nodes() {
    for (const NodeView& node : status_.nodes) {
      if (node.missing) {
        add({.kind = WarningKind::node_missing,
             .message = unique_name(status_, node) + " is not a member" +
                        (node.outdated.empty() ? "" : ". " + node.outdated),
             .node = node.id});
      }
      if (node.unlisted) {
        add({.kind = WarningKind::unknown_member,
             .message =
                 node.name + " (id " + to_string(node.id) +
                 ") is a member, but is not in this node's corosync.conf: stop no other node",
             .node = node.id});
      }
      if (node.member == true) {
        add_member(node);
      }
    }
  }

  void add_redundant_rings() {
    for (const RedundantRing& ring : status_.redundant_rings) {
      if (ring.faulty) {
        add({.kind = WarningKind::ring_faulty,
             .message = "Ring " + std::to_string(ring.number) +
                        " is faulty, so the cluster has no redundant network; the cause may be at "
                        "any node"});
      }
    }
  }

  void add_totem(const Totem& totem, bool has_many_retransmits) {
    if (totem.network_fault == true) {
      add({.kind = WarningKind::network_fault,
           .message = "Corosync cannot form a membership: check the network and the firewall"});
    }
    if (totem.settings.last_reload_succeeded == false) {
      add({.kind = WarningKind::reload_failed,
           .message = "Corosync could not apply the new corosync.conf, and may not start with it; "
                      "its log says why"});
    }
    if (has_many_retransmits) {
      add({.kind = WarningKind::retransmits,
           .message = "Messages of this node get lost, and it sends them again and again"});
    }
    if (totem.pauses.empty()) {
      return;
    }
    if (const SchedulingPause& pause = totem.pauses.front();
        std::chrono::abs(status_.now.system - pause.at) < recent) {
      add({.kind = WarningKind::scheduling_pause,
           .message = "Corosync did not run for " + duration_text(pause.lasted),
           .at = pause.at});
    }
  }

  void add_clients(const Clients& clients) {
    const auto named = [](std::uint32_t socket) {
      return in_words(Client{.service = Clients::watched_service, .socket = socket});
    };
    for (const auto& [socket, unread_for] : clients.stuck) {
      add({.kind = WarningKind::client_stuck,
           .message = "For " + age_text(unread_for) + ", " + named(socket) +
                      " has read none of its messages"});
    }
    for (const auto& [socket, messages] : clients.behind) {
      add({.kind = WarningKind::client_stuck,
           .message = "Corosync may run out of memory, because " + named(socket) +
                      " is behind by at least " + counted(messages, "message")});
    }
  }

  void add_sources() {
    for (const SourceView& source : status_.sources) {
      if (source.failure) {
        add({.kind = WarningKind::source_failing,
             .message = "Reading from " + std::string{name_of(source.source)} +
                        " fails: " + describe(*source.failure),
             .source = source.source});
      }
    }
  }

  std::vector<Warning> take() {
    std::ranges::stable_sort(all_, {}, &Warning::kind);
    return std::move(all_);
  }

 private:
  // Only for members, because the links to a missing node are always down.
  void add_member(const NodeView& node) {
    for (const LinkView& link : node.links) {
      if (link.enabled == true && link.connected == false) {
        add({.kind = WarningKind::link_down,
             .message = "Link " + std::to_string(link.number) + " to " + node.name + " is down",
             .node = node.id,
             .link = link.number});
      } else if (link.number == node.last_link) {
        add({.kind = WarningKind::last_link,
             .message = "Link " + std::to_string(link.number) + " is the only working link to " +
                        node.name,
             .node = node.id,
             .link = link.number});
      }
      if (link.connected == true && link.had_mtu_bytes) {
        add({.kind = WarningKind::link_mtu_low,
             .message = "The MTU of link " + std::to_string(link.number) + " to " + node.name +
                        " is " + std::to_string(*link.mtu_bytes) + " bytes, and was " +
                        std::to_string(*link.had_mtu_bytes),
             .node = node.id,
             .link = link.number});
      }
    }
    if (status_.device && node.qdevice && !node.qdevice->casting_vote) {
      add({.kind = WarningKind::qdevice_not_voting,
           .message = node.qdevice->registered ? "The quorum device is registered on " + node.name +
                                                     ", but casts no vote"
                                               : "The quorum device is missing on " + node.name +
                                                     ": corosync-qdevice has not registered there",
           .node = node.id});
    }
  }

  const Status& status_;
  std::vector<Warning> all_;
};

std::vector<Warning> warnings_of(const Status& status, const View& view) {
  Warnings warnings{status};
  warnings.add_sources();
  warnings.add_votes();
  if (const auto risk = risk_of(view); risk && risk->kind != Risk::Kind::none) {
    warnings.add_risk(*risk);
  }
  warnings.add_nodes();
  warnings.add_redundant_rings();
  if (const Clients* const clients = view.clients()) {
    warnings.add_clients(*clients);
  }
  if (const Totem* const totem = view.totem()) {
    warnings.add_totem(*totem, view.has_many_retransmits());
  }
  return warnings.take();
}

// ---- The whole ---------------------------------------------------------------------------------

std::vector<SourceView> sources_of(const ClusterState& state, SteadyTime now) {
  std::vector<SourceView> views;
  views.reserve(state.sources.size());
  for (const auto& [source, status] : state.sources) {
    views.push_back({.source = source,
                     .current = is_current(state, source, now),
                     .age = age(status, now),
                     .interrupted = status.interrupted,
                     .failure = status.failure});
  }
  return views;
}

Since unknown_since(const ClusterState& state, const Timeline& timeline) {
  if (const auto noted = timeline.unknown_since()) {
    // When the exporter starts, it cannot know how long corosync has been in this state.
    return {.at = *noted,
            .exact = *noted != timeline.begun() && seen_until(state, *noted) == *noted};
  }
  // No event reports silence. The timeline notes it shortly after it began.
  return {.at = state.present->last_word, .exact = true};
}

// A corosync under load may miss a reading, too. But it answers the question that follows on a new
// connection.
bool may_hang(const ClusterState& state, SteadyTime now, std::optional<SteadyTime> waiting_since) {
  constexpr auto patience = 100ms;
  return state.present && waiting_since && now - *waiting_since >= patience &&
         state.present->last_word < *waiting_since &&
         std::ranges::any_of(state.sources,
                             [](const auto& source) { return source.second.interrupted; });
}

// Only the first loss of a run may have begun before it.
void continue_earlier_loss(Status& status) {
  const auto continues = [&](SteadyTime began, std::optional<Duration> lasted) {
    return Timeline::continue_loss(status.earlier, on_record_clock(on_clock(status.now, began)),
                                   lasted);
  };
  for (const auto& entry : status.timeline->entries()) {
    if (const Told* const regained = find_told(*entry, ChangeKind::quorum_regained)) {
      if (const auto lasted = regained->change.lasted; lasted && !regained->change.is_at_least) {
        continues(regained->at - *lasted, lasted);
      }
      return;
    }
  }
  const auto& loss = status.loss_so_far;
  status.is_loss_earlier =
      loss && !loss->is_at_least && continues(status.now.steady - loss->lasted, {});
}

void judge(Status& status, const View& view, const Timeline& timeline,
           std::optional<SteadyTime> waiting_since) {
  if (!status.up) {
    Outage outage = outage_of(view.state(), status.now.steady, waiting_since);
    status.reason = std::move(outage.reason);
    status.failure = std::move(outage.failure);
    status.since = unknown_since(view.state(), timeline);
    return;
  }
  if (view.has_provider()) {
    status.loss_so_far = length_of_loss(view.state(), status.now.steady);
  }
  const auto& loss = status.loss_so_far;
  status.since = loss ? Since{.at = status.now.steady - loss->lasted, .exact = !loss->is_at_least}
                      : timeline.verdict_since();
  if (const Present& present = *view.state().present; !status.is_settled) {
    status.confirmed_at = status.may_hang ? present.last_word : present.settlement.last_proof();
  }
  if (const auto quorate = view.quorate()) {
    status.verdict = *quorate ? Standing::quorate : Standing::not_quorate;
  } else {
    status.reason = "corosync has no quorum provider, so nothing decides about quorum";
  }
}

}  // namespace

Status status_of(const Snapshot& snapshot, Moment now, std::optional<SteadyTime> waiting_since,
                 const checks::Policy& policy, const Machine& machine) {
  const ClusterState& state = snapshot.state;
  const Timeline& timeline = *snapshot.timeline;
  const View view{state, now.steady};
  // Uses the clock that the state was published with. If the system clock was set since then, only
  // the present moment relates both clocks correctly.
  const Moment clock = step_between(state.clock, now) ? now : state.clock;
  Status status{.now = {.steady = now.steady, .system = on_clock(clock, now.steady)},
                .generation = snapshot.generation,
                .timeline = snapshot.timeline,
                .up = view.is_up(),
                .silent = is_silent(state, now.steady) ||
                          hangs_while_connecting(state, now.steady, waiting_since),
                .last_verdict = state.quorum.last_verdict,
                .info = state.info,
                .local_node = state.local_node,
                .redundant_rings = view.redundant_rings(),
                .syncing = view.syncing(),
                .is_settled = view.is_settled() && !may_hang(state, now.steady, waiting_since),
                .may_hang = may_hang(state, now.steady, waiting_since),
                .unsettled_for = view.unsettled_for(now.steady),
                .is_overdue = view.is_overdue(now.steady),
                .waiting_for_all = view.waiting_for_all(),
                .listed = view.listed(),
                .nodes = nodes_of(view, timeline, now.steady, machine),
                .sources = sources_of(state, now.steady),
                .quorum_losses = state.quorum.losses,
                .without_quorum = time_without_quorum(state, now.steady)};
  judge(status, view, timeline, waiting_since);
  if (const DeviceConfiguration* const device = view.configured_device()) {
    status.device = *device;
  }
  if (const Votes* const votes = view.votes()) {
    status.votes = view_of(*votes, view.device_cast());
    status.votes->lowered_from = expected_votes_lowered_from(view);
    status.votes->is_device_vote_unproven = is_vote_unproven(view);
    status.votes->is_outdated = view.are_votes_outdated();
  }
  if (const Membership* const membership = view.membership()) {
    status.ring = membership->ring;
    status.members = membership->members.size();
  }
  if (const Totem* const totem = view.totem()) {
    status.crypto = totem->settings.crypto;
  }
  status.configuration = review_of(view, policy);
  status.warnings = warnings_of(status, view);
  return status;
}

void add_storage(Status& status, Storage storage) {
  if (storage.up == false || storage.stalls()) {
    status.warnings.push_back(
        {.kind = WarningKind::storage_fails,
         .message = "The newest events would not survive a reset: " +
                    (storage.up == false ? storage.problem : "the disk does not answer")});
    std::ranges::stable_sort(status.warnings, {}, &Warning::kind);
  }
  if (storage.history && !status.timeline->has_dropped()) {  // or the list would have a hole
    status.earlier = storage.history->earlier;
    continue_earlier_loss(status);
  }
  status.storage = std::move(storage);
}

const History* history_of(const Status& status) {
  return status.storage ? status.storage->history.get() : nullptr;
}

VotesView view_of(const Votes& votes, std::optional<std::uint32_t> device_cast) {
  return {.votes = votes,
          .margin = margin_of(votes),
          .keeper = keeper_of(votes),
          .device_cast = device_cast};
}

bool needs_each_member(const Status& status) {
  const auto needed = std::ranges::count(status.nodes, true, &NodeView::needed);
  return needed > 0 && static_cast<std::size_t>(needed) == status.members;
}

std::string unique_name(const Status& status, const NodeView& node) {
  const bool is_shared = std::ranges::count(status.nodes, node.name, &NodeView::name) > 1;
  return is_shared ? "the entry with id " + to_string(node.id) + " (also named " + node.name + ")"
                   : node.name;
}

std::string label_of(const Status& status, NodeId id) {
  const auto node = std::ranges::find(status.nodes, id, &NodeView::id);
  return node != status.nodes.end() ? node->name : to_string(id);
}

std::string local_label(const Status& status) {
  return status.local_node ? label_of(status, *status.local_node) : "this node";
}

std::string_view name_of(Standing standing) {
  switch (standing) {
    case Standing::quorate:
      return "quorate";
    case Standing::not_quorate:
      return "not_quorate";
    case Standing::unknown:
      return "unknown";
  }
  return "";
}

std::string_view name_of(WarningKind kind) { return row_of(kind).name; }

std::string_view alert_of(WarningKind kind) { return row_of(kind).alert; }

}  // namespace corosync_exporter::status
