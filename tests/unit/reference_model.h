// SPDX-License-Identifier: Apache-2.0
// A second implementation of the core: computes what the exporter must know after a sequence of
// events, from the descriptions in docs/metrics.md.
//
// It is intentionally slow and simple. It keeps all events, and
// computes each answer from all of them, from the start. So it has no
// state that an event could update incorrectly. Do not make it
// faster, and do not let it share code with the model that it checks.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "model/cluster_state.h"
#include "model/events.h"

namespace corosync_exporter::model {

class ReferenceModel {
 public:
  explicit ReferenceModel(std::chrono::milliseconds stale_after) : stale_after_{stale_after} {}

  void happened(const Event& event, Moment at) {
    bool heard = false;
    bool decided = false;
    for (const Entry& entry : all_) {
      if (const auto* connected = std::get_if<Connected>(&entry.event)) {
        heard = true;
        decided = connected->has_provider;
      } else if (std::holds_alternative<Disconnected>(entry.event)) {
        heard = false;
      }
    }
    all_.push_back({.event = event, .at = at, .heard = heard, .decided = heard && decided});
  }

  [[nodiscard]] ClusterState state() const {
    return {.stale_after = stale_after_,
            .present = present(),
            .connects = count<Connected>(),
            .connect_errors = connect_errors(),
            .cancelled_calls = cancelled_calls(),
            .disconnected_by = disconnected_by(),
            .told_failure = told_failure(),
            .notifications = {.quorum_nodelist = count<NodeListNotified>(),
                              .quorum_quorum = count<QuorumNotified>(),
                              .votequorum_nodelist = count<VotequorumNodeListNotified>(),
                              .votequorum_quorum = count<VotequorumQuorumNotified>(),
                              .votequorum_expected_votes = count<ExpectedVotesNotified>()},
            .sources = sources(),
            .info = info(),
            .local_node = local_node(),
            .quorum = quorum(),
            .membership = membership(),
            .scheduling = scheduling(),
            .nodes = nodes()};
  }

  // 1 if connected, subscribed, and the last answer is recent.
  [[nodiscard]] bool is_up(SteadyTime now) const {
    const auto connection = present();
    return connection && connection->membership &&
           (connection->verdict || !connection->has_provider) &&
           now - connection->last_word <= stale_after_;
  }

  // The time without quorum. It grows while a loss lasts, except while corosync is silent.
  [[nodiscard]] Duration time_without_quorum(SteadyTime now) const {
    Duration sum{};
    for (const auto& [begin, end] : losses()) {
      sum +=
          std::max<Duration>(end.value_or(std::min(now, last_word() + stale_after_)) - begin, {});
    }
    return sum;
  }

  // What the events of this connection say about totem's rings.
  struct Rings {
    std::uint64_t newest = 0;  // its sequence, whether corosync has announced it or not
    bool is_syncing = false;   // there is a verdict, but of an older ring
    // Each proof of a settled membership needs this: the verdict of the newest ring, and a sign
    // that a token went round.
    bool may_be_settled = false;
  };
  [[nodiscard]] Rings rings() const {
    Rings rings;
    std::optional<std::uint64_t> decided;
    std::optional<std::uint64_t> tokens;
    bool has_token = false;
    for (const Entry& entry : of_this_connection()) {
      if (const auto* list = as<NodeListNotified>(entry)) {
        rings.newest = std::max(rings.newest, list->ring.sequence);
      }
      if (const auto* read = as<NewestRingRead>(entry)) {
        rings.newest = std::max(rings.newest, read->ring.sequence);
      }
      if (const auto* verdict = as<QuorumNotified>(entry); verdict && entry.decided) {
        has_token |= decided && *decided < verdict->ring.sequence;
        decided = verdict->ring.sequence;
      }
      if (const auto* read = as<RingActivityRead>(entry)) {
        has_token |= tokens && *tokens < read->activity.tokens;
        tokens = read->activity.tokens;
      }
    }
    rings.is_syncing = decided && *decided < rings.newest;
    rings.may_be_settled = decided && !rings.is_syncing && has_token;
    return rings;
  }

 private:
  struct Entry {
    Event event;
    Moment at;
    bool heard = false;    // there was a connection
    bool decided = false;  // and it had a quorum provider
  };

  template <class Wanted>
  static const Wanted* as(const Entry& entry) {
    return std::get_if<Wanted>(&entry.event);
  }

  template <class Wanted>
  [[nodiscard]] std::uint64_t count() const {
    return static_cast<std::uint64_t>(
        std::ranges::count_if(all_, [](const Entry& entry) { return as<Wanted>(entry); }));
  }

  template <class Wanted>
  using Told = std::vector<std::pair<const Wanted*, Moment>>;

  // The events of one kind that arrived on a connection.
  template <class Wanted>
  [[nodiscard]] Told<Wanted> heard() const {
    Told<Wanted> found;
    for (const Entry& entry : all_) {
      if (entry.heard && as<Wanted>(entry)) {
        found.push_back({as<Wanted>(entry), entry.at});
      }
    }
    return found;
  }

  // Without a provider, there is no verdict.
  [[nodiscard]] Told<QuorumNotified> verdicts() const {
    Told<QuorumNotified> found;
    for (const Entry& entry : all_) {
      if (entry.decided && as<QuorumNotified>(entry)) {
        found.push_back({as<QuorumNotified>(entry), entry.at});
      }
    }
    return found;
  }

  [[nodiscard]] std::map<std::string, std::uint64_t> cancelled_calls() const {
    std::map<std::string, std::uint64_t> calls;
    for (const Entry& entry : all_) {
      if (const auto* cancelled = as<CallCancelled>(entry)) {
        ++calls[cancelled->call];
      }
    }
    return calls;
  }

  [[nodiscard]] std::map<std::pair<std::string, std::string>, std::uint64_t> connect_errors()
      const {
    std::map<std::pair<std::string, std::string>, std::uint64_t> errors;
    for (const Entry& entry : all_) {
      if (const auto* failed = as<ConnectFailed>(entry)) {
        errors[{failed->failure.call, failed->failure.error}] += 1;
      }
    }
    return errors;
  }

  // The last failure, unless corosync has reported its state since.
  [[nodiscard]] std::optional<Failure> told_failure() const {
    std::optional<Failure> reason;
    bool has_members = false;
    bool has_verdict = false;
    for (const Entry& entry : all_) {
      const bool was_synced = has_members && has_verdict;
      if (const auto* failed = as<ConnectFailed>(entry)) {
        reason = failed->failure;
      } else if (const auto* disconnected = as<Disconnected>(entry)) {
        reason = disconnected->failure;
        has_members = false;
      } else if (const auto* connected = as<Connected>(entry)) {
        has_members = false;
        has_verdict = !connected->has_provider;
      }
      has_members |= entry.heard && as<NodeListNotified>(entry);
      has_verdict |= entry.decided && as<QuorumNotified>(entry);
      if (has_members && has_verdict && !was_synced) {
        reason.reset();
      }
    }
    return reason;
  }

  [[nodiscard]] std::optional<Failure> disconnected_by() const {
    std::optional<Failure> reason;
    for (const Entry& entry : all_) {
      if (const auto* failed = as<ConnectFailed>(entry)) {
        reason = failed->failure;
      } else if (const auto* disconnected = as<Disconnected>(entry)) {
        reason = disconnected->failure;
      }
      const auto* cancelled = as<CallCancelled>(entry);
      if (as<Connected>(entry) || (cancelled && cancelled->connects)) {
        reason.reset();
      }
    }
    return reason;
  }

  // The events since the present connection was made; empty without a connection.
  [[nodiscard]] std::span<const Entry> of_this_connection() const {
    std::optional<std::size_t> begin;
    for (std::size_t i = 0; i < all_.size(); ++i) {
      if (as<Connected>(all_[i])) {
        begin = i;
      }
      if (as<Disconnected>(all_[i])) {
        begin.reset();
      }
    }
    return begin ? std::span{all_}.subspan(*begin) : std::span<const Entry>{};
  }

  [[nodiscard]] std::optional<Present> present() const {
    const auto entries = of_this_connection();
    if (entries.empty()) {
      return std::nullopt;
    }
    Present present;
    for (const Entry& entry : entries) {
      follow_word(present.last_word, entry);
      if (const auto* connected = as<Connected>(entry)) {
        present.has_provider = connected->has_provider;
      }
      if (const auto* list = as<NodeListNotified>(entry)) {
        present.membership = Membership{.ring = list->ring, .members = list->members};
        for (const NodeId node : list->left) {
          present.device_infos.erase(node);
        }
      }
      if (const auto* verdict = as<QuorumNotified>(entry); verdict && present.has_provider) {
        present.verdict = Verdict{.quorate = verdict->quorate, .ring = verdict->ring};
      }
      if (const auto* voters = as<VotequorumQuorumNotified>(entry)) {
        present.voters = voters->voters;
      }
      if (const auto* device = as<DeviceInfoNotified>(entry)) {
        present.device_infos[device->node] = device->info;
        std::erase_if(present.device_infos, [](const auto& info) { return info.second.empty(); });
      }
      if (const auto* votes = as<VotesRead>(entry)) {
        present.votes = votes->votes;
      }
      if (const auto* configuration = as<ConfigurationRead>(entry)) {
        present.wait_for_all_status = configuration->wait_for_all_status;
        present.rules = configuration->rules;
        present.device = configuration->device;
        present.running = configuration->running;
        present.redundant_rings = configuration->redundant_rings;
      }
      if (const auto* start = as<NextStartRead>(entry)) {
        present.next_start = start->next;
      }
      if (const auto* reachability = as<ReachabilityRead>(entry)) {
        present.reachability =
            with_most_mtus(reachability->nodes, present.reachability.map(), entry.at.steady);
      }
      if (const auto* statistics = as<LinkStatisticsRead>(entry)) {
        present.link_statistics = statistics->links;
      }
      if (const auto* totem = as<TotemRead>(entry)) {
        present.totem = totem->totem;
      }
      if (const auto* seen = as<ClientsSeen>(entry)) {
        present.clients = seen->clients;
      }
    }
    return present;
  }

  // The highest MTU of each link since it first appeared, if all readings since then have it, and
  // the time since when it has been below nine tenths of that. After a day without another such
  // fall, the low MTU counts as the highest.
  static std::map<NodeId, Reachability> with_most_mtus(std::map<NodeId, Reachability> nodes,
                                                       const std::map<NodeId, Reachability>& before,
                                                       SteadyTime now) {
    for (auto& [id, node] : nodes) {
      for (auto& [number, link] : node.links) {
        const bool found = link.mtu_bytes > 522;
        link.most_mtu_bytes = found ? link.mtu_bytes : 0;
        if (!before.contains(id) || !before.at(id).links.contains(number)) {
          continue;
        }
        const LinkStatus& old = before.at(id).links.at(number);
        link.most_mtu_bytes = std::max(link.most_mtu_bytes, old.most_mtu_bytes);
        if (found && 10 * link.mtu_bytes >= 9 * link.most_mtu_bytes) {
          continue;
        }
        const bool fell = old.mtu_bytes > 522 && 10 * link.mtu_bytes < 9 * old.mtu_bytes;
        link.low_mtu_since = found && (fell || !old.low_mtu_since) ? now : old.low_mtu_since;
        if (found && now >= *link.low_mtu_since + std::chrono::hours{24}) {
          link = {.enabled = link.enabled,
                  .connected = link.connected,
                  .mtu_bytes = link.mtu_bytes,
                  .most_mtu_bytes = link.mtu_bytes,
                  .transport = link.transport,
                  .local_address = link.local_address,
                  .remote_address = link.remote_address};
        }
      }
    }
    return nodes;
  }

  template <class Kind, class... Kinds>
  static constexpr bool is_among = (std::is_same_v<Kind, Kinds> || ...);

  // Names each kind of event, so that none can be forgotten in this model.
  template <class Kind>
  static bool shows_life(const Kind& /*event*/) {
    constexpr bool is_from_corosync =
        is_among<Kind, Connected, NodeListNotified, QuorumNotified, VotequorumNodeListNotified,
                 VotequorumQuorumNotified, ExpectedVotesNotified, DeviceInfoNotified, VotesRead,
                 NewestRingRead, ConfigurationRead, LocalNodeRead, ReachabilityRead,
                 LinkStatisticsRead, TotemRead, RingActivityRead, SourceRead, Answered>;
    constexpr bool is_a_failure = is_among<Kind, ConnectFailed, Disconnected, ReadingFailed,
                                           ReadingInterrupted, CallCancelled>;
    constexpr bool is_from_elsewhere = is_among<Kind, NextStartRead, ClientsSeen>;
    static_assert(is_from_corosync || is_a_failure || is_from_elsewhere,
                  "add this kind of event here, and its effect to this model");
    return is_from_corosync;
  }

  // The time at which the event shows that corosync is alive. Interrupted and failed readings do
  // not show it.
  static std::optional<SteadyTime> word(const Entry& entry) {
    if (!(entry.heard || as<Connected>(entry)) ||
        !std::visit([](const auto& event) { return shows_life(event); }, entry.event)) {
      return std::nullopt;
    }
    const auto* answered = as<Answered>(entry);
    return answered ? answered->at : entry.at.steady;
  }

  // Updates the last sign of life of this connection. Times may go back, so the newest counts.
  static void follow_word(SteadyTime& last, const Entry& entry) {
    if (const auto at = word(entry)) {
      last = as<Connected>(entry) ? *at : std::max(last, *at);
    }
  }

  // For the present connection, or the last one.
  [[nodiscard]] SteadyTime last_word() const {
    SteadyTime last{};
    for (const Entry& entry : all_) {
      follow_word(last, entry);
    }
    return last;
  }

  // Each loss lasts from a verdict without quorum to the next one with quorum, or to the end of the
  // connection. If corosync was silent before that end, it counts only until the state was stale.
  [[nodiscard]] std::vector<std::pair<SteadyTime, std::optional<SteadyTime>>> losses() const {
    std::vector<std::pair<SteadyTime, std::optional<SteadyTime>>> losses;
    SteadyTime last_word{};
    for (const Entry& entry : all_) {
      const auto* verdict = entry.decided ? as<QuorumNotified>(entry) : nullptr;
      const bool under_way = !losses.empty() && !losses.back().second;
      if (under_way && as<Disconnected>(entry)) {
        losses.back().second = std::min(entry.at.steady, last_word + stale_after_);
      }
      if (under_way && verdict && verdict->quorate) {
        losses.back().second = entry.at.steady;
      }
      if (!under_way && verdict && !verdict->quorate) {
        losses.push_back({entry.at.steady, std::nullopt});
      }
      follow_word(last_word, entry);
    }
    return losses;
  }

  // When the last loss began, even if the connection was lost since.
  [[nodiscard]] SteadyTime last_flip_to_not_quorate() const {
    SteadyTime last{};
    const auto told = verdicts();
    for (std::size_t i = 1; i < told.size(); ++i) {
      if (told[i - 1].first->quorate && !told[i].first->quorate) {
        last = told[i].second.steady;
      }
    }
    return last;
  }

  [[nodiscard]] QuorumHistory quorum() const {
    QuorumHistory history;
    const auto told = verdicts();
    for (std::size_t i = 1; i < told.size(); ++i) {
      if (told[i].first->quorate != told[i - 1].first->quorate) {
        history.changes += 1;
        history.last_change = told[i].second.steady;
        if (!told[i].first->quorate) {
          history.losses += 1;
        }
      }
    }
    if (!told.empty()) {
      history.last_verdict = told.back().first->quorate;
    }
    for (const auto& [begin, end] : losses()) {
      if (!end) {
        history.lost_since = begin;
        continue;
      }
      const Duration lasted = std::max<Duration>(*end - begin, {});
      history.lost += lasted;
      if (begin >= last_flip_to_not_quorate()) {
        history.last_loss += lasted;
      }
    }
    return history;
  }

  [[nodiscard]] MembershipHistory membership() const {
    MembershipHistory history;
    const auto told = heard<NodeListNotified>();
    for (std::size_t i = 1; i < told.size(); ++i) {
      if (told[i].first->ring != told[i - 1].first->ring) {
        history.changes += 1;
        history.last_change = told[i].second.steady;
      }
    }
    if (!told.empty()) {
      history.last_ring = told.back().first->ring;
    }
    return history;
  }

  // Counts each pause that a reading has for the first time, except those in the very first
  // reading. No two pauses have the same time.
  [[nodiscard]] std::optional<PauseHistory> scheduling() const {
    std::optional<PauseHistory> history;
    std::set<SystemTime> counted;
    for (const auto& [reading, at] : heard<TotemRead>()) {
      const bool is_first = !history;
      history = history.value_or(PauseHistory{});
      for (const SchedulingPause& pause : reading->totem.pauses) {
        history->pauses += counted.insert(pause.at).second && !is_first ? 1 : 0;
      }
      if (!reading->totem.pauses.empty()) {
        history->newest = reading->totem.pauses.front().at;
      }
    }
    return history;
  }

  [[nodiscard]] std::optional<ClusterInfo> info() const {
    const auto read = heard<ConfigurationRead>();
    return read.empty() ? std::nullopt : std::optional{read.back().first->info};
  }

  [[nodiscard]] std::optional<NodeId> local_node() const {
    const auto read = heard<LocalNodeRead>();
    return read.empty() ? std::nullopt : std::optional{read.back().first->id};
  }

  static bool contains(const std::vector<NodeId>& list, NodeId id) {
    return std::ranges::find(list, id) != list.end();
  }

  static bool names(const NodeListNotified& list, NodeId id) {
    return contains(list.members, id) || contains(list.joined, id) || contains(list.left, id);
  }

  static bool has_node_list(const ConfigurationRead& reading) {
    return std::ranges::any_of(reading.nodes,
                               [](const auto& entry) { return entry.second.configured; });
  }

  // The state of a node since it first appeared, or since it was last forgotten.
  [[nodiscard]] std::optional<Node> node(NodeId id) const {
    std::optional<Node> node;
    bool ever_configured = false;
    bool may_be_member = true;  // as far as is known on this connection
    std::uint64_t connection = 0;
    for (const Entry& entry : all_) {
      if (as<Connected>(entry)) {
        may_be_member = true;
        ++connection;
      }
      if (const auto* list = as<NodeListNotified>(entry); list && entry.heard) {
        may_be_member = contains(list->members, id);
        if (names(*list, id)) {
          node = node.value_or(Node{});
        }
        if (contains(list->joined, id)) {
          node->joins += 1;
          node->last_joined = entry.at.steady;
          node->joined_in_ring = list->ring.sequence;
        }
        if (contains(list->left, id)) {
          node->leaves += 1;
          node->last_left = entry.at.steady;
          node->left_in_connection = connection;
        }
      }
      const auto* reading = as<ConfigurationRead>(entry);
      if (!reading || !entry.heard) {
        continue;
      }
      const auto found = reading->nodes.find(id);
      const bool configured = found != reading->nodes.end() && found->second.configured;
      if (!configured && !may_be_member && has_node_list(*reading)) {
        node.reset();  // neither configured nor a member, so it is forgotten
        ever_configured = false;
        continue;
      }
      if (found == reading->nodes.end()) {
        if (node) {
          node->configured = false;
        }
        continue;
      }
      node = node.value_or(Node{});
      node->configured = configured;
      node->configured_votes = found->second.votes;
      node->addresses = found->second.addresses;
      node->version = found->second.version;
      // The configured name. If the node was never configured, the first name that was read.
      if (configured || (!ever_configured && !node->name)) {
        node->name = found->second.name;
      }
      ever_configured = ever_configured || configured;
    }
    return node;
  }

  [[nodiscard]] std::map<NodeId, Node> nodes() const {
    std::set<NodeId> mentioned;
    for (const Entry& entry : all_) {
      if (const auto* list = as<NodeListNotified>(entry)) {
        mentioned.insert(list->members.begin(), list->members.end());
        mentioned.insert(list->joined.begin(), list->joined.end());
        mentioned.insert(list->left.begin(), list->left.end());
      } else if (const auto* reading = as<ConfigurationRead>(entry)) {
        for (const auto& [id, configuration] : reading->nodes) {
          mentioned.insert(id);
        }
      }
    }
    std::map<NodeId, Node> nodes;
    for (const NodeId id : mentioned) {
      if (const auto known = node(id)) {
        nodes[id] = *known;
      }
    }
    return nodes;
  }

  [[nodiscard]] std::map<Source, SourceStatus> sources() const {
    std::map<Source, SourceStatus> sources;
    for (const Source source : all_sources) {
      std::optional<SourceStatus> status;  // empty until the first attempt
      for (const Entry& entry : all_) {
        const auto* read = as<SourceRead>(entry);
        const bool is_whole = source == Source::kernel && as<ClientsSeen>(entry);
        if (entry.heard && (is_whole || (read && read->source == source))) {
          SteadyTime newest = entry.at.steady;
          if (status && status->last_success) {
            newest = std::max(newest, *status->last_success);
          }
          status = SourceStatus{.up = true, .last_success = newest};
        }
        const auto* interrupted = as<ReadingInterrupted>(entry);
        if (entry.heard && interrupted && interrupted->source == source) {
          status = status.value_or(SourceStatus{});
          status->interrupted = true;
        }
        const auto* failed = as<ReadingFailed>(entry);
        if (entry.heard && failed && failed->source == source) {
          status = status.value_or(SourceStatus{});
          status->up = false;
          status->failure = failed->failure;
          status->interrupted = false;
        }
        if (as<Disconnected>(entry) && status) {
          status->up = false;
          status->failure.reset();
          status->interrupted = false;
        }
        const auto* connected = as<Connected>(entry);
        if (connected && !connected->has_provider && source == Source::votequorum) {
          status.reset();  // without a provider, the source does not exist
        }
      }
      if (status) {
        sources[source] = *status;
      }
    }
    return sources;
  }

  std::chrono::milliseconds stale_after_;
  std::vector<Entry> all_;
};

}  // namespace corosync_exporter::model
