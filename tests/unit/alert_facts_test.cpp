// SPDX-License-Identifier: Apache-2.0
// The facts that the alerts compare with a threshold, as a scrape shows them.
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "exposition/renderer.h"
#include "page_text.h"
#include "stories.h"

namespace corosync_exporter::model {
namespace {

using exposition::Self;

constexpr auto absent = std::nullopt;

// In whole seconds, because each step of a story takes a millisecond.
std::optional<double> shown(const Story& story, const std::string& series, const Self& self = {}) {
  const PageText page = read_page(exposition::Renderer{exposition::Build{}}.text(
      std::make_shared<const ClusterState>(story.state()), story.now().steady, self, {}));
  return page.has(series) ? std::optional{std::round(page.at(series))} : absent;
}

// Time passes, and corosync answers.
Story& pass(Story& story, Duration duration) {
  return story.wait(duration).then(Answered{.at = story.now().steady});
}

Story& become(Story& story, std::uint64_t sequence, const std::vector<NodeId>& members) {
  const View before{story.state(), story.now().steady};
  std::vector<NodeId> left = ids({2, 3});
  std::erase_if(left, [&](NodeId node) {
    return before.member(node) != true || std::ranges::count(members, node) != 0;
  });
  form(story, ring(1, sequence), members.size() > 1, members, {}, left);
  return read(story, votes(static_cast<std::uint32_t>(members.size()), members));
}

Story started_with(const std::vector<NodeId>& members) {
  Story story;
  return become(story.connect(), 8, members);
}

std::optional<double> overdue(const Story& story) {
  return shown(story, "corosync_quorum_overdue_seconds");
}

TEST(QuorumOverdueTest, CountsFromALoss) {
  Story story = started_with(ids({1, 2, 3}));
  EXPECT_EQ(overdue(story), 0);
  EXPECT_EQ(overdue(pass(become(story, 12, ids({1})), 7s)), 7);
  EXPECT_EQ(overdue(pass(become(story, 16, ids({1})), 7s)), 14);
  EXPECT_EQ(overdue(become(story, 20, ids({1, 2}))), 0);
}

TEST(QuorumOverdueTest, AStartHasNinetySeconds) {
  Story story = started_with(ids({1}));
  EXPECT_EQ(overdue(pass(story, 89s)), absent);
  EXPECT_EQ(overdue(pass(story, 4s)), absent);  // 3 would end the alert of the cluster
  EXPECT_EQ(overdue(pass(story, 4s)), 7);
}

TEST(QuorumOverdueTest, GoesOnIfCorosyncEndsWithoutQuorum) {
  Story story = started_with(ids({1, 2, 3}));
  pass(become(story, 12, ids({1})), 7s);
  EXPECT_EQ(overdue(story.disconnect().wait(20s)), 27);
}

TEST(QuorumOverdueTest, AStartThatEndsEarlySaysNothing) {
  Story story = started_with(ids({1}));
  EXPECT_EQ(overdue(pass(story, 5s).disconnect().wait(10min)), absent);
}

TEST(QuorumOverdueTest, FollowsTheEndOfCorosyncOnlyIfTheOthersNeededIt) {
  EXPECT_EQ(overdue(started_with(ids({1, 2, 3})).disconnect().wait(1min)), absent);
  EXPECT_EQ(overdue(started_with(ids({1, 2})).disconnect().wait(10s)), absent);
  EXPECT_EQ(overdue(started_with(ids({1, 2})).disconnect().wait(1min)), 50);
}

TEST(QuorumOverdueTest, IsUnknownIfCorosyncMayBeRunning) {
  Story story = started_with(ids({1, 2}));
  EXPECT_EQ(overdue(Story{story}.wait(1min)), absent);  // it hangs
  EXPECT_EQ(overdue(story.disconnect().then(ConnectFailed{refused}).wait(1min)), absent);
}

TEST(LostSinceStartTest, TellsALossFromTheWaitAfterAStart) {
  const auto lost_since = [](const Story& story) {
    return shown(story, "corosync_quorum_lost_since_start");
  };
  Story story = started_with(ids({1}));
  EXPECT_EQ(lost_since(become(story, 12, ids({1, 2}))), 0);
  EXPECT_EQ(lost_since(become(become(story, 16, ids({1})), 20, ids({1, 2}))), 1);
  EXPECT_EQ(lost_since(story.disconnect()), absent);
  EXPECT_EQ(lost_since(become(story.connect(), 24, ids({1, 2}))), 0);
}

TEST(DownSecondsTest, CountsOnlyWhileCorosyncDoesNotRun) {
  const std::string down = "corosync_down_seconds";
  Story story = started_with(ids({1, 2, 3}));
  EXPECT_EQ(shown(story, down), 0);
  EXPECT_EQ(shown(Story{story}.wait(1min), down), absent);  // it hangs
  story.disconnect().wait(5s).then(ConnectFailed{not_running()}).wait(5s);
  EXPECT_EQ(shown(story, down), 10);
  EXPECT_EQ(shown(story, down, {.call_in_flight = 11s}), absent);
  EXPECT_EQ(shown(story.then(ConnectFailed{refused}), down), absent);
  EXPECT_EQ(shown(story.then(ConnectFailed{not_running()}).wait(2s), down), 2);
}

TEST(AtRiskTest, NeedsQuorumAndSomethingMissing) {
  const std::string risk = "corosync_quorum_at_risk";
  EXPECT_EQ(shown(started_with(ids({1, 2, 3})), risk), 0);
  EXPECT_EQ(shown(started_with(ids({1, 2})), risk), 1);
  EXPECT_EQ(shown(started_with(ids({1})), risk), absent);
}

TEST(NodeMissingTest, CountsOnlyTheTimeWithQuorum) {
  const std::string missing = R"(corosync_node_missing_seconds{node_id="3",node="node3"})";
  Story story = started_with(ids({1, 2, 3}));
  EXPECT_EQ(shown(pass(story, 4s), missing), absent);
  EXPECT_EQ(shown(pass(become(story, 12, ids({1, 2})), 6s), missing), 6);
  EXPECT_EQ(shown(pass(become(story, 16, ids({1})), 6s), missing), absent);
  EXPECT_EQ(shown(pass(become(story, 20, ids({1, 2})), 3s), missing), 3);
}

const std::string rejoin_of_3 = R"(corosync_node_rejoin_ring{node_id="3",node="node3"})";

Story& lose_3(Story& story, std::uint64_t sequence) {
  return form(story, ring(1, sequence), true, ids({1, 2}), {}, ids({3}));
}
Story& get_3(Story& story, std::uint64_t sequence) {
  return form(story, ring(1, sequence), true, ids({1, 2, 3}), ids({3}));
}

TEST(RejoinTest, NamesTheRingOfTheReturnWhileTheNodeIsAMember) {
  Story story = started_with(ids({1, 2, 3}));
  EXPECT_EQ(shown(lose_3(story, 12), rejoin_of_3), absent);
  EXPECT_EQ(shown(get_3(pass(story, 1h), 16), rejoin_of_3), 16);
  EXPECT_EQ(shown(story, R"(corosync_node_rejoin_ring{node_id="2",node="node2"})"), absent);
  EXPECT_EQ(shown(become(story, 20, ids({1, 3})), rejoin_of_3), 16);
  EXPECT_EQ(shown(become(story, 24, ids({1, 2})), rejoin_of_3), absent);
  EXPECT_EQ(shown(get_3(story, 28), rejoin_of_3), 28);
}

TEST(RejoinTest, ANodeMayLeaveAndJoinInOneRing) {
  Story story = started_with(ids({1, 2, 3}));
  form(story, ring(1, 12), true, ids({1, 2, 3}), ids({3}), ids({3}));
  EXPECT_EQ(shown(story, rejoin_of_3), 12);
}

TEST(RejoinTest, NeedsOneConnectionFromTheDepartureOn) {
  Story first_join = started_with(ids({1, 2}));
  EXPECT_EQ(shown(get_3(first_join, 12), rejoin_of_3), absent);

  Story story = started_with(ids({1, 2, 3}));
  become(lose_3(story, 12).disconnect().connect(), 16, ids({1, 2}));
  EXPECT_EQ(shown(get_3(story, 20), rejoin_of_3), absent);
  EXPECT_EQ(shown(get_3(lose_3(story, 24), 28), rejoin_of_3), 28);
  EXPECT_EQ(shown(Story{story}.wait(1min), rejoin_of_3), absent);  // corosync is silent
  EXPECT_EQ(shown(story.disconnect(), rejoin_of_3), absent);
  EXPECT_EQ(shown(become(story.connect(), 28, ids({1, 2, 3})), rejoin_of_3), absent);
}

TEST(RejoinTest, EndsAfterTenMinutesAlthoughThePageIsKept) {
  Story story = started_with(ids({1, 2, 3}));
  pass(get_3(lose_3(story, 12), 16), 10min - 1s);
  const auto state = std::make_shared<const ClusterState>(story.state());
  exposition::Renderer renderer{exposition::Build{}};
  const auto page_after = [&](Duration time) {
    return read_page(renderer.text(state, story.now().steady + time, {}, {}));
  };
  EXPECT_TRUE(page_after(0s).has(rejoin_of_3));
  EXPECT_FALSE(page_after(1s).has(rejoin_of_3));
  EXPECT_EQ(page_after(1s).at("corosync_up"), 1);
}

TEST(LinkTroubleTest, OnlyLinksToMembersCount) {
  const auto with = [](std::initializer_list<bool> connected) {
    Reachability node{.reachable = true};
    for (const bool is : connected) {
      node.links[static_cast<LinkNumber>(node.links.size())] = {.enabled = true, .connected = is};
    }
    return started_with(ids({1, 2})).read(ReachabilityRead{{{id(2), node}, {id(3), node}}});
  };
  const std::string down = R"(corosync_member_link_down{node_id="2",node="node2",link="1"})";
  const std::string last = R"(corosync_member_last_link{node_id="2",node="node2",link="0"})";
  const Story one_left = with({true, false});
  EXPECT_EQ(shown(one_left, down), 1);
  EXPECT_EQ(shown(one_left, last), 1);
  EXPECT_EQ(shown(one_left, R"(corosync_member_link_down{node_id="3",node="node3",link="1"})"),
            absent);
  EXPECT_EQ(shown(one_left, R"(corosync_member_last_link{node_id="3",node="node3",link="0"})"),
            absent);
  EXPECT_EQ(shown(with({true, false, true}), down), 1);
  EXPECT_EQ(shown(with({true, false, true}), last), absent);
  EXPECT_EQ(shown(with({true}), last), absent);
}

TEST(LocalNodeTest, ComesFromTheRecordUntilCorosyncAnswers) {
  Replay replay;
  replay.take(
      {.what = model::Setup{.node_id = id(7), .node = "old", .cluster = "before", .nodes = 5}});
  const Self self{.storage = Storage{.history = std::make_shared<const History>(replay.history())}};
  const std::string recorded =
      R"(corosync_local_node_info{cluster_name="before",node_id="7",node="old"})";
  const Story waiting = Story{}.then(ConnectFailed{not_running()});
  EXPECT_EQ(shown(waiting, recorded), absent);
  EXPECT_EQ(shown(waiting, recorded, self), 1);
  EXPECT_EQ(shown(waiting, "corosync_nodes", self), 5);

  const Story answered = started_with(ids({1, 2})).disconnect();
  EXPECT_EQ(shown(answered, recorded, self), absent);
  EXPECT_EQ(shown(answered, "corosync_nodes", self), 3);
}

}  // namespace
}  // namespace corosync_exporter::model
