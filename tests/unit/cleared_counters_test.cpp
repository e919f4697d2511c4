// SPDX-License-Identifier: Apache-2.0
#include "watch/cleared_counters.h"

#include <gtest/gtest.h>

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

}  // namespace
}  // namespace corosync_exporter::watch
