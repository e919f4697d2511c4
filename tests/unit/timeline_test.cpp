// SPDX-License-Identifier: Apache-2.0
#include "model/timeline.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "print_model.h"
#include "random_events.h"
#include "story.h"

namespace corosync_exporter::model {
namespace {

using namespace std::chrono_literals;

// A node list with the nodes that left and joined.
Event formed(RingId of, std::vector<NodeId> left, std::vector<NodeId> joined = {}) {
  return NodeListNotified{
      .ring = of, .members = ids({1}), .joined = std::move(joined), .left = std::move(left)};
}
Event links(bool to_2, bool to_3) {
  return ReachabilityRead{
      {{id(2), {.reachable = to_2, .links = {{0, {.enabled = true, .connected = to_2}}}}},
       {id(3), {.reachable = to_3, .links = {{0, {.enabled = true, .connected = to_3}}}}}}};
}

using Kinds = std::vector<std::vector<ChangeKind>>;
using enum ChangeKind;

// The kinds of changes in each entry, oldest entry first.
Kinds kinds(const Story& story) {
  Kinds all;
  for (const auto& entry : story.timeline().entries()) {
    all.emplace_back();
    for (const Told& told : entry->told) {
      all.back().push_back(told.change.kind);
    }
  }
  return all;
}

Story linked_and_quorate() {
  Story story = Story{}.connect().then(formed(ring(1, 8), {})).verdict(true, ring(1, 8));
  return story.then(links(true, true)).wait(10s);
}

TEST(TimelineTest, IsEmptyAtFirst) {
  const Timeline timeline{beginning.steady};
  EXPECT_TRUE(timeline.entries().empty());
  EXPECT_EQ(timeline.begun(), beginning.steady);
  EXPECT_EQ(timeline.unknown_since(), beginning.steady);
  EXPECT_EQ(timeline.verdict_since(), std::nullopt);
}

TEST(TimelineTest, LeavingNodesAndTheLossOfQuorumAreOneEntry) {
  Story story = linked_and_quorate();
  const SteadyTime left = story.now().steady;
  story.then(formed(ring(1, 12), ids({2, 3}))).wait(3ms).verdict(false, ring(1, 12));
  EXPECT_EQ(kinds(story), (Kinds{{connected}, {nodes_left, quorum_lost}}));
  const auto& told = story.timeline().entries().back()->told;
  EXPECT_EQ(told[0].at, left);
  EXPECT_EQ(told[1].at, left + 3ms);
}

TEST(TimelineTest, AStepOfTheClockHasItsOwnEntryAndDoesNotMoveOthers) {
  Story story = linked_and_quorate();
  const SteadyTime left = story.now().steady;
  story.then(formed(ring(1, 12), ids({2, 3}))).set_clock(-1h).wait(1s).verdict(false, ring(1, 12));
  EXPECT_EQ(kinds(story), (Kinds{{connected}, {nodes_left}, {clock_put_back}, {quorum_lost}}));
  const auto& entries = story.timeline().entries();
  EXPECT_EQ(entries[1]->told[0].at, left);
  EXPECT_EQ(entries[2]->told[0].at, left + 1s);
  EXPECT_EQ(entries[3]->told[0].at, left + 1s);
}

TEST(TimelineTest, ALateVerdictHasItsOwnEntry) {
  Story story = linked_and_quorate();
  story.then(formed(ring(1, 12), ids({2, 3}))).wait(5s).verdict(false, ring(1, 12));
  EXPECT_EQ(kinds(story), (Kinds{{connected}, {nodes_left}, {quorum_lost}}));
}

TEST(TimelineTest, AVerdictOnAnotherRingHasItsOwnEntry) {
  Story story = linked_and_quorate();
  story.then(formed(ring(1, 12), ids({3}))).verdict(false, ring(1, 16));
  EXPECT_EQ(kinds(story), (Kinds{{connected}, {nodes_left}, {quorum_lost}}));
}

TEST(TimelineTest, TwoRingsAlwaysHaveTwoEntries) {
  Story story = linked_and_quorate();
  story.then(formed(ring(1, 12), ids({2}))).then(formed(ring(1, 16), ids({3})));
  EXPECT_EQ(kinds(story), (Kinds{{connected}, {nodes_left}, {nodes_left}}));
}

TEST(TimelineTest, LinksShareTheEntryOfTheirNodes) {
  Story story = linked_and_quorate();
  story.then(formed(ring(1, 12), ids({2, 3}))).verdict(false, ring(1, 12)).wait(10ms);
  story.then(links(false, false));
  EXPECT_EQ(kinds(story), (Kinds{{connected}, {nodes_left, quorum_lost, links_down}}));
  story.wait(14s).then(formed(ring(1, 16), {}, ids({2, 3}))).wait(10ms).then(links(true, true));
  EXPECT_EQ(kinds(story).back(), (std::vector{nodes_joined, links_up}));
}

TEST(TimelineTest, ALinkToARemainingNodeHasItsOwnEntry) {
  Story story = linked_and_quorate();
  story.then(formed(ring(1, 12), ids({2}))).wait(10ms).then(links(false, false));
  EXPECT_EQ(kinds(story), (Kinds{{connected}, {nodes_left}, {links_down}}));
}

TEST(TimelineTest, ALinkThatGoesDownLongAfterItsNodeHasItsOwnEntry) {
  Story story = linked_and_quorate();
  story.then(formed(ring(1, 12), ids({2}))).verdict(true, ring(1, 12));
  story.wait(11s).then(links(false, true));
  EXPECT_EQ(kinds(story), (Kinds{{connected}, {nodes_left}, {links_down}}));
}

TEST(TimelineTest, AnEntryHasEachKindOfChangeOnce) {
  Story story = linked_and_quorate();
  story.then(formed(ring(1, 12), ids({2})));
  for (int i = 0; i < 3; ++i) {
    story.then(links(false, true)).then(links(true, true));
  }
  EXPECT_EQ(kinds(story)[1], (std::vector{nodes_left, links_down}));
}

TEST(TimelineTest, ALossGetsItsDurationWhenItEnds) {
  Story story = linked_and_quorate();
  story.then(formed(ring(1, 12), ids({2, 3}))).verdict(false, ring(1, 12)).wait(4030ms);
  EXPECT_EQ(story.timeline().entries().back()->told[1].change.lasted, std::nullopt);
  story.then(formed(ring(1, 16), {}, ids({2}))).verdict(true, ring(1, 16));
  EXPECT_EQ(story.timeline().entries()[1]->told[1].change.lasted, 4030ms);
  EXPECT_EQ(story.timeline().entries()[2]->told[1].change.lasted, 4030ms);
}

TEST(TimelineTest, AnEarlierLossKeepsItsDuration) {
  Story story = linked_and_quorate();
  story.verdict(false, ring(1, 8)).wait(1s).verdict(true, ring(1, 8));
  story.verdict(false, ring(1, 8)).wait(2s).verdict(true, ring(1, 8));
  EXPECT_EQ(story.timeline().entries()[1]->told[0].change.lasted, 1s);
  EXPECT_EQ(story.timeline().entries()[3]->told[0].change.lasted, 2s);
}

TEST(TimelineTest, NamesAreThoseAtTheTimeOfTheChange) {
  Story story = linked_and_quorate();
  const auto named = [](const std::string& name) {
    return ConfigurationRead{.nodes = {{id(2), {.name = name, .configured = true}}}};
  };
  story.then(named("old")).then(formed(ring(1, 12), ids({2, 3}))).then(named("new"));
  EXPECT_EQ(story.timeline().entries().back()->told[0].names,
            (std::vector<std::string>{"old", ""}));
}

TEST(TimelineTest, TheStartOfTheVerdictIsExactIfItWasObserved) {
  Story story = linked_and_quorate();
  const SteadyTime connected_at = beginning.steady;
  EXPECT_EQ(story.timeline().verdict_since(), (Since{.at = connected_at, .exact = false}));

  const SteadyTime lost_at = story.now().steady;
  story.verdict(false, ring(1, 8)).wait(10s);
  EXPECT_EQ(story.timeline().verdict_since(), (Since{.at = lost_at, .exact = true}));

  const SteadyTime gone_at = story.now().steady;
  story.disconnect().wait(1min);
  EXPECT_EQ(story.timeline().unknown_since(), gone_at);

  // After the reconnection, the verdict is different, and the time of the change is unknown.
  const SteadyTime back_at = story.now().steady;
  story.connect().then(formed(ring(1, 20), {})).verdict(true, ring(1, 20));
  EXPECT_EQ(story.timeline().verdict_since(), (Since{.at = back_at, .exact = false}));
}

TEST(TimelineTest, TheVerdictBeginsAgainAfterASilence) {
  Story story = linked_and_quorate().wait(25s).then(links(true, true));
  EXPECT_EQ(story.timeline().verdict_since(), (Since{.at = story.now().steady, .exact = false}));
}

TEST(TimelineTest, TheVerdictBeginsAgainOnlyIfAllOthersHaveLeftAndJoined) {
  Story story = linked_and_quorate();
  const auto before = story.timeline().verdict_since();
  const auto again = [](std::uint64_t sequence, const std::vector<NodeId>& nodes) {
    return NodeListNotified{
        .ring = ring(1, sequence), .members = ids({1, 2, 3}), .joined = nodes, .left = nodes};
  };
  EXPECT_EQ(story.then(again(12, ids({3}))).timeline().verdict_since(), before);
  EXPECT_EQ(story.then(again(16, ids({2, 3}))).timeline().verdict_since(),
            (Since{.at = story.now().steady, .exact = false}));
}

TEST(TimelineTest, SilenceBeginsWithTheLastAnswerAndStandsThere) {
  Story story = linked_and_quorate();
  const SteadyTime last_heard = story.now().steady - 10s;
  EXPECT_EQ(story.timeline().unknown_since(), std::nullopt);
  story.set_clock(1min).wait(1s).wait(1h);
  EXPECT_EQ(story.timeline().unknown_since(), last_heard);
  EXPECT_EQ(kinds(story), (Kinds{{connected}, {fell_silent}, {clock_put_forward}}));
  EXPECT_EQ(story.timeline().entries()[1]->told[0].at, last_heard);
  story.then(links(true, true));
  EXPECT_EQ(story.timeline().unknown_since(), std::nullopt);
}

TEST(TimelineTest, SilenceThatEndsInALostConnectionIsOneOutage) {
  Story story = linked_and_quorate();
  const SteadyTime silent_at = story.now().steady - 10s;
  story.wait(5s + 1ms).wait(25s).disconnect();
  EXPECT_EQ(story.timeline().unknown_since(), silent_at);

  // A connection without any notification does not end the outage.
  story.wait(1min).connect().wait(1min);
  EXPECT_EQ(story.timeline().unknown_since(), silent_at);
  story.then(formed(ring(1, 20), {})).wait(1s);
  EXPECT_EQ(story.timeline().unknown_since(), silent_at);
  story.verdict(true, ring(1, 20)).wait(1s);
  EXPECT_EQ(story.timeline().unknown_since(), std::nullopt);

  const SteadyTime gone_at = story.now().steady;
  story.disconnect().wait(1min);
  EXPECT_EQ(story.timeline().unknown_since(), gone_at) << "this must be a new outage";
}

// ---- Bounds ------------------------------------------------------------------------------------

TEST(TimelineTest, KeepsTheNewest) {
  Story story = linked_and_quorate();
  for (std::uint32_t i = 0; i <= 1000; ++i) {
    story.then(VotesRead{{.expected = i}});
  }
  const auto& entries = story.timeline().entries();
  EXPECT_EQ(entries.size(), Timeline::most_entries);
  EXPECT_EQ(entries.back()->number, 1001);
  EXPECT_EQ(entries.front()->number, 1001 - Timeline::most_entries + 1);
}

TEST(TimelineTest, LimitsTheNumberAndTheLengthOfNames) {
  std::map<NodeId, NodeConfiguration> nodes;
  std::vector<NodeId> left;
  for (std::uint32_t i = 1; i <= 300; ++i) {
    left.push_back(id(i));
    nodes[id(i)] = {.name = std::string(95, 'x') + "ö" + std::string(1000, 'y')};
  }
  Story story = linked_and_quorate();
  story.then(formed(ring(1, 12), left)).read(ConfigurationRead{.nodes = nodes});
  story.then(formed(ring(1, 16), left));
  const Told& told = story.timeline().entries().back()->told[0];
  EXPECT_EQ(told.change.nodes, std::vector(left.begin(), left.begin() + 16));
  EXPECT_EQ(told.more, 284);
  // The name is cut before the first character that does not fit.
  EXPECT_EQ(told.names, std::vector(Timeline::most_subjects, std::string(95, 'x') + "…"));
}

TEST(TimelineTest, LimitsTheNumberOfLinksOfAChange) {
  const auto all = [](bool connected) {
    ReachabilityRead read;
    for (std::uint32_t i = 2; i <= 21; ++i) {
      read.nodes[id(i)].links[0].connected = connected;
    }
    return read;
  };
  Story story = linked_and_quorate().then(all(true)).then(all(false));
  const Told& told = story.timeline().entries().back()->told[0];
  EXPECT_EQ(told.change.links.size(), 16);
  EXPECT_EQ(told.change.links.back(), (LinkId{id(17), 0}));
  EXPECT_EQ(told.names.size(), 16);
  EXPECT_EQ(told.more, 4);
}

TEST(TimelineTest, LinksShareTheEntryOfTheirNodesEvenIfNotAllAreNamed) {
  ReachabilityRead before;
  ReachabilityRead after;
  std::vector<NodeId> left;
  for (std::uint32_t i = 2; i <= 41; ++i) {
    left.push_back(id(i));
    before.nodes[id(i)].links[0].connected = true;
    after.nodes[id(i)].links[0].connected = false;
  }
  Story story = linked_and_quorate().then(before).then(formed(ring(1, 12), left)).then(after);
  EXPECT_EQ(kinds(story).back(), (std::vector{nodes_left, links_down}));
}

TEST(TimelineTest, LimitsTheTotalNumberOfNodesAndLinks) {
  Story story = linked_and_quorate();
  for (std::uint32_t round = 0; round < 300; ++round) {
    std::vector<NodeId> left;
    for (std::uint32_t i = 0; i < 20; ++i) {
      left.push_back(id(round + i));
    }
    story.then(formed(ring(1, 12 + 4 * round), left));
  }
  const auto& entries = story.timeline().entries();
  EXPECT_EQ(entries.size(), Timeline::most_subjects_in_all / Timeline::most_subjects);
  EXPECT_EQ(entries.back()->number, 301);
}

// ---- Repetition --------------------------------------------------------------------------------

// Corosync on this node ends and restarts.
void crash(Story& story, std::uint64_t round) {
  const Failure gone = failure("quorum_dispatch", "CS_ERR_LIBRARY");
  const Failure refused = failure("quorum_model_initialize", "CS_ERR_LIBRARY");
  const RingId alone = ring(1, 100 + 8 * round);
  const RingId together = ring(1, 104 + 8 * round);
  story.then(Disconnected{gone}).wait(250ms).then(ConnectFailed{refused}).wait(2s);
  if (round % 3 == 0) {  // rounds must not all be the same
    story.then(ConnectFailed{failure("quorum_model_initialize", "CS_ERR_TRY_AGAIN")}).wait(1s);
  }
  story.connect().then(formed(alone, {})).verdict(false, alone).wait(3s);
  story.then(formed(together, {}, ids({2, 3}))).verdict(true, together).wait(7s);
}

TEST(TimelineTest, EachRoundOfACrashLoopStandsAtItsOwnTime) {
  Story story = linked_and_quorate();
  std::vector<std::pair<ChangeKind, SteadyTime>> happened;
  for (std::uint64_t round = 0; round < 20; ++round) {
    happened.emplace_back(disconnected, story.now().steady);
    crash(story, round);
    happened.emplace_back(quorum_lost, story.now().steady - 10s);
    happened.emplace_back(quorum_regained, story.now().steady - 7s);
  }
  std::vector<std::pair<ChangeKind, SteadyTime>> told;
  for (const auto& entry : story.timeline().entries()) {
    for (const Told& one : entry->told) {
      if (is_verdict(one.change.kind) || one.change.kind == disconnected) {
        told.emplace_back(one.change.kind, one.at);
      }
    }
  }
  EXPECT_EQ(told, happened);
}

TEST(TimelineTest, ForgottenNodesKeepTheirNames) {
  const auto listing = [](std::initializer_list<std::uint32_t> numbers) {
    ConfigurationRead reading;
    for (const NodeId node : ids(numbers)) {
      reading.nodes[node] = {.name = std::string(200, 'x'), .configured = true};
    }
    return reading;
  };
  Story story = linked_and_quorate();
  story.read(listing({1, 4, 5})).read(listing({1, 6}));
  EXPECT_FALSE(story.state().nodes.contains(id(4)));
  EXPECT_EQ(kinds(story).back(), (std::vector{nodes_removed, nodes_added}));
  const std::string cut = std::string(Timeline::most_name_bytes, 'x') + "…";
  const auto& told = story.timeline().entries().back()->told;
  EXPECT_EQ(told[0].names, (std::vector{cut, cut}));
  EXPECT_EQ(told[0].change.names, std::vector<std::string>{}) << "names are stored only once";
  EXPECT_EQ(told[1].names, std::vector{cut});
}

// Each outage has one beginning, whatever ends or follows it.
TEST(TimelineTest, AlwaysKnowsSinceWhenCorosyncIsNotUp) {
  for (std::uint32_t seed = 1; seed <= 100; ++seed) {
    SCOPED_TRACE(seed);
    RandomEvents random{seed};
    Story story;
    std::optional<SteadyTime> since = beginning.steady;
    const auto look = [&] {
      const auto begun = story.timeline().unknown_since();
      ASSERT_EQ(begun.has_value(), !is_up(story.state(), story.now().steady));
      if (begun && since) {
        ASSERT_EQ(begun, since);
      }
      since = begun;
    };
    for (int i = 0; i < 200; ++i) {
      story.wait(random.pause());
      ASSERT_NO_FATAL_FAILURE(look());
      story.then(random.event());
      ASSERT_NO_FATAL_FAILURE(look());
    }
  }
}

TEST(TimelineTest, EntriesAreAlwaysInOrderAndBounded) {
  std::size_t overflowed = 0;
  for (std::uint32_t seed = 1; seed <= 4; ++seed) {
    SCOPED_TRACE(seed);
    RandomEvents random{seed};
    Story story;
    for (int i = 0; i < 2000; ++i) {
      story.wait(random.pause()).then(random.event());
    }
    const auto& entries = story.timeline().entries();
    ASSERT_FALSE(entries.empty());
    EXPECT_LE(entries.size(), Timeline::most_entries);
    overflowed += story.timeline().has_dropped() ? 1 : 0;
    std::set<std::uint64_t> numbers;
    SteadyTime last_at = beginning.steady;
    for (const auto& entry : entries) {
      EXPECT_TRUE(numbers.insert(entry->number).second);
      ASSERT_FALSE(entry->told.empty());
      std::vector<ChangeKind> kinds;
      for (const Told& told : entry->told) {
        EXPECT_GE(told.at, last_at);
        last_at = told.at;
        EXPECT_EQ(std::ranges::count(kinds, told.change.kind), 0);
        kinds.push_back(told.change.kind);
      }
    }
    numbers.erase(numbers.begin(), numbers.lower_bound(*numbers.rbegin() - entries.size() / 2));
    EXPECT_EQ(numbers.size(), entries.size() / 2 + 1) << "only the oldest entries go";
  }
  EXPECT_EQ(overflowed, 4) << "all sequences must overflow the timeline";
}

}  // namespace
}  // namespace corosync_exporter::model
