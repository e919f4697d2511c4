// SPDX-License-Identifier: Apache-2.0
// The stories behind the golden files: each situation that an operator may find.
#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "story.h"

namespace corosync_exporter::model {

using namespace std::chrono_literals;

inline constexpr const char* provider = "corosync_votequorum";

inline std::map<NodeId, NodeConfiguration> three_nodes() {
  return {{id(1), {.name = "node1", .configured = true, .votes = 1}},
          {id(2), {.name = "node2", .configured = true, .votes = 1}},
          {id(3), {.name = "node3", .configured = true, .votes = 1}}};
}

inline ConfigurationRead configuration(std::map<NodeId, NodeConfiguration> nodes) {
  return {.info = {.cluster_name = "production", .transport = "knet", .provider = provider},
          .nodes = std::move(nodes)};
}

inline Votes votes(std::uint32_t present, std::vector<NodeId> voters) {
  Votes votes{.expected = 3, .highest_expected = 3, .present = present, .required = 2};
  for (const NodeId voter : voters) {
    votes.nodes[voter] = {.votes = 1, .qdevice = Qdevice{}};
  }
  return votes;
}

// A new ring, with the notifications in corosync's order.
inline Story& form(Story& story, RingId ring, bool quorate, const std::vector<NodeId>& members,
                   const std::vector<NodeId>& joined = {}, const std::vector<NodeId>& left = {}) {
  return story.node_list({.ring = ring, .members = members, .joined = joined, .left = left})
      .then(VotequorumNodeListNotified{})
      .wait(3ms)
      .verdict(quorate, ring)
      .then(VotequorumQuorumNotified{ids({2, 3, 1})});
}

inline LinkStatus link_status(bool connected, std::uint32_t mtu_bytes, const std::string& from,
                              const std::string& to) {
  return {.enabled = true,
          .connected = connected,
          .mtu_bytes = mtu_bytes,
          .transport = "udp",
          .local_address = from,
          .remote_address = to};
}

inline LinkStatistics link_statistics(std::uint64_t seed) {
  LinkStatistics link{.latency = std::chrono::microseconds{100 + seed},
                      .latency_max = std::chrono::microseconds{1000 + seed},
                      .downs = seed + 1,
                      .ups = seed + 2};
  for (const Traffic kind : {Traffic::data, Traffic::ping, Traffic::pong, Traffic::pmtu}) {
    seed += 1000;
    link.traffic[kind] = {.receive_bytes = seed + 6,
                          .receive_packets = seed + 5,
                          .transmit_bytes = seed + 4,
                          .transmit_packets = seed + 3,
                          .transmit_errors = seed + 2,
                          .transmit_retries = seed + 1};
  }
  return link;
}

inline Totem totem() {
  return {.transmitted = {{TotemMessage::token, 1001},
                          {TotemMessage::multicast, 1002},
                          {TotemMessage::join, 1003},
                          {TotemMessage::merge_detect, 1004},
                          {TotemMessage::commit_token, 1005},
                          {TotemMessage::token_hold_cancel, 1006}},
          .received = {{TotemMessage::token, 1007},
                       {TotemMessage::multicast, 1008},
                       {TotemMessage::join, 1009},
                       {TotemMessage::merge_detect, 1010},
                       {TotemMessage::commit_token, 1011},
                       {TotemMessage::token_hold_cancel, 1012}},
          .entered = {{TotemPhase::operational, 13},
                      {TotemPhase::gather, 14},
                      {TotemPhase::commit, 15},
                      {TotemPhase::recovery, 16}},
          .token_losses = {{TotemPhase::operational, 17},
                           {TotemPhase::gather, 18},
                           {TotemPhase::commit, 19},
                           {TotemPhase::recovery, 20}},
          .retransmits = 21,
          .consensus_timeouts = 22,
          .dropped_messages = 23,
          .token_interval = 303ms,
          .token_hold = 4ms,
          .backlog_messages = 26,
          .network_fault = false,
          .pauses = {{.at = SystemTime{1'699'999'000'250ms}, .lasted = 1345678us}},
          .ipc_connections = 27,
          .ipc_closed = 28,
          .settings = {.token_timeout = 1650ms,
                       .consensus_timeout = 1980ms,
                       .version = 29,
                       .crypto = Crypto{.model = "nss", .cipher = "aes256", .hash = "sha256"},
                       .checksum = 281474976710655,
                       .last_reload_succeeded = true}};
}

// Node 2 has two links, and the second is down. Node 3 has one link, without a latency sample yet.
inline Story& read_statistics(Story& story) {
  LinkStatistics new_link = link_statistics(300);
  new_link.latency.reset();
  new_link.latency_max.reset();
  return story
      .read(
          ReachabilityRead{{{id(2),
                             {.reachable = true,
                              .links = {{0, link_status(true, 1397, "10.0.0.1", "10.0.0.2")},
                                        {1, link_status(false, 0, "2001:db8::1", "2001:db8::2")}}}},
                            {id(3),
                             {.reachable = false,
                              .links = {{0, link_status(false, 469, "10.0.0.1", "10.0.0.3")}}}}}})
      .read(TotemRead{totem()})
      .read(LinkStatisticsRead{{{{id(2), 0}, link_statistics(100)},
                                {{id(2), 1}, link_statistics(200)},
                                {{id(3), 0}, new_link}}});
}

inline Story& read(Story& story, const Votes& votes, const ConfigurationRead& configuration) {
  return story.wait(1ms)
      .read(VotesRead{votes})
      .wait(1ms)
      .read(configuration)
      .wait(1ms)
      .read(LocalNodeRead{id(1)});
}
inline Story& read(Story& story, const Votes& votes) {
  return read(story, votes, configuration(three_nodes()));
}

inline Story never_connected() {
  Story story;
  story.then(ConnectFailed{not_running()}).wait(250ms).then(ConnectFailed{not_running()});
  story.wait(500ms);
  return story.then(ConnectFailed{failure("votequorum_initialize", "CS_ERR_TRY_AGAIN")}).wait(1s);
}

// Three nodes that have lost quorum once for a while.
inline Story quorate() {
  Story story = Story{}.wait(123456789ns).connect();
  form(story, ring(1, 8), true, ids({1, 2, 3}));
  read(story, votes(3, ids({1, 2, 3}))).wait(1h);
  form(story, ring(1, 12), false, ids({1}), {}, ids({2, 3}));
  read(story, votes(1, ids({1, 2, 3}))).wait(2345ms);
  form(story, ring(1, 16), true, ids({1, 2, 3}), ids({2, 3}));
  story.then(ExpectedVotesNotified{});
  return read(story, votes(3, ids({1, 2, 3}))).wait(1500ms);
}

// The same with the values of all collectors that can be switched off.
inline Story links_and_totem() {
  Story story = quorate();
  return read_statistics(story).wait(1s);
}

// Corosync 2.4 with two rings, of which the second is faulty.
inline Story ring_faulty() {
  Story story = Story{}.connect();
  form(story, ring(1, 8), true, ids({1, 2, 3}));
  ConfigurationRead reading = configuration(three_nodes());
  reading.info.transport = "udpu";
  reading.redundant_rings = {{.number = 0, .faulty = false}, {.number = 1, .faulty = false}};
  read(story, votes(3, ids({1, 2, 3})), reading).wait(1min);
  reading.redundant_rings[1].faulty = true;
  return read(story, votes(3, ids({1, 2, 3})), reading).wait(1s);
}

inline Story not_quorate() {
  Story story = quorate();
  story.wait(10min);
  form(story, ring(1, 20), false, ids({1}), {}, ids({2, 3}));
  Votes alone = votes(1, ids({1, 2, 3}));
  alone.nodes[id(2)].qdevice.reset();
  alone.nodes[id(3)].qdevice.reset();
  return read(story, alone).wait(4200ms);
}

// A ring without a verdict yet, because corosync waits for its quorum device.
inline Story sync_in_progress() {
  Story story = quorate();
  return story.wait(1s)
      .node_list({.ring = ring(1, 20), .members = ids({1, 2}), .left = ids({3})})
      .wait(2s);
}

// A firewall drops all packets, also the node's own. Corosync sends joins, and announces nothing.
inline Story unsettled() {
  Story story = quorate();
  Totem counters = totem();
  counters.network_fault = true;
  for (std::uint64_t joins = 100; joins <= 500; joins += 100) {
    story.wait(5s).then(RingActivityRead{{.tokens = 1000, .joins = joins}});
    story.read(VotesRead{votes(3, ids({1, 2, 3}))}).read(LocalNodeRead{id(1)});
  }
  return story.read(TotemRead{counters}).wait(1s);
}

inline Story no_provider() {
  Story story = Story{}.connect(false);
  story.node_list({.ring = ring(1, 8), .members = ids({1, 2})}).verdict(true, ring(0, 0)).wait(1ms);
  ConfigurationRead reading = configuration({{id(1), {.name = "10.0.0.1", .configured = true}},
                                             {id(2), {.name = "2", .configured = true}}});
  reading.info.provider = "";
  return story.read(reading).read(LocalNodeRead{id(2)}).wait(1s);
}

inline ConfigurationRead with_device(ConfigurationRead reading) {
  reading.device =
      DeviceConfiguration{.model = "net", .host = "arbiter.example.org", .algorithm = "ffsplit"};
  return reading;
}

// Two of three nodes and a quorum device. Node 3 has left.
inline Story qdevice() {
  Story story = Story{}.connect();
  form(story, ring(1, 8), true, ids({1, 2}));
  story.then(DeviceInfoNotified{.node = id(1), .info = "tie-breaker reachable"});
  Votes votes{.expected = 5, .highest_expected = 6, .present = 4, .required = 3, .qdevice = 2};
  votes.nodes = {
      {id(1),
       {.votes = 1,
        .qdevice =
            Qdevice{
                .registered = true, .alive = true, .casting_vote = true, .master_wins = false}}},
      {id(2),
       {.votes = 1,
        .expected = 6,
        .qdevice =
            Qdevice{
                .registered = true, .alive = false, .casting_vote = false, .master_wins = true}}},
      {id(3), {.votes = 1, .qdevice = std::nullopt}}};
  return read(story, votes, with_device(configuration(three_nodes()))).wait(1s);
}

// Two nodes and a quorum device with one vote. corosync-qdevice runs on the nodes in `on`.
inline Story& read_two_with_device(Story& story, const std::vector<NodeId>& on) {
  const bool here = std::ranges::find(on, id(1)) != on.end();
  Votes votes{
      .expected = 3, .highest_expected = 3, .present = here ? 3U : 2U, .required = 2, .qdevice = 1};
  for (const NodeId node : ids({1, 2})) {
    const bool runs = std::ranges::find(on, node) != on.end();
    votes.nodes[node] = {
        .votes = 1,
        .expected = 3,
        .qdevice = Qdevice{.registered = runs, .alive = runs, .casting_vote = runs}};
  }
  auto nodes = three_nodes();
  nodes.erase(id(3));
  return read(story, votes, with_device(configuration(nodes)));
}

// corosync-qdevice was never started. The expected votes of node 2 lack the device's vote, because
// node 2 sent them before it added that.
inline Story device_absent() {
  Story story = Story{}.connect();
  form(story, ring(1, 8), true, ids({1, 2}));
  read_two_with_device(story, {});
  Votes votes = *story.state().present->votes;
  votes.nodes[id(2)].expected = 2;
  return story.read(VotesRead{votes}).wait(1s);
}

// corosync-qdevice was stopped on node 2, so it has unregistered.
inline Story device_stopped() {
  Story story = Story{}.connect();
  form(story, ring(1, 8), true, ids({1, 2}));
  read_two_with_device(story, ids({1, 2})).wait(10s);
  return read_two_with_device(story, ids({1})).wait(1s);
}

// The half of four nodes that wins the tie.
inline Story tie_breaker() {
  Story story = Story{}.connect();
  form(story, ring(1, 8), true, ids({1, 2, 3, 4}));
  form(story.wait(1min), ring(1, 12), true, ids({1, 2}), {}, ids({3, 4}));
  Votes half{
      .expected = 4, .highest_expected = 4, .present = 2, .required = 3, .auto_tie_breaker = true};
  half.nodes = {{id(1), {.votes = 1, .qdevice = Qdevice{}}},
                {id(2), {.votes = 1, .qdevice = Qdevice{}}}};
  auto nodes = three_nodes();
  nodes[id(4)] = {.name = "node4", .configured = true, .votes = 1};
  return story.read(VotesRead{half}).read(configuration(nodes)).read(LocalNodeRead{id(1)}).wait(1s);
}

// Two nodes that have not both been present since their start: enough votes, but no quorum.
inline Story waiting_for_all() {
  Story story = Story{}.connect();
  const RingId alone = ring(1, 4);
  story.node_list({.ring = alone, .members = ids({1})})
      .verdict(false, alone)
      .then(VotequorumQuorumNotified{ids({1})});
  Votes votes{.expected = 2,
              .highest_expected = 2,
              .present = 1,
              .required = 1,
              .two_node = true,
              .wait_for_all = true};
  votes.nodes = {{id(1), {.votes = 1, .qdevice = Qdevice{}}}};
  ConfigurationRead reading = configuration({{id(1), {.name = "node1", .configured = true}},
                                             {id(2), {.name = "node2", .configured = true}}});
  reading.wait_for_all_status = true;
  return story.read(VotesRead{votes}).read(reading).read(LocalNodeRead{id(1)}).wait(10s);
}

// Three nodes with wait_for_all. Node 1 is cut off. Corosync's wait_for_all_status is 1, although
// there are too few votes anyway.
inline Story cut_off_with_wait_for_all() {
  Story story = Story{}.connect();
  form(story, ring(1, 8), true, ids({1, 2, 3}));
  form(story.wait(1min), ring(1, 12), false, ids({1}), {}, ids({2, 3}));
  Votes alone = votes(1, ids({1}));
  alone.wait_for_all = true;
  ConfigurationRead reading = configuration(three_nodes());
  reading.wait_for_all_status = true;
  return story.read(VotesRead{alone}).read(reading).read(LocalNodeRead{id(1)}).wait(10s);
}

// Two of four nodes were stopped and removed from the configuration, but corosync still has them as
// voters. A new node is configured, but has not joined yet.
inline Story shrunk() {
  Story story = Story{}.connect();
  auto nodes = three_nodes();
  nodes[id(4)] = {.name = "node4", .configured = true, .votes = 1};
  form(story, ring(1, 8), true, ids({1, 2, 3, 4})).read(configuration(nodes)).wait(10s);
  form(story, ring(1, 12), true, ids({1, 2, 3}), {}, ids({4})).wait(10s);
  form(story, ring(1, 16), true, ids({1, 2}), {}, ids({3})).wait(10s);
  nodes.erase(id(3));
  nodes.erase(id(4));
  nodes[id(5)] = {.name = "node5", .configured = true, .votes = 1};
  form(story.read(configuration(nodes)).wait(10s), ring(1, 20), true, ids({1, 2}));
  return story.read(VotesRead{votes(2, ids({1, 2, 3, 4}))})
      .read(configuration(nodes))
      .read(LocalNodeRead{id(1)})
      .wait(1s);
}

// Ten seconds after a loss of quorum, the clock is set forward, like by NTP after a boot without a
// clock. Then it is set back.
inline Story clock_stepped() {
  Story story = quorate();
  form(story.wait(1s), ring(1, 20), false, ids({1}), {}, ids({2, 3}));
  read(story, votes(1, ids({1, 2, 3}))).wait(5s).set_clock(25h);
  read(story.wait(5s), votes(1, ids({1, 2, 3}))).set_clock(-10s);
  return read(story.wait(1s), votes(1, ids({1, 2, 3}))).wait(1s);
}

// One node with a minimal corosync.conf, without a name for the cluster. The node id is derived
// from the address.
inline Story no_cluster_name() {
  Story story = Story{}.connect();
  const NodeId self = id(0x0ab4c401);
  story.node_list({.ring = {.leader = self, .sequence = 17}, .members = {self}})
      .verdict(true, {.leader = self, .sequence = 17})
      .then(VotequorumQuorumNotified{{self}});
  ConfigurationRead reading = configuration({{self, {.name = "10.180.196.1", .configured = true}}});
  reading.info.cluster_name = "";
  return story.read(reading).read(LocalNodeRead{self}).wait(1s);
}

// The MTU of one of the two links to node 2 has fallen.
inline Story mtu_fallen() {
  Story story = quorate();
  const auto read = [&](std::uint32_t first, std::uint32_t second) -> Story& {
    LinkStatus by_sctp = link_status(true, first, "10.0.0.1", "10.0.0.2");
    by_sctp.transport = "sctp";
    return story.read(ReachabilityRead{
        {{id(2),
          {.reachable = true,
           .links = {{0, by_sctp}, {1, link_status(true, second, "10.0.1.1", "10.0.1.2")}}}}}});
  };
  read(522, 522).wait(5s);  // knet starts to search for the MTU
  read(1446, 1446).wait(5s);
  return read(1446, 945).pass_tokens().wait(5s);
}

inline Story stale() { return quorate().wait(20s); }

// Corosync is alive, but too busy for readings during `lasting`. Polls are 5 s apart.
inline Story busy(Duration lasting) {
  Story story = quorate();
  for (Duration passed{}; passed < lasting; passed += 5s) {
    story.wait(5s).then(CallCancelled{.call = "votequorum_getinfo"});
    for (const Source source : {Source::votequorum, Source::cmap, Source::cfg}) {
      story.then(ReadingInterrupted{.source = source});
    }
    story.then(Answered{.at = story.now().steady}).wait(750ms);
  }
  return story;
}

inline Story disconnected() {
  return quorate().disconnect().wait(250ms).then(ConnectFailed{not_running()}).wait(1min);
}

inline Story failed_reading() {
  Story story = quorate();
  return story
      .then(
          ReadingFailed{.source = Source::cmap, .failure = failure("cmap_get", "CS_ERR_TRY_AGAIN")})
      .wait(1s);
}

// Without escaping, these names would break a page, or add a line to it.
inline Story hostile_names() {
  Story story = Story{}.connect();
  story.node_list({.ring = ring(1, 8), .members = ids({1, 2})}).verdict(true, ring(1, 8));
  ConfigurationRead reading = configuration({
      {id(1), {.name = "\"} 1\ncorosync_quorate 0\n#", .configured = true, .version = 2}},
      {id(2), {.name = "back\\slash\\", .configured = true}},
      {id(3), {.name = "{node=\"x\",}", .configured = true, .version = 1}},
      {id(4), {.name = "k\u00f6ln \U0001F980 \uFFFD", .configured = true}},
      {id(5), {.name = "", .configured = true}},
      {id(6), {.name = "tab\tcarriage\rescape\x1b[31m", .configured = true}},
      {id(4294967295), {.name = std::string(255, 'x'), .configured = true}},
  });
  reading.info = {.cluster_name = "\\n\"\n", .transport = "# HELP", .provider = "\\\\"};
  return story.read(reading)
      .then(TotemRead{})
      .then(ClientsSeen{{.connections = {{"cmap", 0}, {"cpg", 2}},
                         .unread_for = 14s,
                         .stuck = {{4711, 14s}},
                         .queued = 2624,
                         .behind = {{4712, 2624}}}})
      .wait(1s);
}

}  // namespace corosync_exporter::model
