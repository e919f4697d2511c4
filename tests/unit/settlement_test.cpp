// SPDX-License-Identifier: Apache-2.0
// The membership is settled only with proof.
#include <gmock/gmock.h>

#include <optional>
#include <string>
#include <vector>

#include "model/foretell.h"
#include "model/view.h"
#include "print_model.h"
#include "stories.h"

namespace corosync_exporter::model {
namespace {

class SettlementTest : public ::testing::Test {
 protected:
  SettlementTest() { configure(3s); }

  void configure(std::chrono::milliseconds token, bool has_device = false, std::size_t nodes = 3) {
    ConfigurationRead reading = configuration(three_nodes());
    reading.info.transport = transport;
    reading.running = RunningConfiguration{.nodes = std::vector<ListedNode>(nodes),
                                           .token_timeout = token,
                                           .consensus_timeout = token * 6 / 5,
                                           .fail_recv_const = 2500,
                                           .merge_timeout = merge};
    story.then(has_device ? with_device(reading) : reading);
  }
  // One poll, after so many more tokens.
  void poll(std::uint64_t tokens = 15, Duration later = 5s) {
    counters.tokens += tokens;
    story.wait(later).then(NewestRingRead{newest}).then(RingActivityRead{counters});
  }
  void settle() {
    poll();
    poll();
    ASSERT_EQ(said(), "settled");
  }
  void form_unannounced() {
    counters.joins += 4;
    ++counters.rings;
    newest.sequence += 4;
  }
  void announce() { form(story, newest, true, ids({1, 2, 3})); }

  [[nodiscard]] std::string said() const {
    const SteadyTime now = story.now().steady;
    const View view{story.state(), now};
    const auto unsettled = view.unsettled_for(now);
    if (!unsettled) {
      return view.is_settled() ? "settled" : "unknown";
    }
    return (view.is_overdue(now) ? "overdue " : "unsettled ") + std::to_string(*unsettled / 1s);
  }
  [[nodiscard]] std::vector<std::string_view> told() const {
    std::vector<std::string_view> kinds;
    for (const auto& entry : story.timeline().entries()) {
      kinds.push_back(name_of(entry->told.front().change.kind));
    }
    return kinds;
  }

  std::string transport = "knet";
  std::chrono::milliseconds merge = 200ms;
  Story story = three_quorate();
  RingActivity counters{.tokens = 100, .joins = 10, .rings = 2};
  RingId newest = ring(1, 8);
};

TEST_F(SettlementTest, WithUdpTokensProveNothingUnlessMessagesArriveToo) {
  const auto after = [&](std::uint64_t detects, std::uint64_t messages, std::uint64_t again) {
    counters.merge_detects_received += detects;
    counters.messages_received = counters.messages_received.value_or(0) + messages;
    counters.retransmits += again;
    poll();
    return said();
  };
  settle();
  EXPECT_EQ(after(0, 0, 0), "settled") << "knet carries both in the same way";
  for (const char* const udp : {"udp", "udpu"}) {
    transport = udp;
    configure(3s);
    EXPECT_EQ(after(5, 0, 0), "settled") << "an idle ring";
    EXPECT_EQ(after(0, 0, 0), "unknown");
    EXPECT_EQ(after(0, 100, 5), "settled") << "a busy one that loses some";
    EXPECT_EQ(after(0, 101, 100), "unknown") << "it hears only itself";
  }
  merge = 10s;
  configure(3s);
  EXPECT_EQ(after(1, 0, 0), "settled");
  EXPECT_EQ(after(0, 0, 0), "settled") << "the next merge detect is not due";
}

TEST_F(SettlementTest, TheVerdictFromBeforeTheConnectionProvesNothing) {
  EXPECT_EQ(said(), "unknown");
  poll();
  EXPECT_EQ(said(), "unknown");
  poll(0, 250ms);
  EXPECT_EQ(said(), "unknown");
  poll(1, 500ms);
  EXPECT_EQ(said(), "settled");
}

TEST_F(SettlementTest, AProofGetsOldAlthoughCorosyncAnswers) {
  settle();
  story.wait(10s).then(Answered{.at = story.now().steady}).wait(5s);
  EXPECT_EQ(said(), "settled");
  story.wait(1ms);
  EXPECT_EQ(said(), "unknown");
}

TEST_F(SettlementTest, WithoutTokensItIsUnknown) {
  settle();
  poll(0);
  EXPECT_EQ(said(), "unknown");
  poll();
  EXPECT_EQ(said(), "settled");
}

TEST_F(SettlementTest, TokensProveNothingWhileCorosyncSuspectsTheNetwork) {
  settle();
  counters.network_fault = true;
  poll();
  EXPECT_EQ(said(), "unknown");
}

TEST_F(SettlementTest, AnIdleRingMayHoldItsTokenForLongerThanAPoll) {
  configure(30s);
  settle();
  for (int polls = 0; polls < 3; ++polls) {
    poll(0);
    EXPECT_EQ(said(), "settled");
  }
  poll(0);
  EXPECT_EQ(said(), "unknown");
}

TEST_F(SettlementTest, AnOrdinaryChangeEndsWithItsVerdictAndIsNoEvent) {
  settle();
  counters.joins += 40;
  poll(3);
  EXPECT_EQ(said(), "unsettled 0");
  story.wait(3s);
  form_unannounced();
  announce();
  EXPECT_EQ(said(), "settled");
  for (int polls = 0; polls < 5; ++polls) {
    poll();
    EXPECT_EQ(said(), "settled");
  }
  EXPECT_THAT(told(), ::testing::ElementsAre("connected"));
}

TEST_F(SettlementTest, ANodeThatHearsNothingSendsJoinsForEver) {
  settle();
  for (const char* const expected : {"unsettled 0", "unsettled 5", "overdue 10", "overdue 15"}) {
    counters.joins += 100;
    poll(0);
    EXPECT_EQ(said(), expected);
  }
  form_unannounced();
  announce();
  EXPECT_EQ(said(), "settled");
  EXPECT_THAT(told(),
              ::testing::ElementsAre("connected", "membership_unsettled", "membership_settled"));
}

TEST_F(SettlementTest, TheLengthOfAChangeIsALowerBoundUnlessAProofPrecedesIt) {
  const auto end_of_a_long_change = [&] {
    for (int polls = 0; polls < 4; ++polls) {
      counters.joins += 100;
      poll(0);
    }
    form_unannounced();
    announce();
    EXPECT_EQ(told().back(), "membership_settled");
    return story.timeline().entries().back()->told.front().change;
  };
  EXPECT_TRUE(end_of_a_long_change().is_at_least);
  settle();
  EXPECT_FALSE(end_of_a_long_change().is_at_least);
}

TEST_F(SettlementTest, TokensProveNothingWhileARingRecoversOrItsSyncIsStuck) {
  settle();
  counters.joins += 4;
  poll();
  poll();
  EXPECT_EQ(said(), "unsettled 5");
  form_unannounced();
  poll();
  poll();
  poll();
  EXPECT_EQ(said(), "overdue 20");
}

TEST_F(SettlementTest, ARecoveryIsNoticedAlthoughItsJoinsCameBeforeTheConnection) {
  const auto read = [&](std::uint64_t tokens, std::uint64_t recoveries, std::uint64_t rings) {
    Totem totem;
    totem.received[TotemMessage::token] = tokens;
    totem.transmitted[TotemMessage::join] = 10;
    totem.entered = {{TotemPhase::operational, rings}, {TotemPhase::recovery, recoveries}};
    counters = activity_of(totem).value_or(RingActivity{});
    poll(0);
    return said();
  };
  EXPECT_EQ(read(100, 2, 2), "unknown");
  EXPECT_EQ(read(102, 3, 2), "unsettled 0");
  EXPECT_EQ(read(104, 3, 2), "unsettled 5");
  newest.sequence += 4;
  announce();
  EXPECT_EQ(read(120, 4, 3), "settled");
  EXPECT_EQ(read(135, 4, 3), "settled");
}

TEST_F(SettlementTest, TokensProveNothingInARecoveryThatBeganBeforeTheConnection) {
  counters.open_recoveries = 1;
  for (int polls = 0; polls < 5; ++polls) {
    counters.merge_detects_received += 7;  // from a node that has a ring of its own
    poll();
    EXPECT_EQ(said(), "unknown");
  }
  counters.open_recoveries = 0;
  ++counters.rings;
  newest.sequence += 4;
  announce();
  settle();
}

TEST_F(SettlementTest, NorInOneThatFollowsAnAnnouncedRingWithinAPoll) {
  settle();
  form_unannounced();
  announce();
  counters.open_recoveries = 1;
  poll();
  poll();
  EXPECT_EQ(said(), "unknown");
}

TEST_F(SettlementTest, ARecoveryThatWasGivenUpBeforeTheConnectionCannotOutlastItsLimit) {
  counters.open_recoveries = 1;
  poll();
  poll(2500);
  EXPECT_EQ(said(), "unknown");
  poll(1);
  EXPECT_EQ(said(), "settled");
  settle();
}

TEST_F(SettlementTest, TheLeaderOfTheRingKnowsThatAtOnce) {
  counters.open_recoveries = 1;
  poll();
  ++counters.merge_detects_sent;
  poll();
  EXPECT_EQ(said(), "settled");
}

TEST_F(SettlementTest, AndSoDoesTheOtherOfTwoNodes) {
  configure(3s, false, 2);
  counters.open_recoveries = 1;
  poll();
  poll();
  EXPECT_EQ(said(), "unknown");
  ++counters.merge_detects_received;
  poll();
  EXPECT_EQ(said(), "settled");
}

TEST_F(SettlementTest, ARecoveryThatIsGivenUpUnderItsEyesLeavesNoDoubt) {
  settle();
  counters.joins += 4;
  counters.open_recoveries = 1;
  poll();
  EXPECT_EQ(said(), "unsettled 0");
  form_unannounced();
  announce();
  settle();
}

// As when one node does not hear another. On real corosync, one of these syncs may end by chance.
TEST_F(SettlementTest, TokensProveNothingWhileEachSyncIsCutShortByANewRing) {
  settle();
  for (const char* const expected : {"unsettled 0", "unsettled 5", "overdue 10", "overdue 15"}) {
    form_unannounced();
    form_unannounced();
    poll();
    EXPECT_EQ(said(), expected);
  }
  EXPECT_THAT(told(), ::testing::Contains("membership_unsettled"));
  announce();
  EXPECT_EQ(said(), "settled");
}

TEST_F(SettlementTest, ARingThatFollowsAnAnnouncedOneWithinAPollIsNoticed) {
  settle();
  form_unannounced();
  announce();
  form_unannounced();
  poll();
  poll();
  EXPECT_EQ(said(), "unsettled 5");
}

TEST_F(SettlementTest, TheVerdictOfAnOlderRingEndsNothing) {
  settle();
  form_unannounced();
  const RingId older = newest;
  form_unannounced();
  poll();
  form(story, older, true, ids({1, 2, 3}));
  EXPECT_EQ(said(), "unsettled 0");
}

TEST_F(SettlementTest, TokensProveNothingWhileTheNewestRingCannotBeRead) {
  settle();
  form_unannounced();
  for (int polls = 0; polls < 4; ++polls) {
    counters.tokens += 15;
    story.wait(5s).then(RingActivityRead{counters});
  }
  EXPECT_EQ(said(), "unknown");
}

TEST_F(SettlementTest, AConnectionThatIsMadeInAStuckSyncSeesIt) {
  story.disconnect().connect().node_list({.ring = ring(1, 12), .members = ids({1, 2})});
  story.verdict(true, ring(1, 8)).wait(7s);
  EXPECT_EQ(said(), "overdue 7");
}

TEST_F(SettlementTest, ASyncMayWaitForAQuorumDevice) {
  configure(3s, true);
  form_unannounced();
  for (int polls = 0; polls < 8; ++polls) {
    poll();
  }
  EXPECT_EQ(said(), "unsettled 35");
  poll();
  EXPECT_EQ(said(), "overdue 40");
}

TEST_F(SettlementTest, CountersOfCorosync2MayBeOlderThanTheVerdict) {
  counters.lag = 2s;
  settle();
  newest.sequence += 4;
  announce();
  counters.joins += 4;
  poll(3, 1s);
  EXPECT_EQ(said(), "settled");
  ++counters.rings;
  poll();
  poll();
  EXPECT_EQ(said(), "settled");
}

TEST_F(SettlementTest, ClearedCountersAreNoChange) {
  settle();
  counters = {};
  poll();
  poll();
  EXPECT_EQ(said(), "settled");
}

TEST_F(SettlementTest, AYesNeedsProofButANoDoesNot) {
  const auto cause_for = [&](const std::vector<std::string>& names) {
    story.read(VotesRead{votes(3, ids({1, 2, 3}))}).read(LocalNodeRead{id(1)});
    story.then(SourceRead{Source::cmap});
    return foretell(View{story.state(), story.now().steady}, names, Stop::clean).cause;
  };
  EXPECT_EQ(cause_for({"node2"}), Cause::no_proof);
  EXPECT_EQ(cause_for({"node2", "node3"}), Cause::votes);
  settle();
  EXPECT_EQ(cause_for({"node2"}), Cause::votes);
  form_unannounced();
  poll();
  EXPECT_EQ(cause_for({"node2"}), Cause::forming);
}

TEST_F(SettlementTest, TheRecordShowsNothingAsCurrentThatIsNot) {
  settle();
  story.read(VotesRead{votes(3, ids({1, 2, 3}))}).read(TotemRead{totem()});
  EXPECT_EQ(stamp_of(story.state(), story.now().steady).quorum, QuorumState::held);
  EXPECT_EQ(sample_of(story.state(), story.now().steady).token_interval, 303ms);
  form_unannounced();
  poll();
  poll();
  const Stamp stamp = stamp_of(story.state(), story.now().steady);
  EXPECT_EQ(stamp.quorum, QuorumState::unknown);
  EXPECT_EQ(stamp.unsettled_for, 5s);
  EXPECT_EQ(sample_of(story.state(), story.now().steady), Sample{.retransmits = 21});
}

TEST_F(SettlementTest, ASampleHasNoVotesFromBeforeTheMembership) {
  settle();
  story.read(VotesRead{votes(3, ids({1, 2, 3}))}).wait(1s);
  form(story, ring(1, 12), true, ids({1, 2}), {}, ids({3}));
  EXPECT_EQ(sample_of(story.state(), story.now().steady), Sample{.members = 2});
}

}  // namespace
}  // namespace corosync_exporter::model
