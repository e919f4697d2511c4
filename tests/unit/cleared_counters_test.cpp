// SPDX-License-Identifier: Apache-2.0
#include "watch/cleared_counters.h"

#include <gtest/gtest.h>

#include "print_model.h"
#include "watch/totem_statistics.h"

namespace corosync_exporter::watch {
namespace {

using namespace model;

std::uint64_t failures_after(ClearedCounters& counters, std::uint64_t downs, std::uint64_t ups,
                             std::uint64_t pings) {
  std::map<LinkId, LinkStatistics> links{
      {{},
       {.downs = downs, .ups = ups, .traffic = {{Traffic::ping, {.transmit_packets = pings}}}}}};
  counters.carry_on(links);
  return failures_of(links.begin()->second);
}

TEST(ClearedCountersTest, AFailureOfALinkCountsOnceWheneverTheCountersAreCleared) {
  ClearedCounters counters;
  EXPECT_EQ(failures_after(counters, 1, 1, 100), 0U);
  EXPECT_EQ(failures_after(counters, 1, 1, 5), 1U) << "cleared, down and up between two readings";
  EXPECT_EQ(failures_after(counters, 1, 1, 10), 1U);
  EXPECT_EQ(failures_after(counters, 0, 0, 1), 1U);
  EXPECT_EQ(failures_after(counters, 1, 0, 6), 2U);

  ClearedCounters late;
  EXPECT_EQ(failures_after(late, 0, 0, 1), 0U);
  EXPECT_EQ(failures_after(late, 1, 0, 6), 1U);
}

TEST(ClearedCountersTest, TheTokensShowThatTotemsCountersWereCleared) {
  ClearedCounters counters;
  const auto timeouts_after = [&](std::uint64_t tokens, std::uint64_t timeouts) {
    Totem totem{.received = {{TotemMessage::token, tokens}},
                .consensus_timeouts = timeouts,
                .ipc_closed = 9};
    counters.carry_on(totem);
    EXPECT_EQ(totem.ipc_closed, 9U);
    return totem.consensus_timeouts;
  };
  EXPECT_EQ(timeouts_after(100, 1), 1U);
  EXPECT_EQ(timeouts_after(10, 1), 2U);
  EXPECT_EQ(timeouts_after(20, 1), 2U);
}

TEST(ClearedCountersTest, EachCounterOfTotemGoesOnAndNoGaugeDoes) {
  ClearedCounters counters;
  const auto after = [&](std::uint64_t number) {
    Totem totem;
    for (const TotemStatistic& row : totem_statistics) {
      row.place.put(totem, number);
    }
    counters.carry_on(totem);
    return totem;
  };
  after(100);
  const Totem cleared = after(1);
  for (const TotemStatistic& row : totem_statistics) {
    EXPECT_EQ(row.place.get(cleared), row.type == TotemStatistic::Type::counter ? 101U : 1U)
        << row.key;
  }
}

TEST(ClearedCountersTest, ThePingsShowThatTheTrafficWasCleared) {
  ClearedCounters counters;
  const auto data_after = [&](std::uint64_t pings, const TrafficCounters& data) {
    std::map<LinkId, LinkStatistics> links{
        {{}, {.traffic = {{Traffic::data, data}, {Traffic::ping, {.transmit_packets = pings}}}}}};
    counters.carry_on(links);
    return links.begin()->second.traffic.at(Traffic::data);
  };
  EXPECT_EQ(data_after(100, {1, 2, 3, 4, 5, 6}), (TrafficCounters{1, 2, 3, 4, 5, 6}));
  EXPECT_EQ(data_after(5, {10, 20, 30, 40, 50, 60}), (TrafficCounters{11, 22, 33, 44, 55, 66}));
  EXPECT_EQ(data_after(6, {11, 21, 31, 41, 51, 61}), (TrafficCounters{12, 23, 34, 45, 56, 67}));
}

}  // namespace
}  // namespace corosync_exporter::watch
