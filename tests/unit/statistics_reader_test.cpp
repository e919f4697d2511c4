// SPDX-License-Identifier: Apache-2.0
#include "watch/statistics_reader.h"

#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <map>
#include <string>
#include <thread>
#include <vector>

#include "print_model.h"
#include "story.h"
#include "watch_test.h"

namespace corosync_exporter::watch {

using namespace model;

namespace {

using fake_corosync::Cluster;

using namespace std::chrono_literals;

class StatisticsReaderTest : public WatchTest {
 protected:
  static void set(const std::map<std::string, fake_corosync::CmapValue>& statistics) {
    fake_corosync::change([&](Cluster& cluster) { cluster.statistics = statistics; });
  }

  using Links = std::map<LinkId, LinkStatistics>;
  Links read(const std::vector<LinkId>& ids) {
    return reader_.links(ids, ids.size(), SteadyTime::min());
  }

  Calls calls_{Timing{}};
  // A busy machine must not look like a busy network card.
  StatisticsReader reader_{calls_, Generation::v3_1, /*slow_after=*/{}, /*usual=*/1h};
};

// ---- Links --------------------------------------------------------------------------------------

TEST_F(StatisticsReaderTest, ReadsAllFieldsOfALink) {
  const std::string link = "stats.knet.node2.link1.";
  std::map<std::string, fake_corosync::CmapValue> statistics{
      {link + "down_count", std::uint32_t{11}},      {link + "up_count", std::uint32_t{12}},
      {link + "latency_samples", std::uint32_t{13}}, {link + "latency_ave", std::uint32_t{14}},
      {link + "latency_max", std::uint32_t{15}},     {link + "latency_min", std::uint32_t{16}}};
  std::uint64_t next = 100;
  std::map<Traffic, TrafficCounters> traffic;
  const std::map<Traffic, std::string> names{{Traffic::data, "data"},
                                             {Traffic::ping, "ping"},
                                             {Traffic::pong, "pong"},
                                             {Traffic::pmtu, "pmtu"}};
  for (const auto& [kind, name] : names) {
    const auto counter = [&](const std::string& direction, const std::string& what) {
      statistics[link + direction + name + what] = ++next;
      return next;
    };
    traffic[kind] = {.receive_bytes = counter("rx_", "_bytes"),
                     .receive_packets = counter("rx_", "_packets"),
                     .transmit_bytes = counter("tx_", "_bytes"),
                     .transmit_packets = counter("tx_", "_packets"),
                     .transmit_errors = counter("tx_", "_errors"),
                     .transmit_retries = counter("tx_", "_retries")};
  }
  set(statistics);
  const LinkStatistics expected{
      .latency = 14us, .latency_max = 15us, .downs = 11, .ups = 12, .traffic = traffic};
  EXPECT_EQ(read({{id(2), 1}}), (Links{{{id(2), 1}, expected}}));
}

TEST_F(StatisticsReaderTest, ALinkThatIsReadSlowlyCostsOnlyTwoCalls) {
  const std::string link = "stats.knet.node2.link1.";
  set({{link + "down_count", std::uint32_t{1}}, {link + "up_count", std::uint32_t{2}}});
  StatisticsReader reader{calls_, Generation::v3_1};
  const std::vector<LinkId> ids{{id(2), 1}};
  Links expected = reader.links(ids, 1, SteadyTime::min());
  expected.at(ids.front()).downs = 3;
  expected.at(ids.front()).ups = 4;
  set({{link + "down_count", std::uint32_t{3}}, {link + "up_count", std::uint32_t{4}}});
  const std::size_t calls = fake_corosync::calls("cmap_get");
  fake_corosync::hang("cmap_get");
  const std::jthread corosync{[] {
    EXPECT_TRUE(fake_corosync::wait_until_hanging("cmap_get"));
    std::this_thread::sleep_for(30ms);
    fake_corosync::release("cmap_get");
  }};
  EXPECT_EQ(reader.links(ids, 1, SteadyTime::min()), expected);
  EXPECT_EQ(fake_corosync::calls("cmap_get"), calls + 2);
}

TEST_F(StatisticsReaderTest, ALinkThatCorosyncDoesNotHaveIsLeftOut) {
  EXPECT_EQ(read({{id(2), 5}, {id(9), 0}}), Links{});
}

TEST_F(StatisticsReaderTest, ALinkWithAMissingCounterIsLeftOut) {
  for (const std::string only : {"down_count", "up_count"}) {
    set({{"stats.knet.node2.link1." + only, std::uint32_t{1}}});
    EXPECT_TRUE(read({{id(2), 1}}).empty()) << only;
  }
}

TEST_F(StatisticsReaderTest, AMissingLatencyIsUnknown) {
  const std::string link = "stats.knet.node2.link1.";
  set({{link + "down_count", std::uint32_t{1}},
       {link + "up_count", std::uint32_t{1}},
       {link + "latency_samples", std::uint32_t{1}}});
  const auto links = read({{id(2), 1}});
  ASSERT_EQ(links.size(), 1U);
  EXPECT_EQ(links.begin()->second.latency, std::nullopt);
  EXPECT_EQ(links.begin()->second.latency_max, std::nullopt);
}

TEST_F(StatisticsReaderTest, ALatencyIsUnknownBeforeItsFirstSample) {
  const std::string link = "stats.knet.node2.link0.";
  set({{link + "down_count", std::uint32_t{1}},
       {link + "up_count", std::uint32_t{0}},
       {link + "latency_samples", std::uint32_t{0}},
       {link + "latency_ave", std::uint32_t{0}},
       {link + "latency_max", std::uint32_t{0}}});
  const LinkStatistics only = read({{id(2), 0}}).at({id(2), 0});
  EXPECT_EQ(only.latency, std::nullopt);
  EXPECT_EQ(only.latency_max, std::nullopt);
}

// Nodes 1 to `count`. Link 0 of each has received `packets` packets of data.
class StatisticsTurnsTest : public StatisticsReaderTest {
 protected:
  static void set_packets(std::uint32_t count, std::uint64_t packets) {
    std::map<std::string, fake_corosync::CmapValue> statistics;
    for (std::uint32_t node = 1; node <= count; ++node) {
      const std::string link = "stats.knet.node" + std::to_string(node) + ".link0.";
      statistics[link + "down_count"] = packets;
      statistics[link + "up_count"] = packets;
      for (const std::string kind : {"data", "ping", "pong", "pmtu"}) {
        for (const std::string counter : {"rx_*_bytes", "rx_*_packets", "tx_*_bytes",
                                          "tx_*_packets", "tx_*_errors", "tx_*_retries"}) {
          statistics[link + std::string{counter}.replace(3, 1, kind)] = packets;
        }
      }
    }
    set(statistics);
  }

  static constexpr SteadyTime hurried = SteadyTime::min();
  static constexpr SteadyTime at_leisure = SteadyTime::max();

  // The packets of each node; -1 if it has no traffic.
  using Packets = std::map<std::uint32_t, std::int64_t>;
  Packets packets(SteadyTime until, const std::vector<std::uint32_t>& nodes,
                  std::size_t least = 1) {
    std::vector<LinkId> ids;
    ids.reserve(nodes.size());
    for (const std::uint32_t node : nodes) {
      ids.emplace_back(id(node), LinkNumber{0});
    }
    Packets all;
    for (const auto& [link, statistics] : reader_.links(ids, least, until)) {
      const auto found = statistics.traffic.find(Traffic::data);
      all[static_cast<std::uint32_t>(link.first)] =
          found == statistics.traffic.end()
              ? -1
              : static_cast<std::int64_t>(found->second.receive_packets);
    }
    return all;
  }
};

TEST_F(StatisticsTurnsTest, AllLinksAreReadEachTimeIfThereIsTime) {
  for (const int now : {10, 20, 30}) {
    set_packets(3, static_cast<std::uint64_t>(now));
    EXPECT_EQ(packets(at_leisure, {1, 2, 3}), (Packets{{1, now}, {2, now}, {3, now}}));
  }
}

TEST_F(StatisticsTurnsTest, WithoutTimeOneLinkIsReadAfterTheOther) {
  const auto read = [this] { return packets(hurried, {1, 2, 3}); };
  set_packets(3, 10);
  EXPECT_EQ(read(), (Packets{{1, 10}, {2, 10}, {3, 10}}));
  set_packets(3, 20);
  EXPECT_EQ(read(), (Packets{{1, 10}, {2, 20}, {3, 10}}));
  set_packets(3, 30);
  EXPECT_EQ(read(), (Packets{{1, 10}, {2, 20}, {3, 30}}));
  set_packets(3, 40);
  EXPECT_EQ(read(), (Packets{{1, 40}, {2, 20}, {3, 30}}));
}

TEST_F(StatisticsTurnsTest, WithoutTimeTheGivenNumberOfLinksIsRead) {
  set_packets(3, 10);
  EXPECT_EQ(packets(hurried, {1, 2, 3}, 2), (Packets{{1, 10}, {2, 10}, {3, 10}}));
  set_packets(3, 20);
  EXPECT_EQ(packets(hurried, {1, 2, 3}, 2), (Packets{{1, 20}, {2, 10}, {3, 20}}));
}

TEST_F(StatisticsTurnsTest, ALinkThatReturnsIsReadAtOnce) {
  set_packets(3, 10);
  EXPECT_EQ(packets(hurried, {1, 2, 3}), (Packets{{1, 10}, {2, 10}, {3, 10}}));
  set_packets(3, 20);
  EXPECT_EQ(packets(hurried, {1, 3}), (Packets{{1, 10}, {3, 20}}));
  set_packets(3, 30);
  EXPECT_EQ(packets(hurried, {1, 2, 3}), (Packets{{1, 30}, {2, 30}, {3, 20}}));
}

TEST_F(StatisticsTurnsTest, ALinkThatCorosyncHasRemovedIsForgotten) {
  set_packets(2, 10);
  EXPECT_EQ(packets(at_leisure, {1, 2}), (Packets{{1, 10}, {2, 10}}));
  set_packets(1, 10);
  EXPECT_EQ(packets(at_leisure, {1, 2}), (Packets{{1, 10}}));
}

TEST_F(StatisticsTurnsTest, TrafficWithAMissingCounterIsUnknown) {
  set_packets(2, 10);
  fake_corosync::change(
      [](Cluster& cluster) { cluster.statistics.erase("stats.knet.node2.link0.tx_pmtu_bytes"); });
  EXPECT_EQ(packets(at_leisure, {1, 2}), (Packets{{1, 10}, {2, -1}}));
}

// ---- Totem --------------------------------------------------------------------------------------

TEST_F(StatisticsReaderTest, ReadsAllFieldsOfTotem) {
  set({{"stats.srp.orf_token_tx", std::uint64_t{1}},
       {"stats.srp.orf_token_rx", std::uint64_t{2}},
       {"stats.srp.mcast_tx", std::uint64_t{3}},
       {"stats.srp.mcast_rx", std::uint64_t{4}},
       {"stats.srp.memb_join_tx", std::uint64_t{5}},
       {"stats.srp.memb_join_rx", std::uint64_t{6}},
       {"stats.srp.memb_merge_detect_tx", std::uint64_t{7}},
       {"stats.srp.memb_merge_detect_rx", std::uint64_t{8}},
       {"stats.srp.memb_commit_token_tx", std::uint64_t{9}},
       {"stats.srp.memb_commit_token_rx", std::uint64_t{10}},
       {"stats.srp.token_hold_cancel_tx", std::uint64_t{11}},
       {"stats.srp.token_hold_cancel_rx", std::uint64_t{12}},
       {"stats.srp.operational_entered", std::uint64_t{13}},
       {"stats.srp.operational_token_lost", std::uint64_t{14}},
       {"stats.srp.gather_entered", std::uint64_t{15}},
       {"stats.srp.gather_token_lost", std::uint64_t{16}},
       {"stats.srp.commit_entered", std::uint64_t{17}},
       {"stats.srp.commit_token_lost", std::uint64_t{18}},
       {"stats.srp.recovery_entered", std::uint64_t{19}},
       {"stats.srp.recovery_token_lost", std::uint64_t{20}},
       {"stats.srp.mcast_retx", std::uint64_t{21}},
       {"stats.srp.consensus_timeouts", std::uint64_t{22}},
       {"stats.srp.rx_msg_dropped", std::uint64_t{23}},
       {"stats.srp.mtt_rx_token", std::uint32_t{24}},
       {"stats.srp.avg_token_workload", std::uint32_t{25}},
       {"stats.srp.avg_backlog_calc", std::uint32_t{26}},
       {"stats.srp.firewall_enabled_or_nic_failure", std::uint8_t{1}},
       {"stats.ipcs.global.active", std::uint64_t{27}},
       {"stats.ipcs.global.closed", std::uint64_t{28}},
       {"stats.schedmiss.0.timestamp", std::uint64_t{1'700'000'000'123}},
       {"stats.schedmiss.0.delay", 2500.5F},
       {"stats.schedmiss.1.timestamp", std::uint64_t{1'600'000'000'000}},
       {"stats.schedmiss.1.delay", 1.0F}});
  const Totem expected{.transmitted = {{TotemMessage::token, 1},
                                       {TotemMessage::multicast, 3},
                                       {TotemMessage::join, 5},
                                       {TotemMessage::merge_detect, 7},
                                       {TotemMessage::commit_token, 9},
                                       {TotemMessage::token_hold_cancel, 11}},
                       .received = {{TotemMessage::token, 2},
                                    {TotemMessage::multicast, 4},
                                    {TotemMessage::join, 6},
                                    {TotemMessage::merge_detect, 8},
                                    {TotemMessage::commit_token, 10},
                                    {TotemMessage::token_hold_cancel, 12}},
                       .entered = {{TotemPhase::operational, 13},
                                   {TotemPhase::gather, 15},
                                   {TotemPhase::commit, 17},
                                   {TotemPhase::recovery, 19}},
                       .token_losses = {{TotemPhase::operational, 14},
                                        {TotemPhase::gather, 16},
                                        {TotemPhase::commit, 18},
                                        {TotemPhase::recovery, 20}},
                       .retransmits = 21,
                       .consensus_timeouts = 22,
                       .dropped_messages = 23,
                       .token_interval = 24ms,
                       .token_hold = 25ms,
                       .backlog_messages = 26,
                       .network_fault = true,
                       .pauses = {{.at = SystemTime{1'700'000'000'123ms}, .lasted = 2500500us},
                                  {.at = SystemTime{1'600'000'000'000ms}, .lasted = 1ms}},
                       .ipc_connections = 27,
                       .ipc_closed = 28};
  EXPECT_EQ(reader_.totem(), expected);
}

TEST_F(StatisticsReaderTest, MissingCountersAreUnknown) {
  set({});
  EXPECT_EQ(reader_.totem(), Totem{});
}

TEST_F(StatisticsReaderTest, AnIncompletePauseIsIgnored) {
  set({{"stats.schedmiss.0.timestamp", std::uint64_t{1'700'000'000'123}}});
  EXPECT_TRUE(reader_.totem().pauses.empty());
  set({{"stats.schedmiss.0.delay", 2500.5F}});
  EXPECT_TRUE(reader_.totem().pauses.empty());
}

TEST_F(StatisticsReaderTest, OnlyNewPausesAreRead) {
  const auto set_pauses = [&](std::vector<std::uint64_t> milliseconds) {
    std::map<std::string, fake_corosync::CmapValue> statistics;
    for (std::size_t i = 0; i < milliseconds.size(); ++i) {
      const std::string prefix = "stats.schedmiss." + std::to_string(i);
      statistics[prefix + ".timestamp"] = milliseconds[i];
      statistics[prefix + ".delay"] = 1.0F;
    }
    set(statistics);
  };
  const auto read = [&] {
    std::vector<std::int64_t> times;
    for (const SchedulingPause& pause : reader_.totem().pauses) {
      times.push_back(pause.at.time_since_epoch() / 1ms);
    }
    return times;
  };
  using Times = std::vector<std::int64_t>;
  set_pauses({});
  EXPECT_EQ(read(), Times{});
  const auto before = fake_corosync::calls("cmap_get");
  EXPECT_EQ(read(), Times{});
  const auto without_pauses = fake_corosync::calls("cmap_get") - before;
  set_pauses({12, 11});
  EXPECT_EQ(read(), (Times{12, 11}));
  const auto start = fake_corosync::calls("cmap_get");
  EXPECT_EQ(read(), (Times{12, 11}));
  EXPECT_EQ(fake_corosync::calls("cmap_get") - start, without_pauses) << "no more keys";
  set_pauses({15, 14, 13, 12, 11});
  EXPECT_EQ(read(), (Times{15, 14, 13, 12, 11}));
  set_pauses({25, 24, 23, 22, 21, 20, 19, 18, 17, 16});
  EXPECT_EQ(read(), (Times{25, 24, 23, 22, 21, 20, 19, 18, 17, 16}));
  set_pauses({26, 25, 24, 23, 22, 21, 20, 19, 18, 17});
  EXPECT_EQ(read(), (Times{26, 25, 24, 23, 22, 21, 20, 19, 18, 17}));
  set_pauses({27});
  EXPECT_EQ(read(), Times{27}) << "corosync has cleared the others";
}

TEST_F(StatisticsReaderTest, ANetworkWithoutAFaultIsReadAsSuch) {
  set({{"stats.srp.firewall_enabled_or_nic_failure", std::uint8_t{0}}});
  EXPECT_EQ(reader_.totem().network_fault, false);
}

TEST_F(StatisticsReaderTest, OnlyTheKeysOfKnetShowThatItRuns) {
  set({{"stats.srp.mcast_retx", std::uint64_t{1}}});
  EXPECT_FALSE(reader_.runs_knet());
  set({{"stats.knet.handle.tx_crypt_packets", std::uint64_t{0}}});
  EXPECT_TRUE(reader_.runs_knet());
}

TEST_F(StatisticsReaderTest, ReadsTheStatisticsMap) {
  fake_corosync::change([](Cluster& cluster) {
    cluster.cmap["stats.srp.mcast_retx"] = std::uint64_t{1};
    cluster.statistics["stats.srp.mcast_retx"] = std::uint64_t{2};
  });
  EXPECT_EQ(reader_.totem().retransmits, 2U);
}

}  // namespace
}  // namespace corosync_exporter::watch
