// SPDX-License-Identifier: Apache-2.0
// From what corosync reports to the words of the answer, and to the warnings that belong to it.
#include "status/may_stop.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <ranges>
#include <string>
#include <vector>

#include "model/forced_quorum.h"
#include "status/json.h"
#include "status/page.h"
#include "status/status.h"
#include "stories.h"

namespace corosync_exporter::status {

using namespace model;

namespace {

using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using ::testing::StartsWith;

// A quorate partition of the nodes 1 to `members`, as node 1 sees it. Tests change the readings.
struct Seen {
  Votes votes{};
  ConfigurationRead reading = configuration({});
  RunningConfiguration running{.quorum = QuorumOptions{.lists_this_node = true}};

  Seen(std::uint32_t nodes, std::uint32_t members) {
    votes = {.expected = nodes, .present = members, .required = nodes / 2 + 1};
    for (std::uint32_t node = 1; node <= nodes; ++node) {
      reading.nodes[id(node)] = {.name = "node" + std::to_string(node),
                                 .configured = true,
                                 .addresses = {"10.0.0." + std::to_string(node)}};
      running.quorum->node_votes.push_back(1);
    }
    for (std::uint32_t node = 1; node <= members; ++node) {
      votes.nodes[id(node)] = {.votes = 1, .qdevice = Qdevice{}};
    }
  }

  Seen& with_device(const std::string& algorithm, std::uint32_t device_votes = 1) {
    reading.device = {.model = "net", .host = "arbiter", .algorithm = algorithm};
    votes.qdevice = device_votes;
    votes.expected += device_votes;
    votes.present += device_votes;
    votes.required = votes.expected / 2 + 1;
    for (auto& [node, voter] : votes.nodes) {
      voter.qdevice = {.registered = true, .alive = true, .casting_vote = true};
    }
    return *this;
  }

  [[nodiscard]] Story story() const {
    const auto members = std::views::keys(votes.nodes) | std::ranges::to<std::vector>();
    ConfigurationRead all = reading;
    all.running = running;
    Story story = Story{}.connect();
    form(story, ring(1, 8), true, members);
    return story.read(VotesRead{votes}).read(all).read(LocalNodeRead{id(1)});
  }

  template <class Ask>
  [[nodiscard]] auto viewed(Ask ask) const {
    const Story told = story();
    return ask(View{told.state(), told.now().steady}, told.now().steady);
  }

  // Such as "yes device".
  [[nodiscard]] std::string answer(const std::string& node, Stop how = Stop::clean) const {
    const Foretold foretold =
        viewed([&](const View& view, SteadyTime) { return foretell(view, {node}, how); });
    return (foretold.outlook == Outlook::quorate ? "yes "
            : foretold.outlook == Outlook::lost  ? "no "
                                                 : "unknown ") +
           std::string{name_of(foretold.cause)};
  }

  [[nodiscard]] std::vector<std::string> notes(const std::string& node) const {
    return viewed([&](const View& view, SteadyTime now) {
      return in_words(concerns_about(view, {node}, now));
    });
  }

  [[nodiscard]] std::uint64_t lowered_from() const {
    return viewed(
        [](const View& view, SteadyTime) { return expected_votes_lowered_from(view).value_or(0); });
  }

  [[nodiscard]] std::string page() const {
    const Story told = story();
    const Snapshot snapshot{.state = told.state(),
                            .timeline = std::make_shared<const Timeline>(told.timeline())};
    return status_page(status_of(snapshot, told.now()), {});
  }
};

TEST(MayStopTest, AMemberOutsideOfTheNodeListIsCountedAndPreventsAYes) {
  Seen seen{4, 4};
  seen.reading.nodes[id(4)] = {.name = "10.0.0.4"};
  EXPECT_EQ(seen.answer("node3"), "unknown unknown_member");
  EXPECT_EQ(seen.answer("4"), "yes votes") << "the others know each other";
  EXPECT_THAT(seen.page(), HasSubstr("4 nodes are members, but corosync.conf lists 3"));
  EXPECT_THAT(seen.page(), HasSubstr("10.0.0.4 (id 4) is a member, but is not in"));
}

// After a node has joined, the votes are read before the node list.
TEST(MayStopTest, ANewMemberPreventsAYesButIsNotCalledUnknownUntilTheNodeListIsRead) {
  Seen seen{4, 4};
  seen.reading.nodes.erase(id(4));
  EXPECT_EQ(seen.answer("node3"), "unknown not_read");
  EXPECT_EQ(seen.answer("4"), "yes votes") << "the others know each other";
  EXPECT_THAT(seen.page(), Not(HasSubstr("is a member, but is not in")));

  seen.votes.expected = 6;
  seen.votes.required = 4;
  EXPECT_EQ(seen.answer("node3"), "no votes") << "a no remains";
}

TEST(MayStopTest, WithoutANodeListNoMemberIsUnknown) {
  Seen seen{3, 3};
  for (auto& [node, configured] : seen.reading.nodes) {
    configured.configured = false;
  }
  EXPECT_EQ(seen.answer("node3"), "yes votes");
}

TEST(MayStopTest, OnlyKnownAlgorithmsOfTheModelNetGiveAYes) {
  for (const char* algorithm : {"", "ffsplit", "lms"}) {
    EXPECT_EQ(Seen(2, 2).with_device(algorithm).answer("node1"), "yes device") << algorithm;
  }
  EXPECT_EQ(Seen(2, 2).with_device("2nodelms").answer("node1"), "unknown vote_uncertain");
  EXPECT_EQ(Seen(3, 3).with_device("ffsplit", 2).answer("node1"), "unknown vote_uncertain");
  Seen seen = Seen{2, 2}.with_device("");
  seen.reading.device->model = "disk";
  EXPECT_EQ(seen.answer("node1"), "unknown vote_uncertain");
}

TEST(MayStopTest, TheNodeWithQnetdMustNotStopIfItsVoteIsNeeded) {
  Seen two = Seen{2, 2}.with_device("ffsplit");
  two.reading.device->host = "10.0.0.2";
  EXPECT_EQ(two.answer("node2"), "no qnetd_stops");
  EXPECT_EQ(two.answer("node1"), "yes device");
  Seen four = Seen{4, 4}.with_device("ffsplit");
  four.reading.device->host = "10.0.0.2";
  EXPECT_EQ(four.answer("node2"), "yes votes");
}

TEST(MayStopTest, AnAbsentNodeIsARivalOnlyWithLms) {
  EXPECT_EQ(Seen(4, 3).with_device("ffsplit").answer("node1"), "yes device");
  EXPECT_EQ(Seen(3, 2).with_device("lms", 2).answer("node1"), "unknown vote_contested");
}

TEST(MayStopTest, WaitForAllCountsWithLmsIfItIsInForceOrConfigured) {
  Seen in_force = Seen{2, 2}.with_device("lms");
  Seen configured = in_force;
  EXPECT_THAT(in_force.page(), Not(HasSubstr("proves nothing")));
  in_force.votes.wait_for_all = true;
  configured.running.quorum->wait_for_all = true;
  for (const Seen& seen : {in_force, configured}) {
    EXPECT_EQ(seen.answer("node1"), "unknown vote_unproven");
    EXPECT_THAT(seen.page(), HasSubstr("proves nothing"));
  }
  in_force.reading.device->algorithm = "ffsplit";
  EXPECT_EQ(in_force.answer("node1"), "yes device");
}

TEST(MayStopTest, AVoteThatMayBeLateIsUncertain) {
  Seen seen = Seen{2, 2}.with_device("ffsplit");
  seen.reading.device->heuristics_timeout = 15s;
  EXPECT_EQ(seen.answer("node1", Stop::crash), "yes device");
  seen.reading.device->timeout = 30s;
  EXPECT_EQ(seen.answer("node1", Stop::crash), "unknown vote_uncertain");
  EXPECT_EQ(seen.answer("node1", Stop::clean), "yes device");
  seen.reading.device->heuristics_timeout = 30s;
  EXPECT_EQ(seen.answer("node1", Stop::clean), "unknown vote_uncertain");
}

TEST(MayStopTest, ADeviceBesideAnOptionThatDisablesItIsUncertain) {
  Seen seen = Seen{2, 2}.with_device("ffsplit");
  seen.votes.last_man_standing = true;
  EXPECT_EQ(seen.answer("node1"), "unknown vote_uncertain");
}

TEST(MayStopTest, ADoubtTakesAwayTheCauseOnWhichScriptsGoAhead) {
  Story story = Seen{2, 2}.with_device("ffsplit").story();
  story.read(ReachabilityRead{{{id(2), {.reachable = false}}}});
  EXPECT_EQ(foretell(View{story.state(), story.now().steady}, {}, Stop::clean).cause,
            Cause::unreachable);
}

TEST(MayStopTest, ANoteSaysThatTheNodeMayNotComeBack) {
  const auto warns = [](const char* why) {
    return ElementsAre(AllOf(HasSubstr("the node may not come back"), HasSubstr(why)));
  };
  Seen failed{3, 3};
  EXPECT_THAT(failed.notes("node1"), IsEmpty());
  failed.running.last_reload_succeeded = false;
  EXPECT_THAT(failed.notes("node1"), warns("reload"));

  Seen refused{2, 2};
  refused.running.quorum->two_node = refused.running.quorum->has_device = true;
  EXPECT_THAT(refused.notes("node1"), warns("two_node"));

  Seen outdated{3, 3};
  outdated.reading.nodes[id(1)].version = 8;
  outdated.reading.nodes[id(2)].version = 7;
  outdated.reading.nodes[id(3)].version = 0;
  EXPECT_THAT(outdated.notes("node2"), warns("config_version is lower on node2"));
  EXPECT_THAT(outdated.notes("node1"), IsEmpty());
  EXPECT_THAT(outdated.notes("node3"), IsEmpty()) << "without a version, corosync compares none";
}

TEST(MayStopTest, ANoteSaysWhatIsNotKnownOfTheLinks) {
  Seen seen{3, 3};
  seen.running.links = 1;
  EXPECT_THAT(seen.notes("node2"), IsEmpty());
  seen.running.links = 2;
  EXPECT_THAT(seen.notes("node2"), ElementsAre("it is not known whether all links are up"));
  seen.reading.redundant_rings = {{.number = 0}, {.number = 1}};
  EXPECT_THAT(seen.notes("node2"), IsEmpty());
  seen.reading.redundant_rings.back().faulty = true;
  EXPECT_THAT(seen.notes("node2"), ElementsAre("one of the redundant rings is faulty"));
}

TEST(MayStopTest, OnlyTheStoppingNodeNotesThatItsLastReloadIsNotKnown) {
  Seen seen{3, 3};
  seen.running.may_reload_have_failed = true;
  EXPECT_THAT(seen.notes("node1"), ElementsAre(HasSubstr("not known whether the last reload")));
  EXPECT_THAT(seen.notes("node2"), IsEmpty());
}

TEST(MayStopTest, ANodeThatIsListedTwiceMayNotComeBackAndIsNotCalledMissing) {
  Seen seen{5, 4};
  seen.reading.nodes[id(5)].name = "node4";
  seen.running.nodes.resize(5);
  seen.running.listed_twice = {.kind = ListedTwice::Kind::name, .value = "node4"};
  EXPECT_THAT(seen.notes("node4"), ElementsAre(HasSubstr("may not come back: the node list has")));
  EXPECT_THAT(seen.page(), HasSubstr("the entry with id 5 (also named node4) is missing"));
}

TEST(MayStopTest, AnAddressThatKnetHasForTwoNodesIsListedTwice) {
  const auto notes_if_node3_is_at = [](const std::string& address) {
    const auto at = [](const std::string& remote) {
      const LinkStatus link{.enabled = true,
                            .connected = true,
                            .local_address = "10.0.0.1",
                            .remote_address = remote};
      return Reachability{.reachable = true, .links = {{LinkNumber{}, link}}};
    };
    Seen seen{3, 3};
    seen.running.nodes.resize(3);
    const Story story =
        seen.story().read(ReachabilityRead{{{id(2), at("10.0.0.2")}, {id(3), at(address)}}});
    const SteadyTime now = story.now().steady;
    return in_words(concerns_about(View{story.state(), now}, {"node3"}, now));
  };
  EXPECT_THAT(notes_if_node3_is_at("10.0.0.3"), IsEmpty());
  EXPECT_THAT(notes_if_node3_is_at("10.0.0.2"),
              ElementsAre(HasSubstr("10.0.0.2 twice (ids 2 and 3)")));
  EXPECT_THAT(notes_if_node3_is_at("10.0.0.1"),
              ElementsAre(HasSubstr("10.0.0.1 twice (ids 1 and 3)")));
}

TEST(MayStopTest, EachConcernHasItsCodeAndNamesItsSubject) {
  const auto note = [](const Concerns& concerns) {
    std::string all;
    for (const Note& one : notes_of(concerns)) {
      all += std::string{one.code} + ": " + one.text;
    }
    return all;
  };
  EXPECT_EQ(note({}), "");
  EXPECT_EQ(note({.membership_age = std::chrono::seconds{12}}),
            "membership_young: the membership changed 12 s ago");
  EXPECT_EQ(note({.on_last_link = {"a", "b"}}), "last_link: only one link each to a and b is up");
  EXPECT_THAT(note({.has_stuck_client = "a"}),
              StartsWith("client_stuck: a client of corosync on a does not read"));
  EXPECT_THAT(note({.reload_failed = true}),
              StartsWith("reload_failed: the node may not come back"));
  EXPECT_THAT(note({.next_start = NextStart{.not_compared = "of this", .is_pending = true}}),
              StartsWith("file_pending: corosync.conf is not compared, because of this"));
  EXPECT_THAT(note({.next_start = NextStart{.error = FileError{.reason = "a typo"}}}),
              AllOf(StartsWith("will_not_start: "), HasSubstr("a typo")));
  EXPECT_THAT(note({.next_start = NextStart{.unproven_lines = {"totem.netmtu: 1400"}}}),
              AllOf(StartsWith("line_unproven: "), HasSubstr("totem.netmtu: 1400")));
  EXPECT_THAT(note({.outdated = {"a"}}),
              AllOf(StartsWith("config_outdated: "), HasSubstr("is lower on a than")));
}

TEST(MayStopTest, AFailingDiskIsANoteOnlyIfItsNodeRemains) {
  const Story story = Seen{3, 3}.story();
  const auto notes = [&](const std::vector<std::string>& stopping, bool disk_fails) {
    const SteadyTime now = story.now().steady;
    return in_words(
        answer_about(View{story.state(), now}, stopping, now, {.disk_fails = disk_fails}).concerns);
  };
  EXPECT_THAT(notes({"node2"}, true), ElementsAre(StartsWith("the disk of node1 is")));
  EXPECT_THAT(notes({"node2"}, false), IsEmpty());
  EXPECT_THAT(notes({}, true), IsEmpty());
  EXPECT_THAT(notes({"node2", "node1"}, true), IsEmpty());
}

TEST(MayStopTest, WhatTheNextStartWouldDoIsANoteOnlyIfThisNodeStops) {
  const Story story =
      Seen{3, 3}.story().then(NextStartRead{NextStart{.error = FileError{.reason = "a typo"}}});
  const SteadyTime now = story.now().steady;
  const View view{story.state(), now};
  EXPECT_THAT(in_words(concerns_about(view, {"node1"}, now)), ElementsAre(HasSubstr("a typo")));
  EXPECT_THAT(in_words(concerns_about(view, {"node2"}, now)), IsEmpty());
}

TEST(MayStopTest, AHostNameThatFitsAnotherEntryIsANote) {
  NextStart next{.is_parsed = true,
                 .nodes = {{.id = id(2), .name = "db.west.example"},
                           {.id = id(1), .name = "db.east"},
                           {.name = "gamma", .links = {{0, "10.0.0.3"}}},
                           {.id = id(4), .links = {{0, "delta"}, {1, "spare"}}}}};
  const auto notes = [&](const std::string& host, const std::string& stopping = "node1") {
    const Story story = Seen{3, 3}.story().then(NextStartRead{next});
    const SteadyTime now = story.now().steady;
    return in_words(
        concerns_about(View{story.state(), now}, {stopping}, now, {.host_names = {"other", host}}));
  };
  const std::map<std::string, std::string> taken{
      {"db.west.example", "2"}, {"db", "2"}, {"gamma.example", "3"}, {"delta", "4"}};
  for (const auto& [host, node] : taken) {
    EXPECT_THAT(notes(host),
                ElementsAre(AllOf(HasSubstr("start as node " + node), HasSubstr(host))));
  }
  for (const char* const host : {"db.east", "db.east.example", "Gamma", "spare", ""}) {
    EXPECT_THAT(notes(host), IsEmpty()) << host;
  }
  EXPECT_THAT(notes("gamma", "node2"), IsEmpty());
  next.is_corosync_2 = true;
  EXPECT_THAT(notes("gamma"), IsEmpty());
}

TEST(MayStopTest, AnUnknownAnswerNamesWhatIsInDoubt) {
  const std::map<Cause, std::string> doubts{
      {Cause::tie_breaker, "which node breaks the tie"},
      {Cause::not_connected, "corosync does not answer"},
      {Cause::no_quorum, "has no quorum"},
      {Cause::forming, "a new membership is forming"},
      {Cause::not_read, "have been read yet"},
      {Cause::busy, "busy or hangs"},
      {Cause::no_proof, "no recent proof"},
      {Cause::unreachable, "another member is not reachable"},
      {Cause::unknown_member, "is not in the answering node's corosync.conf"},
      {Cause::vote_missing, "does not vote on each remaining node"},
      {Cause::vote_unproven, "even if qnetd is gone"},
      {Cause::vote_contested, "may vote for a missing node"},
      {Cause::vote_uncertain, "may or may not vote in time"},
      {Cause::last_man_standing, "last_man_standing may change"},
      {Cause::allow_downscale, "allow_downscale changes"},
      {Cause::several, "the order in which the nodes stop"}};
  for (const auto& [cause, doubt] : doubts) {
    EXPECT_THAT(in_words(Foretold{.cause = cause}),
                AllOf(StartsWith("unknown whether a stop is safe: "), HasSubstr(doubt)));
  }
}

TEST(MayStopTest, ANoteSaysThatTheConfigurationIsNotKnown) {
  const Story story = Seen{3, 3}.story().then(ReadingFailed{.source = Source::cmap});
  const SteadyTime now = story.now().steady;
  EXPECT_THAT(in_words(concerns_about(View{story.state(), now}, {}, now)),
              ElementsAre(HasSubstr("could not be read")));
}

TEST(MayStopTest, AYesThatReliesOnQnetdWaitsForItsAddress) {
  Seen seen = Seen{2, 2}.with_device("ffsplit");
  seen.reading.device->is_lookup_pending = true;
  EXPECT_EQ(seen.answer("node2"), "unknown not_read");
}

TEST(MayStopTest, ANoNamesTheMissingVoteOfTheDeviceIfThatWouldBeEnough) {
  const auto silent_on = [](Seen seen, const std::vector<std::uint32_t>& nodes) {
    seen.with_device("ffsplit").votes.present -= 1;
    for (const std::uint32_t node : nodes) {
      seen.votes.nodes[id(node)].qdevice->casting_vote = false;
    }
    return seen;
  };
  const auto words = [](const Seen& seen, const std::vector<std::string>& names) {
    return seen.viewed(
        [&](const View& view, SteadyTime) { return in_words(foretell(view, names, Stop::clean)); });
  };
  const std::string no = "must not stop: 1 of 2 votes would remain, 2 needed";
  for (const Seen& two : {silent_on({2, 2}, {1, 2}), silent_on({2, 2}, {1})}) {
    EXPECT_EQ(words(two, {"2"}), no + ", and the vote of the quorum device is missing");
    EXPECT_EQ(two.answer("2"), "no votes");
  }
  EXPECT_EQ(words({2, 2}, {"2"}), no);
  const Seen four = silent_on({4, 4}, {1, 2, 3, 4});
  EXPECT_EQ(words(four, {"2"}), "may stop: 3 of 4 votes would remain, 3 needed");
  EXPECT_EQ(words(four, {"2", "3", "4"}), "must not stop: 1 of 4 votes would remain, 3 needed");
  // It votes now, but ffsplit would refuse so few nodes.
  Seen heavy{4, 4};
  heavy.votes.nodes[id(1)].votes = 3;
  heavy.votes.expected = heavy.votes.present = 6;
  EXPECT_EQ(words(heavy.with_device("ffsplit"), {"2", "3", "4"}),
            "must not stop: 3 of 6 votes would remain, 4 needed");
}

TEST(MayStopTest, TheAnswerSaysWhereTheOtherExportersAre) {
  const std::string json = Seen{3, 2}.viewed([](const View& view, SteadyTime now) {
    return may_stop_json(answer_about(view, {"node2"}, now), view);
  });
  EXPECT_THAT(json, HasSubstr(R"("cluster_name":"production","ring":"1.8","local_node_id":1,)"
                              R"("member_ids":[1,2],"stopping_ids":[2],)"
                              R"("hosts":{"1":["10.0.0.1","node1"],"2":["10.0.0.2","node2"]}})"));
}

Seen lowered_to(Seen seen, std::uint32_t by_hand) {
  seen.reading.rules.least_expected = by_hand;
  seen.votes.expected = by_hand + seen.votes.qdevice.value_or(0);
  seen.votes.required = seen.votes.expected / 2 + 1;
  return seen;
}

TEST(ForcedQuorumTest, ThePageWarnsAndKeepsItsHint) {
  const std::string page = lowered_to({3, 1}, 1).page();
  EXPECT_THAT(page, HasSubstr("Quorum is forced"));
  EXPECT_THAT(page, HasSubstr("This node expects 1 vote, but 3 are configured"));
  EXPECT_THAT(page, HasSubstr("They may have quorum"));
  EXPECT_THAT(Seen(3, 2).page(), Not(HasSubstr("are configured")));
}

TEST(ForcedQuorumTest, ItEndsWhenTheNodesAreBack) {
  Seen seen = Seen{3, 3}.with_device("ffsplit");
  seen.reading.rules.least_expected = 1;
  EXPECT_EQ(seen.lowered_from(), 0U);
}

TEST(ForcedQuorumTest, TheVotesOfADeviceDoNotHideIt) {
  Seen seen = lowered_to(Seen{3, 2}.with_device("ffsplit"), 2);
  EXPECT_EQ(seen.lowered_from(), 4U);
  seen.reading.rules.least_expected = 3;
  EXPECT_EQ(seen.lowered_from(), 0U) << "the same votes, because node 3 has never joined";
}

TEST(ForcedQuorumTest, AnOptionMayExplainFewerVotes) {
  const Seen lowered = lowered_to({4, 2}, 2);
  EXPECT_EQ(lowered.lowered_from(), 4U);
  Seen seen = lowered;
  seen.running.quorum->expected_votes = 2;
  EXPECT_EQ(seen.lowered_from(), 0U);
  seen = lowered;
  seen.running.quorum->expected_votes_tracking = true;
  EXPECT_EQ(seen.lowered_from(), 0U);
  seen = lowered;
  seen.votes.allow_downscale = true;
  EXPECT_EQ(seen.lowered_from(), 0U);
  seen = lowered;
  seen.votes.last_man_standing = true;
  EXPECT_EQ(seen.lowered_from(), 4U) << "last_man_standing does not lower the barrier";
  seen.reading.rules.least_expected = 4;
  EXPECT_EQ(seen.lowered_from(), 0U);
}

}  // namespace
}  // namespace corosync_exporter::status
