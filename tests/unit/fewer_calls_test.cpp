// SPDX-License-Identifier: Apache-2.0
// Counters that are not read each time are never old, and calm costs few calls.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <initializer_list>
#include <map>
#include <optional>
#include <random>
#include <stdexcept>
#include <string>

#include "print_model.h"
#include "watch/link_traffic.h"
#include "watch/totem_counters.h"

namespace corosync_exporter::watch {
namespace {

// Counts as knet does.
class LinkTrafficTest : public ::testing::Test {
 protected:
  void count(const std::string& direction, const std::string& kind, std::uint64_t bytes) {
    ++keys[direction + "_" + kind + "_packets"];
    keys[direction + "_" + kind + "_bytes"] += bytes;
    keys[direction + "_total_bytes"] += bytes;
  }
  void count_calm() {
    for (const char* const direction : {"rx", "tx"}) {
      count(direction, "data", 128);
      count(direction, "ping", ping_bytes);
      count(direction, "pong", ping_bytes);
    }
  }
  LinkTraffic::Counters refreshed(LinkTraffic& reader) {
    calls = 0;
    return reader.refresh(
        [this](const std::string& key) {
          ++calls;
          return keys[key];
        },
        now);
  }
  LinkTraffic::Counters read_whole() {
    LinkTraffic fresh;
    return refreshed(fresh);
  }

  std::map<std::string, std::uint64_t> keys;
  SteadyTime now{};
  std::uint64_t ping_bytes = 80;
  int calls = 0;
  LinkTraffic traffic;
};

TEST_F(LinkTrafficTest, CalmCostsHalfOfTheCalls) {
  count_calm();
  refreshed(traffic);
  EXPECT_EQ(calls, 24);
  count_calm();
  const auto counters = refreshed(traffic);
  EXPECT_EQ(calls, 12);
  EXPECT_EQ(counters.at(model::Traffic::pong).transmit_bytes, 160);
}

TEST_F(LinkTrafficTest, ACounterThatMovesWithoutItsTotalIsReadWithinAMinute) {
  refreshed(traffic);
  ++keys["tx_pmtu_errors"];
  for (int poll = 1; poll <= 12; ++poll) {
    now += std::chrono::seconds{5};
    EXPECT_EQ(refreshed(traffic).at(model::Traffic::pmtu).transmit_errors, poll == 12 ? 1 : 0);
  }
}

TEST_F(LinkTrafficTest, LatePollsAddNoWholeReading) {
  count_calm();
  refreshed(traffic);
  for (int poll = 1; poll <= 4; ++poll) {
    now += std::chrono::milliseconds{15'010};
    count_calm();
    refreshed(traffic);
    EXPECT_EQ(calls, poll == 4 ? 24 : 12);
  }
}

TEST_F(LinkTrafficTest, EachReadingEqualsAWholeOneWhateverHappens) {
  std::mt19937 random{1};
  const std::array<std::string, 4> kinds{"data", "ping", "pong", "pmtu"};
  for (int reading = 0; reading < 2000; ++reading) {
    for (auto events = random() % 6; events > 0; --events) {
      const std::string& kind = kinds.at(random() % kinds.size());
      const auto what = random() % 100;
      if (what == 0) {
        keys.clear();  // stats.clear.knet
      } else if (what == 1) {
        ping_bytes = 56 + 8 * (random() % 6);  // another cipher
      } else if (what < 6) {
        ++keys["tx_" + kind + "_errors"];
        ++keys["tx_total_errors"];
      } else if (what < 10) {
        ++keys["tx_" + kind + "_retries"];
        ++keys["rx_total_retries"];
      } else {
        const bool is_probe = kind == "ping" || kind == "pong";
        count(what % 2 == 0 ? "rx" : "tx", kind, is_probe ? ping_bytes : 64 + random() % 1400);
      }
    }
    ASSERT_EQ(refreshed(traffic), read_whole()) << "reading " << reading;
  }
}

TEST_F(LinkTrafficTest, APacketThatComesDuringAReadingIsInTheNextOne) {
  for (const char* const direction : {"rx", "tx"}) {
    for (const char* const kind : {"data", "ping", "pong", "pmtu"}) {
      for (int position = 0; position < 24; ++position) {
        count_calm();
        count(direction, "pmtu", 1400);
        int call = 0;
        const auto crossed = [&](const std::string& key) {
          if (call++ == position) {
            count(direction, kind, ping_bytes);
          }
          return keys[key];
        };
        static_cast<void>(traffic.refresh(crossed, now));
        ASSERT_EQ(refreshed(traffic), read_whole())
            << direction << " " << kind << " before call " << position;
      }
    }
  }
}

class TotemCountersTest : public ::testing::Test {
 protected:
  TotemCountersTest() {
    for (int reading = 0; reading < 3; ++reading) {
      refresh();
    }
  }
  void refresh() {
    calls = 0;
    keys["orf_token_rx"] += has_token ? 1 : 0;
    counters.refresh(
        [this](const TotemStatistic& row) {
          if (row.key == failing) {
            throw std::runtime_error{"cancelled"};
          }
          ++calls;
          return keys[std::string{row.key}];
        },
        {now, is_in_trouble, has_token_apart}, scope);
  }
  // Raises these counters, and expects that the next reading has all values.
  void expect_after(std::initializer_list<const char*> raised) {
    for (const char* const key : raised) {
      ++keys[key];
    }
    refresh();
    for (const auto& [key, value] : keys) {
      const auto* const row = std::ranges::find(totem_statistics, key, &TotemStatistic::key);
      ASSERT_NE(row, totem_statistics.end()) << key;
      EXPECT_EQ(counters.at(*row), value) << key;
    }
  }

  std::map<std::string, std::uint64_t> keys;
  SteadyTime now{};
  bool is_in_trouble = false;
  bool has_token_apart = false;
  bool has_token = true;
  TotemCounters::Scope scope = TotemCounters::Scope::all;
  std::string failing;
  int calls = 0;
  TotemCounters counters;
};

TEST_F(TotemCountersTest, CalmCostsTwoThirdsOfTheCalls) {
  expect_after({"orf_token_rx", "memb_merge_detect_rx", "rx_msg_dropped"});
  EXPECT_EQ(calls, 20);
  EXPECT_EQ(keys.size(), 29);
}

TEST_F(TotemCountersTest, TheProofThatACalmRingWorksCostsFourCalls) {
  scope = TotemCounters::Scope::of_the_ring;
  refresh();
  EXPECT_EQ(calls, 4);
  expect_after({"memb_join_tx", "recovery_entered", "memb_merge_detect_tx"});
}

TEST_F(TotemCountersTest, OnlyWithUdpEachPollAsksWhetherMessagesArrive) {
  for (const auto& [each, more] :
       {std::pair{TotemCounters::Scope::all, 1}, {TotemCounters::Scope::of_the_ring, 3}}) {
    counters = TotemCounters{slow_after({.has_slow_pace = true})};
    keys.clear();
    scope = each;
    has_token_apart = false;
    for (int reading = 0; reading < 4; ++reading) {
      refresh();
    }
    const int with_knet = calls;
    has_token_apart = true;
    expect_after({"memb_merge_detect_rx", "mcast_rx", "mcast_retx"});
    EXPECT_EQ(calls, with_knet + more);
  }
}

TEST_F(TotemCountersTest, WithTheSlowPaceNoCounterIsOlderThanThreePolls) {
  counters = TotemCounters{slow_after({.has_slow_pace = true})};
  refresh();
  refresh();
  int all_calls = 0;
  for (int poll = 0; poll < 36; ++poll) {
    ++keys["orf_token_tx"];
    ++keys["mcast_retx"];
    now += std::chrono::seconds{5};
    refresh();
    all_calls += calls;
    EXPECT_EQ(counters.at("mcast_retx"), keys["mcast_retx"]);
    EXPECT_LE(keys["orf_token_tx"] - counters.at("orf_token_tx").value(), 2U);
  }
  EXPECT_LE(all_calls, 36 * 8 + 12 * 12 + 3 * 9);
  is_in_trouble = true;
  ++keys["mtt_rx_token"];
  refresh();
  EXPECT_EQ(counters.at("mtt_rx_token"), keys["mtt_rx_token"]);
}

TEST_F(TotemCountersTest, FollowsEachStepOfANewRing) {
  expect_after({"operational_token_lost", "gather_entered", "memb_join_tx", "memb_join_rx"});
  expect_after({});
  expect_after({});
  expect_after({"commit_entered", "memb_commit_token_tx"});
  expect_after({"memb_commit_token_rx", "recovery_entered"});
  expect_after({});
  expect_after({});
  expect_after({"operational_entered", "mcast_tx"});
}

TEST_F(TotemCountersTest, SeesARecoveryWhoseJoinsCameBeforeTheFirstReading) {
  counters = TotemCounters{slow_after({.has_slow_pace = true})};
  has_token = false;
  for (int reading = 0; reading < 3; ++reading) {
    refresh();
  }
  has_token = true;
  expect_after({"recovery_entered"});
  refresh();
  expect_after({"memb_merge_detect_tx", "memb_merge_detect_rx"});
}

TEST_F(TotemCountersTest, FollowsANodeThatHearsNothingNotEvenItself) {
  for (const char* const sent : {"token_hold_cancel_tx", "mcast_tx", "mcast_retx"}) {
    expect_after({sent});
  }
  expect_after({"operational_token_lost", "gather_entered", "memb_join_tx"});
  expect_after({"consensus_timeouts", "gather_token_lost", "memb_join_tx"});
}

TEST_F(TotemCountersTest, ReadsEachCounterWithinAMinuteWhateverThePollInterval) {
  for (const int seconds : {5, 25, 50}) {
    for (int round = 0; round < 3; ++round) {
      ++keys["commit_token_lost"];
      for (int passed = seconds; passed <= 60; passed += seconds) {
        now += std::chrono::seconds{seconds};
        refresh();
      }
      EXPECT_EQ(counters.at("commit_token_lost"), keys["commit_token_lost"]) << seconds;
    }
  }
}

TEST_F(TotemCountersTest, AReadingThatFailedHalfWayHidesNothing) {
  ++keys["memb_join_tx"];
  ++keys["consensus_timeouts"];
  failing = "gather_entered";
  EXPECT_THROW(refresh(), std::runtime_error);
  failing.clear();
  expect_after({});
}

}  // namespace
}  // namespace corosync_exporter::watch
