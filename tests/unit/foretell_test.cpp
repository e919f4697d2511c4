// SPDX-License-Identifier: Apache-2.0
#include "model/foretell.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

#include "stories.h"
#include "votequorum_model.h"

namespace corosync_exporter::model {

void PrintTo(const Foretold& foretold, std::ostream* out) {
  *out << "{outlook " << static_cast<int>(foretold.outlook) << " cause "
       << static_cast<int>(foretold.cause) << " left " << foretold.votes_left << " required "
       << foretold.votes_required << " present " << foretold.votes_present << "}";
}

namespace {

using namespace std::chrono_literals;

TEST(ForetellTest, ACleanStopLowersTheVotesThatDefineATie) {
  Votequorum daemon{{1, 1, 1, 1}};
  daemon.allow_downscale = true;
  daemon.tie_breaker = TieBreaker{};
  daemon.start();
  daemon.stop({NodeId{4}}, Stop::crash);
  ASSERT_TRUE(daemon.quorate);
  EXPECT_EQ(foretell(known(daemon), {NodeId{3}}, Stop::clean),
            (Foretold{.outlook = Outlook::unknown,
                      .cause = Cause::allow_downscale,
                      .votes_left = 2,
                      .votes_required = 3,
                      .votes_present = 3}));
  daemon.stop({NodeId{3}}, Stop::clean);
  EXPECT_FALSE(daemon.quorate) << "corosync 3.1.7 decides the same";
}

TEST(ForetellTest, TwoRemainingNodesMayHaveLostQuorumInBetween) {
  Votequorum daemon{{1, 1, 1, 1}};
  daemon.two_node = true;
  daemon.start();
  EXPECT_EQ(foretell(known(daemon), {NodeId{4}}, Stop::clean).outlook, Outlook::quorate);
  EXPECT_EQ(foretell(known(daemon), {NodeId{3}, NodeId{4}}, Stop::clean).cause, Cause::several);
}

TEST(ForetellTest, AfterTheWindowTheAnswerIsKnownAgain) {
  Votequorum daemon{{1, 1, 1, 1}};
  daemon.last_man_standing = true;
  daemon.start();
  const auto outlook = [&](std::vector<NodeId> leaving) {
    return foretell(known(daemon), leaving, Stop::clean).outlook;
  };
  EXPECT_EQ(outlook({NodeId{4}}), Outlook::quorate);
  EXPECT_EQ(outlook({NodeId{3}, NodeId{4}}), Outlook::lost);
  daemon.stop({NodeId{4}}, Stop::clean);
  EXPECT_EQ(outlook({NodeId{3}}), Outlook::unknown);
  daemon.window_ends();
  EXPECT_EQ(outlook({NodeId{3}}), Outlook::quorate);
}

// Until cfg is read again after a restart of corosync.
TEST(ForetellTest, TheFormerIdOfThisNodeIsNotAsked) {
  Story story = quorate();
  story.read(LocalNodeRead{NodeId{9}});
  EXPECT_EQ(foretell(View{story.state(), story.now().steady}, {}, Stop::clean).cause,
            Cause::not_read);
}

// ---- Quorum devices ----------------------------------------------------------------------------

// The device votes on each member.
Partition with_device(std::uint32_t members, Partition::Device device, std::uint32_t required) {
  Partition partition{.expected = members + device.votes, .required = required};
  for (std::uint32_t i = 1; i <= members; ++i) {
    partition.members[NodeId{i}] = 1;
    device.voting_on.push_back(NodeId{i});
  }
  device.rules = {.algorithm = DeviceRules::Algorithm::ffsplit, .configured_nodes = members};
  partition.device = std::move(device);
  return partition;
}

TEST(ForetellTest, TheDeviceGivesTheMissingVotesOnlyIfItsRulesAreKnown) {
  Partition two = with_device(2, {.votes = 1, .cast = 1}, 2);
  EXPECT_EQ(foretell(two, {NodeId{1}}, Stop::clean), (Foretold{.outlook = Outlook::quorate,
                                                               .cause = Cause::device,
                                                               .votes_left = 1,
                                                               .votes_required = 2,
                                                               .votes_present = 2}));
  two.device->rules.reset();
  EXPECT_EQ(foretell(two, {NodeId{1}}, Stop::clean).cause, Cause::not_read);
  EXPECT_EQ(foretell(two, {NodeId{1}, NodeId{2}}, Stop::clean).cause, Cause::nobody_left);
}

TEST(ForetellTest, ADeviceThatIsNotNeededOrNotEnoughDoesNotMatter) {
  const Partition four = with_device(4, {.votes = 1, .cast = 1}, 3);
  EXPECT_EQ(foretell(four, {NodeId{1}}, Stop::clean).outlook, Outlook::quorate);
  EXPECT_EQ(foretell(four, {NodeId{1}, NodeId{2}}, Stop::clean).cause, Cause::device);
  EXPECT_EQ(foretell(four, {NodeId{1}, NodeId{2}, NodeId{3}}, Stop::clean).outlook, Outlook::lost);
}

TEST(ForetellTest, ADeviceDecidesOnlyForNodesOnWhichItVotes) {
  Partition two = with_device(2, {.votes = 1, .cast = 1}, 2);
  two.device->voting_on = {NodeId{1}};
  EXPECT_EQ(foretell(two, {NodeId{1}}, Stop::clean).outlook, Outlook::lost);
  EXPECT_EQ(foretell(two, {NodeId{2}}, Stop::clean).cause, Cause::device);
}

TEST(ForetellTest, ADeviceWithMasterWinsMayDecideWithTooFewVotes) {
  Partition four = with_device(4, {.votes = 1, .cast = 1, .master_wins = true}, 3);
  four.device->rules->algorithm = DeviceRules::Algorithm::lms;
  EXPECT_EQ(foretell(four, {NodeId{1}, NodeId{2}, NodeId{3}}, Stop::clean).cause,
            Cause::vote_uncertain);
}

// ---- Unreadable rules --------------------------------------------------------------------------

TEST(ForetellTest, WithoutTheRulesTheResultOfATieIsUnknown) {
  Partition four = with_device(4, {}, 3);
  four.device.reset();
  four.auto_tie_breaker = true;
  four.members.erase(NodeId{4});
  EXPECT_EQ(foretell(four, {NodeId{1}}, Stop::clean).cause, Cause::not_read);
  four.rules = QuorumRules{};
  EXPECT_EQ(foretell(four, {NodeId{1}}, Stop::clean), (Foretold{.outlook = Outlook::lost,
                                                                .cause = Cause::tie_breaker,
                                                                .votes_left = 2,
                                                                .votes_required = 3,
                                                                .votes_present = 3}));
  EXPECT_EQ(foretell(four, {NodeId{2}}, Stop::clean).cause, Cause::tie_breaker);
  EXPECT_EQ(foretell(four, {NodeId{2}}, Stop::clean).outlook, Outlook::quorate);
  four.rules->tie_breaker.kind = TieBreaker::Kind::unknown;
  EXPECT_EQ(foretell(four, {NodeId{2}}, Stop::clean).outlook, Outlook::unknown);
}

// ---- Questions about a ClusterState ------------------------------------------------------------

Votes three_votes(std::uint32_t present) {
  Votes votes{.expected = 3, .highest_expected = 3, .present = present, .required = 2};
  for (std::uint32_t i = 1; i <= 3; ++i) {
    votes.nodes[NodeId{i}] = {.votes = 1, .qdevice = Qdevice{}};
  }
  return votes;
}

Story read(Story story, std::uint32_t present = 3) {
  story.read(VotesRead{three_votes(present)}).read(ConfigurationRead{}).read(LocalNodeRead{id(1)});
  return story;
}

Foretold asked(const Story& story, const std::vector<std::string>& stopping) {
  return foretell(View{story.state(), story.now().steady}, stopping, Stop::clean);
}

TEST(ForetellTest, OneOfThreeMayStopAndTwoMustNot) {
  const Story story = read(three_quorate());
  EXPECT_EQ(asked(story, {"2"}), (Foretold{.outlook = Outlook::quorate,
                                           .cause = Cause::votes,
                                           .votes_left = 2,
                                           .votes_required = 2,
                                           .votes_present = 3}));
  EXPECT_EQ(asked(story, {"2", "3"}).outlook, Outlook::lost);
}

TEST(ForetellTest, ThereIsNoAnswerUntilTheConfigurationWasRead) {
  Story story = three_quorate();
  story.read(VotesRead{three_votes(3)}).read(LocalNodeRead{id(1)});
  const Foretold unknown{.outlook = Outlook::unknown, .cause = Cause::not_read};
  EXPECT_EQ(asked(story, {"beta"}), unknown);
  EXPECT_EQ(asked(story, {"2"}), unknown) << "the node list may lack a member";
  ConfigurationRead names;
  for (const NodeId member : ids({1, 2, 3})) {
    names.nodes[member] = {.name = "node" + to_string(member), .configured = true};
  }
  EXPECT_EQ(asked(story.read(names), {"node2"}).outlook, Outlook::quorate);
  EXPECT_THROW((void)asked(story, {"beta"}), NoSuchMember);
}

Reachability with_links(bool first, bool second) {
  return {.reachable = true,
          .links = {{0, {.enabled = true, .connected = first}},
                    {1, {.enabled = true, .connected = second}}}};
}

TEST(ForetellTest, ANameStandsForAllMembersThatHaveIt) {
  ConfigurationRead names;
  names.nodes = {{id(1), {.name = "alpha", .configured = true}},
                 {id(2), {.name = "twin", .configured = true}},
                 {id(3), {.name = "twin", .configured = true}}};
  const Story story = read(three_quorate()).read(names);
  EXPECT_EQ(asked(story, {"twin"}), asked(story, {"2", "3"}));
  EXPECT_EQ(asked(story, {"twin", "3"}).outlook, Outlook::lost);
}

TEST(ForetellTest, AnUnreachableMemberIsNoReasonForAYes) {
  Story story = read(three_quorate());
  story.read(ReachabilityRead{{{id(2), with_links(true, true)}, {id(3), {.reachable = false}}}});
  EXPECT_EQ(asked(story, {"2"}), (Foretold{.outlook = Outlook::unknown,
                                           .cause = Cause::unreachable,
                                           .votes_left = 2,
                                           .votes_required = 2,
                                           .votes_present = 3}));
  EXPECT_EQ(asked(story, {"3"}).outlook, Outlook::quorate) << "it may stop itself";
  EXPECT_EQ(asked(story, {"1", "2"}).outlook, Outlook::lost);
  story.read(ReachabilityRead{{{id(2), with_links(true, true)}, {id(3), with_links(true, false)}}});
  EXPECT_EQ(asked(story, {"2"}).outlook, Outlook::quorate);
}

TEST(ForetellTest, ThereIsNoYesWhileCorosyncIsBusy) {
  Story story = read(three_quorate());
  story.then(ReadingInterrupted{.source = Source::votequorum});
  EXPECT_EQ(asked(story, {"2"}).outlook, Outlook::unknown);
  EXPECT_EQ(asked(story, {"2"}).cause, Cause::busy);
  EXPECT_EQ(asked(story, {"2", "3"}).outlook, Outlook::lost);
  story = read(story);
  EXPECT_EQ(asked(story, {"2"}).outlook, Outlook::quorate);
  story.then(ReadingInterrupted{.source = Source::cfg});
  EXPECT_EQ(asked(story, {"2"}).cause, Cause::busy) << "a member may be unreachable";
}

TEST(ConcernsTest, ANodeThatRemainsAloneNeedsNoLinks) {
  Story story = read(three_quorate());
  story.node_list({.ring = ring(1, 12), .members = ids({1, 2}), .left = ids({3})});
  story.verdict(true, ring(1, 12)).wait(2min).read(configuration(three_nodes()));
  story.read(ReachabilityRead{{{id(2), with_links(false, true)}}});
  EXPECT_EQ(concerns_about(View{story.state(), story.now().steady}, {"1"}, story.now().steady),
            Concerns{});
}

TEST(ConcernsTest, AreOnlyAboutTheRemainingNodes) {
  Story story = read(three_quorate());
  const auto concerns = [&](const std::string& stopping) {
    return concerns_about(View{story.state(), story.now().steady}, {stopping}, story.now().steady);
  };
  story.read(ReachabilityRead{{{id(2), with_links(true, true)}, {id(3), with_links(false, true)}}});
  EXPECT_EQ(concerns("2").on_last_link, std::vector<std::string>{"3"});
  EXPECT_EQ(concerns("3"), Concerns{}) << "the concern must not be about the node that stops";
  EXPECT_EQ(concerns("1").on_last_link, std::vector<std::string>{"3"});
  story.read(
      ReachabilityRead{{{id(2), with_links(false, true)}, {id(3), with_links(false, true)}}});
  EXPECT_EQ(concerns("1").on_last_link, (std::vector<std::string>{"2", "3"}))
      << "the reason may be a switch";
  EXPECT_EQ(concerns("2").on_last_link, std::vector<std::string>{"3"});
  story.read(ReachabilityRead{{{id(2), with_links(true, true)}, {id(3), with_links(false, true)}}});

  const Duration age = 12s;
  story.node_list({.ring = ring(1, 12), .members = ids({1, 2, 3})}).verdict(true, ring(1, 12));
  story.wait(age);
  EXPECT_GE(concerns("3").membership_age, age);
  story.wait(1min);
  EXPECT_EQ(concerns("3"), Concerns{});
  EXPECT_EQ(concerns_about(View{Story{}.state(), SteadyTime{}}, {"2"}, SteadyTime{}), Concerns{})
      << "not connected";
}

// Two nodes with a quorum device, whose daemon runs on some of them.
TEST(ForetellTest, ADeviceCountsOnlyForTheNodeThatRunsIt) {
  const auto outlook = [](std::initializer_list<std::uint32_t> runs_on, const std::string& leaves) {
    Story story = Story{}
                      .connect()
                      .node_list({.ring = ring(1, 8), .members = ids({1, 2})})
                      .verdict(true, ring(1, 8));
    return asked(read_two_with_device(story, ids(runs_on)), {leaves}).outlook;
  };
  EXPECT_EQ(outlook({}, "1"), Outlook::lost);
  EXPECT_EQ(outlook({}, "2"), Outlook::lost);
  EXPECT_EQ(outlook({2}, "1"), Outlook::quorate);
  EXPECT_EQ(outlook({2}, "2"), Outlook::lost);
  EXPECT_EQ(outlook({1, 2}, "2"), Outlook::quorate);
}

TEST(ForetellTest, NothingIsForetoldFromAnUnknownState) {
  EXPECT_EQ(asked(Story{}, {"1"}).cause, Cause::not_connected);
  EXPECT_EQ(asked(three_quorate(), {"1"}).cause, Cause::not_read);
  Story story = read(three_quorate());
  EXPECT_EQ(asked(read(three_quorate(), 2), {"1"}).cause, Cause::not_read) << "old votes";
  Story isolated = read(three_quorate());
  isolated.then(RingActivityRead{{.tokens = 9, .joins = 9}});
  EXPECT_EQ(asked(isolated, {"1"}).cause, Cause::forming) << "the membership may be old";
  story.node_list({.ring = ring(1, 12), .members = ids({1, 2})});
  EXPECT_EQ(asked(story, {"1"}).cause, Cause::forming);
  story.verdict(false, ring(1, 12));
  EXPECT_EQ(asked(story, {"1"}).cause, Cause::no_quorum);
  story.wait(16s);
  EXPECT_EQ(asked(story, {"1"}).cause, Cause::not_connected) << "silent";
}

}  // namespace
}  // namespace corosync_exporter::model
