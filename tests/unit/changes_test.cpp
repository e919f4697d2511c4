// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <vector>

#include "model/apply.h"
#include "print_model.h"
#include "story.h"

namespace corosync_exporter::model {
namespace {

using namespace std::chrono_literals;

// The changes that an event causes after a story.
std::vector<Change> changes_of(const Story& before, const Event& event, Duration later = 1ms) {
  Story now = before;
  now.wait(later);
  ClusterState state = now.state();
  return apply(state, event, now.now().steady);
}

Story three_connected() {
  return Story{}.connect().node_list({.ring = ring(1, 8), .members = ids({1, 2, 3})});
}

using Changes = std::vector<Change>;

TEST(ChangesTest, AConnectionIsReportedOnceItIsSynced) {
  EXPECT_EQ(changes_of(Story{}, Connected{.has_provider = true}), Changes{});
  EXPECT_EQ(changes_of(three_connected(), QuorumNotified{.quorate = true, .ring = ring(1, 8)}),
            Changes{{.kind = ChangeKind::connected}});
}

TEST(ChangesTest, WithoutAProviderTheNodeListCompletesAConnection) {
  EXPECT_EQ(changes_of(Story{}.connect(false), NodeListNotified{.ring = ring(1, 8)}),
            Changes{{.kind = ChangeKind::connected}});
}

TEST(ChangesTest, AFailureToConnectIsReportedOncePerReason) {
  Story story;
  const Changes told{{.kind = ChangeKind::connection_failed, .failure = refused}};
  EXPECT_EQ(changes_of(story, ConnectFailed{refused}), told);
  EXPECT_EQ(changes_of(story.then(ConnectFailed{refused}), ConnectFailed{refused}), Changes{});
  const Changes other{{.kind = ChangeKind::connection_failed, .failure = lost}};
  EXPECT_EQ(changes_of(story, ConnectFailed{lost}), other);
}

// Corosync accepts the connection, and closes it before any notification.
TEST(ChangesTest, ACorosyncThatDropsConnectionsIsReportedOnce) {
  Story story;
  const Changes told{{.kind = ChangeKind::connection_failed, .failure = lost}};
  EXPECT_EQ(changes_of(story.connect(), Disconnected{lost}), told);
  EXPECT_EQ(changes_of(story.then(Disconnected{lost}).connect(), Disconnected{lost}), Changes{});
}

TEST(ChangesTest, ALostConnectionIsReportedWithItsReason) {
  const Changes told{{.kind = ChangeKind::disconnected, .failure = lost}};
  EXPECT_EQ(changes_of(three_quorate(), Disconnected{lost}), told);
}

TEST(ChangesTest, AConnectionLostBeforeItIsSyncedHasFailed) {
  const Changes told{{.kind = ChangeKind::connection_failed, .failure = lost}};
  EXPECT_EQ(changes_of(three_connected(), Disconnected{lost}), told);
}

TEST(ChangesTest, AReasonIsNotReportedAgainWhenReconnectingFails) {
  EXPECT_EQ(changes_of(three_quorate().disconnect(), ConnectFailed{lost}), Changes{});
}

TEST(ChangesTest, SilenceIsReportedWithoutAnyEvent) {
  const Story story = three_quorate();
  const SteadyTime then = story.now().steady;
  ClusterState state = story.state();
  EXPECT_EQ(fall_silent(state, then + 15s), std::nullopt);
  EXPECT_EQ(fall_silent(state, then + 16s),
            (Change{.kind = ChangeKind::fell_silent, .lasted = 16s, .is_at_least = true}));
  EXPECT_EQ(fall_silent(state, then + 17s), std::nullopt);
}

TEST(ChangesTest, AStepOfTheClockIsReportedOnceWithItsSize) {
  ClusterState state = three_quorate().state();
  const auto at = [](Duration later, Duration put) {
    return Moment{.steady = beginning.steady + later, .system = beginning.system + later + put};
  };
  EXPECT_EQ(follow_clock(state, at(1h, 0s)), std::nullopt);
  EXPECT_EQ(follow_clock(state, at(1h, 50ms)), std::nullopt) << "both clocks take time to read";
  EXPECT_EQ(follow_clock(state, at(2h, 25h)),
            (Change{.kind = ChangeKind::clock_put_forward, .lasted = 25h}));
  EXPECT_EQ(follow_clock(state, at(3h, 25h)), std::nullopt);
  EXPECT_EQ(follow_clock(state, at(1h, 0s)), std::nullopt) << "an old reading that arrives late";
  EXPECT_EQ(follow_clock(state, at(4h, -10s)),
            (Change{.kind = ChangeKind::clock_put_back, .lasted = 25h + 10s}));
}

TEST(ChangesTest, ANotificationAfterSilenceIsReported) {
  EXPECT_EQ(changes_of(three_quorate().wait(16s), ExpectedVotesNotified{}),
            Changes{{.kind = ChangeKind::answers_again}});
}

// The connection is stale, but this has not been reported yet.
TEST(ChangesTest, SilenceThatEndsBeforeItsReportIsNotReported) {
  const Story story = three_quorate();
  ClusterState state = story.state();
  const SteadyTime later = story.now().steady + 16s;
  EXPECT_EQ(apply(state, ExpectedVotesNotified{}, later), Changes{});
  EXPECT_EQ(fall_silent(state, later), std::nullopt);
}

TEST(ChangesTest, AnOldAnswerThatArrivesLateDoesNotEndSilence) {
  Story story = three_quorate().wait(16s);
  EXPECT_EQ(changes_of(story, Answered{story.now().steady - 16s}), Changes{});
  EXPECT_EQ(changes_of(story, Answered{story.now().steady - 15500ms}), Changes{});
  EXPECT_EQ(changes_of(story, Answered{story.now().steady - 1s}),
            Changes{{.kind = ChangeKind::answers_again}});
}

TEST(ChangesTest, AConnectionIsReportedBeforeTheEndOfItsSilence) {
  EXPECT_EQ(
      changes_of(three_connected().wait(16s), QuorumNotified{.quorate = true, .ring = ring(1, 8)}),
      (Changes{{.kind = ChangeKind::connected}, {.kind = ChangeKind::answers_again}}));
}

TEST(ChangesTest, TheEndOfASilentConnectionIsNotAnAnswer) {
  const Changes told{{.kind = ChangeKind::disconnected, .failure = lost}};
  EXPECT_EQ(changes_of(three_quorate().wait(16s), Disconnected{lost}), told);
}

TEST(ChangesTest, LeavesAreReportedBeforeJoins) {
  const NodeListNotified event{
      .ring = ring(1, 12), .members = ids({1, 3, 4}), .joined = ids({4, 3}), .left = ids({2, 3})};
  const Changes told{{.kind = ChangeKind::nodes_left, .nodes = ids({2, 3})},
                     {.kind = ChangeKind::nodes_joined, .nodes = ids({3, 4})}};
  EXPECT_EQ(changes_of(three_quorate(), event), told);
}

TEST(ChangesTest, TheFirstNodeListReportsNoNodes) {
  EXPECT_EQ(changes_of(Story{}.connect(), NodeListNotified{.members = ids({1, 2})}), Changes{});
}

ConfigurationRead with_nodes(std::initializer_list<std::uint32_t> numbers) {
  ConfigurationRead reading;
  for (const NodeId node : ids(numbers)) {
    reading.nodes[node] = {.name = "node" + std::to_string(static_cast<std::uint32_t>(node)),
                           .configured = true};
  }
  return reading;
}

TEST(ChangesTest, RemovedNodesAreReportedByNameBeforeAddedNodes) {
  Story story = three_quorate();
  EXPECT_EQ(changes_of(story, with_nodes({1, 2, 3, 4})), Changes{}) << "this is the first reading";
  story.read(with_nodes({1, 2, 3, 4}));
  EXPECT_EQ(changes_of(story, with_nodes({1, 2, 3, 4})), Changes{});
  Changes told{
      {.kind = ChangeKind::nodes_removed, .nodes = ids({3, 4}), .names = {"node3", "node4"}},
      {.kind = ChangeKind::nodes_added, .nodes = ids({5})}};
  EXPECT_EQ(changes_of(story, with_nodes({1, 2, 5})), told);
  // Changes while the exporter was disconnected count, too, but their time is unknown.
  told[0].is_at_least = told[1].is_at_least = true;
  story.disconnect().connect().node_list({.ring = ring(1, 12), .members = ids({1})});
  EXPECT_EQ(changes_of(story, with_nodes({1, 2, 5})), told);
}

TEST(ChangesTest, ALossOfQuorumIsReported) {
  EXPECT_EQ(changes_of(three_quorate(), QuorumNotified{.quorate = false, .ring = ring(1, 12)}),
            Changes{{.kind = ChangeKind::quorum_lost}});
}

TEST(ChangesTest, ARegainIsReportedWithTheDurationOfTheLoss) {
  Story story = three_quorate();
  story.verdict(false, ring(1, 12)).wait(2s).verdict(true, ring(1, 16));
  story.verdict(false, ring(1, 20));
  EXPECT_EQ(changes_of(story, QuorumNotified{.quorate = true, .ring = ring(1, 24)}, 70ms),
            (Changes{{.kind = ChangeKind::quorum_regained, .lasted = 70ms}}));
}

TEST(ChangesTest, TheTimeInWhichCorosyncWasDownBelongsToTheLoss) {
  Story story = three_quorate();
  story.verdict(false, ring(1, 12)).wait(2s).disconnect().wait(1h).connect();
  story.node_list({.ring = ring(1, 12), .members = ids({1, 2, 3})}).verdict(false, ring(1, 12));
  EXPECT_EQ(changes_of(story, QuorumNotified{.quorate = true, .ring = ring(1, 12)}, 1s),
            (Changes{{.kind = ChangeKind::quorum_regained, .lasted = 1h + 3s}}));
}

TEST(ChangesTest, AnUnchangedVerdictIsNotReported) {
  EXPECT_EQ(changes_of(three_quorate(), QuorumNotified{.quorate = true, .ring = ring(1, 12)}),
            Changes{});
}

TEST(ChangesTest, ADifferentVerdictAfterAReconnectionIsReported) {
  Story story = three_quorate().disconnect().connect();
  story.node_list({.ring = ring(1, 20), .members = ids({1})});
  EXPECT_EQ(changes_of(story, QuorumNotified{.quorate = false, .ring = ring(1, 20)}),
            (Changes{{.kind = ChangeKind::connected}, {.kind = ChangeKind::quorum_lost}}));
}

TEST(ChangesTest, AFailedReadingIsReportedOnceUntilItRecovers) {
  const ReadingFailed failed{.source = Source::cmap, .failure = lost};
  Story story = three_quorate();
  const Changes told{{.kind = ChangeKind::source_failed, .source = Source::cmap, .failure = lost}};
  EXPECT_EQ(changes_of(story, failed), told);
  story.then(failed);
  EXPECT_EQ(changes_of(story, failed), Changes{});
  EXPECT_EQ(changes_of(story, ReadingFailed{.source = Source::cmap, .failure = refused}),
            Changes{});
  EXPECT_EQ(changes_of(story, SourceRead{Source::cmap}),
            (Changes{{.kind = ChangeKind::source_recovered, .source = Source::cmap}}));
}

TEST(ChangesTest, ReadingAPartOfASourceIsNotARecovery) {
  Story story = three_quorate();
  story.then(ReadingFailed{.source = Source::cmap, .failure = lost});
  EXPECT_EQ(changes_of(story, ConfigurationRead{}), Changes{});
}

TEST(ChangesTest, ASuccessfulReadingIsNotReported) {
  EXPECT_EQ(changes_of(three_quorate(), SourceRead{Source::cfg}), Changes{});
}

TEST(ChangesTest, ASuccessOfAnotherSourceIsNotARecovery) {
  Story story = three_quorate();
  story.then(ReadingFailed{.source = Source::cmap, .failure = lost});
  EXPECT_EQ(changes_of(story, SourceRead{Source::cfg}), Changes{});
}

TEST(ChangesTest, AFailedReadingIsForgottenWithItsConnection) {
  Story story = three_quorate();
  story.then(ReadingFailed{.source = Source::cmap, .failure = lost}).disconnect();
  story.connect();
  EXPECT_EQ(changes_of(story, SourceRead{Source::cmap}), Changes{});
}

// ---- Changes found by readings -----------------------------------------------------------------

ReachabilityRead links_to_2(bool first, bool second) {
  return {{{id(2),
            {.reachable = first || second,
             .links = {{0, {.enabled = true, .connected = first}},
                       {1, {.enabled = true, .connected = second}}}}}}};
}

TEST(ChangesTest, ALinkThatGoesDownOrComesUpIsReported) {
  Story story = three_quorate().then(links_to_2(true, false));
  EXPECT_EQ(changes_of(story, links_to_2(false, true)),
            (Changes{{.kind = ChangeKind::links_down, .links = {{id(2), 0}}},
                     {.kind = ChangeKind::links_up, .links = {{id(2), 1}}}}));
  EXPECT_EQ(changes_of(story, links_to_2(true, false)), Changes{});
}

TEST(ChangesTest, ALinkThatGoesDownWhileReadingsFailIsReportedAfterwards) {
  Story story = three_quorate().then(links_to_2(true, true));
  story.then(ReadingFailed{.source = Source::cfg, .failure = refused});
  EXPECT_EQ(changes_of(story, links_to_2(true, false)),
            (Changes{{.kind = ChangeKind::links_down, .links = {{id(2), 1}}}}));
}

TEST(ChangesTest, TheFirstReadingOfALinkIsNotAChange) {
  EXPECT_EQ(changes_of(three_quorate(), links_to_2(false, true)), Changes{});
  EXPECT_EQ(
      changes_of(three_quorate().then(ReachabilityRead{{{id(2), {}}}}), links_to_2(false, true)),
      Changes{});
  Story again = three_quorate().then(links_to_2(true, true)).disconnect().connect();
  EXPECT_EQ(changes_of(again, links_to_2(false, false)), Changes{});
}

ReachabilityRead mtus_to_2(std::uint32_t first, std::uint32_t second) {
  return {{{id(2),
            {.reachable = true,
             .links = {{0, {.enabled = true, .connected = true, .mtu_bytes = first}},
                       {1, {.enabled = true, .connected = true, .mtu_bytes = second}}}}}}};
}

TEST(ChangesTest, AChangedMtuIsReportedWithTheLargestStep) {
  Story story = three_quorate().then(mtus_to_2(1446, 1446));
  EXPECT_EQ(changes_of(story, mtus_to_2(1446, 1446)), Changes{});
  EXPECT_EQ(changes_of(story, mtus_to_2(1397, 1397)), Changes{}) << "encryption takes this much";
  EXPECT_EQ(changes_of(story, mtus_to_2(1200, 945)),
            (Changes{{.kind = ChangeKind::mtu_fell,
                      .links = {{id(2), 0}, {id(2), 1}},
                      .mtu_bytes = std::pair{1446U, 945U}}}));
  story.then(mtus_to_2(1446, 945));
  EXPECT_EQ(changes_of(story, mtus_to_2(1446, 947)), Changes{});
  EXPECT_EQ(changes_of(story, mtus_to_2(1446, 1446)),
            (Changes{{.kind = ChangeKind::mtu_rose,
                      .links = {{id(2), 1}},
                      .mtu_bytes = std::pair{945U, 1446U}}}));
}

TEST(ChangesTest, AnMtuThatStaysLowForADayCountsAsNormal) {
  Story story = three_quorate().then(mtus_to_2(1446, 1446)).then(mtus_to_2(1446, 945));
  const auto is_low = [&] {
    return has_low_mtu(story.state().present->reachability.map().at(id(2)).links.at(1));
  };
  story.wait(24h - 1ms).then(mtus_to_2(1446, 945));
  EXPECT_TRUE(is_low());
  story.wait(1ms);
  EXPECT_EQ(changes_of(story, mtus_to_2(1446, 945)), Changes{}) << "it has not risen";
  story.then(mtus_to_2(1446, 945));
  EXPECT_FALSE(is_low());
}

// This happens when corosync starts on this node or another, and when a link is added again.
TEST(ChangesTest, TheDayOfALowMtuRestartsIfItFallsFurther) {
  Story story = three_quorate().then(mtus_to_2(1446, 1446)).then(mtus_to_2(1446, 1200));
  const auto is_low = [&] {
    return has_low_mtu(story.state().present->reachability.map().at(id(2)).links.at(1));
  };
  story.wait(23h).then(mtus_to_2(1446, 945));
  story.wait(2h).then(mtus_to_2(1446, 945));
  EXPECT_TRUE(is_low());
  story.wait(22h).then(mtus_to_2(1446, 945));
  EXPECT_FALSE(is_low());
}

TEST(ChangesTest, AnMtuIsNotReportedWhileKnetSearchesForIt) {
  Story story = three_quorate().then(mtus_to_2(522, 469));
  EXPECT_EQ(changes_of(story, mtus_to_2(1446, 1397)), Changes{});
  story.then(mtus_to_2(1446, 1397));
  EXPECT_EQ(changes_of(story, mtus_to_2(522, 469)), Changes{});
}

TEST(ChangesTest, AQuorumDeviceThatStopsVotingIsReported) {
  const auto device = [](bool first, bool second) {
    Votes votes{.expected = 3};
    votes.nodes[id(1)].qdevice = Qdevice{.registered = true, .casting_vote = first};
    votes.nodes[id(2)].qdevice = Qdevice{.registered = true, .casting_vote = second};
    return VotesRead{votes};
  };
  Story story = three_quorate().then(device(true, false));
  EXPECT_EQ(changes_of(story, device(false, true)),
            (Changes{{.kind = ChangeKind::device_silent, .nodes = ids({1})},
                     {.kind = ChangeKind::device_votes, .nodes = ids({2})}}));
}

TEST(ChangesTest, ChangedExpectedVotesAreReported) {
  Story story = three_quorate();
  EXPECT_EQ(changes_of(story, VotesRead{{.expected = 3}}), Changes{});
  story.then(VotesRead{{.expected = 3}});
  EXPECT_EQ(changes_of(story, VotesRead{{.expected = 5}}),
            (Changes{{.kind = ChangeKind::expected_votes, .votes = std::pair{3U, 5U}}}));
}

}  // namespace
}  // namespace corosync_exporter::model
