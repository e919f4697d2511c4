// SPDX-License-Identifier: Apache-2.0
// Random sequences of events that corosync might cause. They have few nodes and few rings, so that
// events repeat and collide. Some events arrive late, and some pauses are longer than stale_after.
//
// The same seed gives the same events on every machine. Each kind of Event needs a `fill`, or this
// does not compile.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <random>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "model/events.h"
#include "watch/totem_statistics.h"

namespace corosync_exporter::model {

class RandomEvents {
 public:
  explicit RandomEvents(std::uint32_t seed) : engine_{seed} {}

  // Mostly short, and sometimes longer than 15 s. Now and then it goes back by some milliseconds,
  // because events from several threads may arrive in another order than that of their times.
  Duration pause() {
    if (chance(8)) {
      return -std::chrono::milliseconds{below(20)};
    }
    return std::chrono::milliseconds{chance(15) ? below(40'000) : below(3'000)};
  }

  // `now`: the present time, for an Answered event, which may be reported late.
  Event event(SteadyTime now = {}) {
    now_ = now;
    Event event = next_kind();
    std::visit([this](auto& empty) { this->fill(empty); }, event);
    return event;
  }

  template <class Kind>
  Kind event_of_kind() {
    Kind event;
    fill(event);
    return event;
  }

  // A random number less than `limit`.
  std::uint32_t below(std::uint32_t limit) { return static_cast<std::uint32_t>(engine_()) % limit; }
  bool chance(std::uint32_t percent) { return below(100) < percent; }

 private:
  Event next_kind() {
    if (!connected_ && !chance(20)) {  // in 20 %, an event arrives late
      connected_ = chance(60);
      return connected_ ? Event{Connected{}} : ConnectFailed{};
    }
    if (connected_ && chance(5)) {
      connected_ = false;
      return Disconnected{};
    }
    if (chance(45)) {  // most of the logic is about these
      return chance(70) ? (chance(50) ? Event{NodeListNotified{}} : QuorumNotified{})
                        : (chance(50) ? Event{VotesRead{}} : ConfigurationRead{});
    }
    for (;;) {
      Event event = one_of(std::make_index_sequence<std::variant_size_v<Event>>{});
      if (!std::holds_alternative<Connected>(event) &&
          !std::holds_alternative<ConnectFailed>(event) &&
          !std::holds_alternative<Disconnected>(event)) {
        return event;
      }
    }
  }

  template <std::size_t... index>
  Event one_of(std::index_sequence<index...> /*all*/) {
    static const std::array kinds{Event{std::in_place_index<index>}...};
    return kinds.at(below(kinds.size()));
  }

  void fill(Connected& event) { event.has_provider = chance(80); }
  void fill(ConnectFailed& event) { event.failure = failure(); }
  void fill(Disconnected& event) { event.failure = failure(); }

  void fill(NodeListNotified& event) {
    event = {.ring = ring(), .members = some_nodes(), .joined = few_nodes(), .left = few_nodes()};
  }
  void fill(QuorumNotified& event) { event = {.quorate = chance(50), .ring = ring()}; }
  void fill(VotequorumNodeListNotified& /*event*/) {}
  void fill(VotequorumQuorumNotified& event) { event.voters = some_nodes(); }
  void fill(ExpectedVotesNotified& /*event*/) {}
  void fill(DeviceInfoNotified& event) {
    event = {.node = node(), .info = chance(50) ? name() : ""};
  }

  void fill(VotesRead& event) { event.votes = votes(); }
  void fill(NewestRingRead& event) { event.ring = ring(); }
  void fill(LocalNodeRead& event) { event.id = node(); }
  void fill(ConfigurationRead& event) {
    event = {
        .info = {.cluster_name = name(), .transport = name(), .provider = name()},
        .wait_for_all_status = chance(50),
        .rules = {.tie_breaker = {.kind = chance(50) ? TieBreaker::Kind::lowest
                                                     : TieBreaker::Kind::highest}},
        .device = chance(50) ? std::optional{DeviceConfiguration{.model = name()}} : std::nullopt,
        .nodes = configuration(),
        .running = RunningConfiguration{.links = chance(50) ? 1U : 2U}};
    if (chance(30)) {
      event.redundant_rings = {{.number = below(2), .faulty = chance(50)}};
    }
  }
  void fill(NextStartRead& event) {
    NextStart next{.file = name()};
    if (chance(50)) {
      next.error = FileError{.line = below(9), .reason = name()};
    }
    event.next = std::move(next);
  }

  void fill(ReachabilityRead& event) {
    for (const NodeId peer : some_nodes()) {
      Reachability& reachability = event.nodes[peer];
      reachability.reachable = chance(50);
      for (const LinkNumber number : some_links()) {
        reachability.links[number] = {
            .enabled = chance(50), .connected = chance(50), .mtu_bytes = 500 + 50 * below(9)};
      }
    }
  }
  void fill(LinkStatisticsRead& event) {
    for (const NodeId peer : some_nodes()) {
      for (const LinkNumber number : some_links()) {
        LinkStatistics& link = event.links[{peer, number}];
        link = {.latency = maybe<std::chrono::microseconds>(),
                .latency_max = maybe<std::chrono::microseconds>(),
                .downs = below(9),
                .ups = below(9)};
        const auto kind = static_cast<Traffic>(below(4));
        link.traffic[kind].receive_bytes = below(9);
      }
    }
  }

  // A field of Totem gets a value only through its row, as in the program.
  void fill(TotemRead& event) {
    Totem& totem = event.totem;
    for (const watch::TotemStatistic& row : watch::totem_statistics) {
      if (const auto number = maybe<std::uint64_t>()) {
        row.place.put(totem, *number);
      }
    }
    totem.settings = {.token_timeout = maybe<std::chrono::milliseconds>(),
                      .consensus_timeout = maybe<std::chrono::milliseconds>(),
                      .version = maybe<std::uint64_t>(),
                      .checksum = maybe<std::uint64_t>(),
                      .last_reload_succeeded = maybe<bool>()};
    if (chance(50)) {
      totem.settings.crypto = {.model = name(), .cipher = name(), .hash = name()};
    }
    for (std::uint32_t i = below(4); i > 0; --i) {  // corosync keeps ten
      pauses_.insert(pauses_.begin(), {.at = SystemTime{std::chrono::milliseconds{++last_pause_}}});
    }
    pauses_.resize(std::min<std::size_t>(pauses_.size(), 10));
    totem.pauses = pauses_;
  }
  void fill(RingActivityRead& event) {
    if (chance(10)) {  // somebody has cleared the counters
      activity_ = {};
    }
    activity_.tokens += below(3);
    for (std::uint64_t* const count : {&activity_.joins, &activity_.rings}) {
      *count += chance(15) ? 1 : 0;
    }
    activity_.network_fault = chance(10);
    event.activity = activity_;
  }
  void fill(ClientsSeen& event) {
    event.clients = {.connections = {{name(), below(9)}}, .queued = maybe<std::uint64_t>()};
    if (chance(80)) {
      event.clients.unread_for = std::chrono::seconds{below(9)};
    }
  }

  void fill(SourceRead& event) { event.source = source(); }
  void fill(ReadingFailed& event) { event = {.source = source(), .failure = failure()}; }
  void fill(ReadingInterrupted& event) { event.source = source(); }
  void fill(CallCancelled& event) { event = {.call = name(), .connects = chance(50)}; }
  void fill(Answered& event) { event.at = now_ - std::chrono::milliseconds{below(3000)}; }

  template <class Number>
  std::optional<Number> maybe() {
    return chance(50) ? std::optional{static_cast<Number>(below(9))} : std::nullopt;
  }
  Source source() { return all_sources.at(below(all_sources.size())); }
  std::vector<LinkNumber> some_links() {
    const auto first = static_cast<LinkNumber>(below(2));
    return chance(50) ? std::vector{first} : std::vector<LinkNumber>{first, 7};
  }
  NodeId node() { return NodeId{1 + below(5)}; }
  RingId ring() { return {.leader = NodeId{1 + below(2)}, .sequence = 4 * (1 + below(3))}; }
  std::string name() { return std::string(1, static_cast<char>('a' + below(4))); }
  Failure failure() {
    return {
        .call = "call_" + name(), .error = "CS_ERR_" + name(), .detail = chance(50) ? "why" : ""};
  }
  std::vector<NodeId> some_nodes() {
    std::vector<NodeId> nodes;
    for (std::uint32_t i = 1; i <= 5; ++i) {
      if (chance(60)) {
        nodes.push_back(NodeId{i});
      }
    }
    return nodes;
  }
  std::vector<NodeId> few_nodes() { return chance(60) ? std::vector<NodeId>{} : some_nodes(); }

  Votes votes() {
    Votes votes{.expected = below(9),
                .highest_expected = below(9),
                .present = below(9),
                .required = below(9),
                .two_node = chance(50),
                .wait_for_all = chance(50),
                .last_man_standing = chance(50),
                .auto_tie_breaker = chance(50),
                .allow_downscale = chance(50)};
    if (chance(30)) {
      votes.qdevice = below(9);
    }
    for (const NodeId voter : some_nodes()) {
      NodeVotes& node = votes.nodes[voter];
      node.votes = below(9);
      if (chance(50)) {
        node.qdevice = Qdevice{.registered = chance(50),
                               .alive = chance(50),
                               .casting_vote = chance(50),
                               .master_wins = chance(50)};
      }
    }
    return votes;
  }

  std::map<NodeId, NodeConfiguration> configuration() {
    std::map<NodeId, NodeConfiguration> nodes;
    for (const NodeId listed : some_nodes()) {
      nodes[listed] = {.name = name(),
                       .configured = chance(70),
                       .votes = below(9),
                       .version = maybe<std::uint64_t>()};
    }
    return nodes;
  }

  std::mt19937 engine_;
  bool connected_ = false;
  std::vector<SchedulingPause> pauses_;
  std::uint32_t last_pause_ = 0;
  RingActivity activity_{};
  SteadyTime now_{};
};

}  // namespace corosync_exporter::model
