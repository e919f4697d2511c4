// SPDX-License-Identifier: Apache-2.0
#include "status/status.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "print_model.h"
#include "status/words.h"
#include "stories.h"

namespace corosync_exporter::status {

using namespace model;

namespace {

Status status(const Story& story) {
  return status_of({.state = story.state(),
                    .timeline = std::make_shared<const Timeline>(story.timeline()),
                    .generation = 1},
                   story.now());
}

std::vector<std::string> kinds(const Story& story) {
  std::vector<std::string> kinds;
  for (const Warning& warning : status(story).warnings) {
    kinds.emplace_back(name_of(warning.kind));
  }
  return kinds;
}

using Kinds = std::vector<std::string>;

TEST(StatusTest, QuorumIsUnconfirmedWhileCorosyncMissesAReadingAndTheNextQuestion) {
  const auto is_settled = [](const Story& story, Duration waited) {
    return status_of({.state = story.state(),
                      .timeline = std::make_shared<const Timeline>(story.timeline())},
                     story.now(), story.now().steady - waited)
        .is_settled;
  };
  const Story frozen = quorate().wait(4s).then(ReadingInterrupted{.source = Source::votequorum});
  EXPECT_FALSE(is_settled(frozen, 200ms));
  EXPECT_TRUE(is_settled(frozen, 5ms)) << "a question takes some time";
  EXPECT_TRUE(is_settled(quorate(), 200ms)) << "no reading was missed";
  EXPECT_TRUE(is_settled(busy(5s), 1s)) << "it has answered another question since";
  EXPECT_TRUE(status(busy(5s)).is_settled);
}

TEST(StatusTest, WithoutANodeListANodeThatLeftIsMissing) {
  const ConfigurationRead seen = configuration({{id(1), {.name = "10.0.0.1"}},
                                                {id(2), {.name = "10.0.0.2"}},
                                                {id(3), {.name = "10.0.0.3"}}});
  Story story = three_quorate();
  EXPECT_EQ(kinds(read(story, votes(3, ids({1, 2, 3})), seen)), Kinds{});
  form(story, ring(1, 12), true, ids({1, 2}), {}, ids({3}));
  EXPECT_EQ(kinds(read(story, votes(2, ids({1, 2, 3})), seen)),
            (Kinds{"no_vote_to_spare", "node_missing"}));
}

TEST(StatusTest, TheVerdictIsThePresentOne) {
  EXPECT_EQ(status(quorate()).verdict, Standing::quorate);
  EXPECT_EQ(status(not_quorate()).verdict, Standing::not_quorate);
  for (const Story& unknown : {never_connected(), stale(), disconnected()}) {
    EXPECT_EQ(status(unknown).verdict, Standing::unknown);
    EXPECT_EQ(status(unknown).reason, outage_of(unknown.state(), unknown.now().steady).reason);
    EXPECT_FALSE(status(unknown).up);
  }
}

TEST(StatusTest, TheVerdictHasItsTime) {
  const Story lost = not_quorate();
  EXPECT_EQ(status(lost).since,
            (Since{.at = lost.timeline().entries().back()->told.back().at, .exact = true}));
  EXPECT_EQ(status(waiting_for_all()).since, (Since{.at = beginning.steady, .exact = false}));
}

// Both before and after the loop has noticed the step.
TEST(StatusTest, AStepOfTheClockChangesTimesButNotDurations) {
  Story story = not_quorate();
  const Status before = status(story);
  Moment put = story.now();
  put.system += 25h;
  const Status unnoted = status_of(
      {.state = story.state(), .timeline = std::make_shared<const Timeline>(story.timeline())},
      put);
  const Status noted = status(story.set_clock(25h).then(ExpectedVotesNotified{}));
  for (const Status* after : {&unnoted, &noted}) {
    EXPECT_EQ(on_clock(after->now, after->since->at), on_clock(before.now, before.since->at) + 25h);
    EXPECT_EQ(after->now.steady - after->since->at, before.now.steady - before.since->at);
    EXPECT_EQ(after->now, put);
  }
}

// All times on a page use the same moment, even if the two clocks were not read at the same time.
TEST(StatusTest, TimesDoNotJitter) {
  const Story story = not_quorate();
  Moment later = story.now();
  later.system += 3ms;
  const Status said = status_of(
      {.state = story.state(), .timeline = std::make_shared<const Timeline>(story.timeline())},
      later);
  EXPECT_EQ(said.now, story.now());
}

TEST(StatusTest, WithoutAnyConnectionTheStateIsUnknownSinceTheStart) {
  EXPECT_EQ(status(never_connected()).since, (Since{.at = beginning.steady, .exact = false}));
}

// Time alone makes the state stale, so the status must show it even before the loop notices.
TEST(StatusTest, SilenceHasATimeBeforeTheLoopNoticesIt) {
  Story story = Story{}.connect();
  form(story, ring(1, 8), true, ids({1, 2, 3}));
  const Since since{.at = story.now().steady, .exact = true};
  Moment later = story.now();
  later.steady += 15s + 500ms;
  later.system += 15s + 500ms;
  const Status said = status_of(
      {.state = story.state(), .timeline = std::make_shared<const Timeline>(story.timeline())},
      later);
  EXPECT_FALSE(said.up);
  EXPECT_EQ(said.since, since);
  EXPECT_EQ(status(story.wait(16s)).since, since) << "noticing must not change it";
  EXPECT_EQ(status(story.disconnect().wait(1min)).since, since);
}

TEST(StatusTest, WithoutAProviderThereIsAReasonAndNoVerdict) {
  EXPECT_EQ(status(no_provider()).verdict, Standing::unknown);
  EXPECT_TRUE(status(no_provider()).up);
  EXPECT_EQ(status(no_provider()).reason,
            "corosync has no quorum provider, so nothing decides about quorum");
  EXPECT_EQ(status(no_provider()).members, 2);
}

TEST(StatusTest, UnknownValuesAreAbsent) {
  for (const Story& unknown : {never_connected(), stale(), disconnected()}) {
    const Status said = status(unknown);
    EXPECT_FALSE(said.votes);
    EXPECT_FALSE(said.members);
    EXPECT_FALSE(said.ring);
    EXPECT_FALSE(said.syncing);
    EXPECT_FALSE(said.waiting_for_all);
    EXPECT_FALSE(said.loss_so_far);
    for (const NodeView& node : said.nodes) {
      EXPECT_FALSE(node.member);
      EXPECT_FALSE(node.votes);
      EXPECT_FALSE(node.reachable);
      EXPECT_FALSE(node.qdevice);
      EXPECT_TRUE(node.links.empty());
    }
  }
}

TEST(StatusTest, AFailedSourceDoesNotAffectOthers) {
  const Status said = status(failed_reading());
  EXPECT_EQ(said.verdict, Standing::quorate);
  EXPECT_TRUE(said.votes);
  EXPECT_FALSE(said.waiting_for_all);
  EXPECT_EQ(kinds(failed_reading()), Kinds{"source_failing"});
}

TEST(StatusTest, ANodeShowsWhenItLeft) {
  const Status said = status(not_quorate());
  ASSERT_EQ(said.nodes.size(), 3);
  EXPECT_EQ(said.nodes[1].member, false);
  EXPECT_EQ(said.nodes[1].left_at, said.timeline->entries().back()->told.front().at);
  EXPECT_TRUE(said.nodes[0].local);
}

TEST(StatusTest, WarnsOfMissingNodes) {
  EXPECT_EQ(kinds(quorate()), Kinds{});
  EXPECT_EQ(kinds(not_quorate()), (Kinds{"node_missing", "node_missing"}));
  EXPECT_EQ(kinds(waiting_for_all()), (Kinds{"waiting_for_all", "node_missing"}));
}

TEST(StatusTest, WarnsIfThereIsNoVoteToSpare) {
  Story story = Story{}.connect();
  form(story, ring(1, 8), true, ids({1, 2}));
  read(story, votes(2, ids({1, 2}))).wait(1s);
  EXPECT_EQ(kinds(story), (Kinds{"no_vote_to_spare", "node_missing"}));
}

// With allow_downscale, a clean stop lowers the votes that are needed, and a crash does not.
TEST(StatusTest, WarnsOfANodeThatMayStopButMustNotFail) {
  Story story = Story{}.connect();
  form(story, ring(1, 8), true, ids({1, 2, 3, 4}));
  Votes heavy{.expected = 6,
              .highest_expected = 6,
              .present = 5,
              .required = 4,
              .allow_downscale = true,
              .nodes = {{id(1), {.votes = 3}},
                        {id(2), {.votes = 1}},
                        {id(3), {.votes = 1}},
                        {id(4), {.votes = 0}}}};
  ConfigurationRead rules = configuration(three_nodes());
  rules.nodes[id(4)] = {.name = "node4", .configured = true};
  rules.rules.least_expected = 1;
  const Status said = status(read(story, heavy, rules));
  EXPECT_EQ(said.nodes.at(0).without.value().outlook, Outlook::quorate);
  ASSERT_EQ(said.warnings.size(), 1U);
  EXPECT_EQ(said.warnings[0].message, "If node1 fails, quorum is lost");
}

// Corosync then expects no more votes than there are.
TEST(StatusTest, WarnsAfterLastManStandingHasLoweredTheExpectedVotes) {
  Story story = Story{}.connect();
  form(story, ring(1, 8), true, ids({1, 2}));
  Votes lowered = votes(2, ids({1, 2}));
  lowered.expected = 2;
  lowered.last_man_standing = true;
  EXPECT_EQ(kinds(read(story, lowered)), (Kinds{"no_vote_to_spare", "node_missing"}));
}

TEST(StatusTest, WarnsIfTheResultOfLosingOneMoreVoteIsUnknown) {
  const auto warns = [](Votes votes) {
    Story story = Story{}.connect().read(LocalNodeRead{id(1)});
    form(story, ring(1, 8), true, ids({1, 2, 3, 4}));
    return kinds(story.read(VotesRead{std::move(votes)})) == Kinds{"no_vote_to_spare"};
  };
  Votes of_four{.expected = 4, .highest_expected = 4, .present = 3, .required = 3};
  EXPECT_TRUE(warns(of_four));
  of_four.required = 2;
  EXPECT_FALSE(warns(of_four));
  EXPECT_FALSE(
      warns({.expected = 2, .highest_expected = 2, .present = 1, .required = 1, .two_node = true}));

  Votes with_device{
      .expected = 3, .highest_expected = 3, .present = 2, .required = 2, .qdevice = 1};
  Qdevice device{.registered = true, .alive = true, .casting_vote = true};
  with_device.nodes = {{id(1), {.votes = 1, .qdevice = device}}};
  EXPECT_TRUE(warns(with_device));
  device.master_wins = true;
  with_device.nodes = {{id(1), {.votes = 1, .qdevice = device}}};
  EXPECT_TRUE(warns(with_device)) << "the device may fail";

  // One of five expected votes is missing, and the device casts two.
  Votes with_two{.expected = 5, .highest_expected = 5, .present = 4, .required = 3, .qdevice = 2};
  with_two.nodes = with_device.nodes;
  EXPECT_TRUE(warns(with_two)) << "without the device, two votes remain";
  with_two.qdevice = 1;
  EXPECT_FALSE(warns(with_two));
}

TEST(StatusTest, WarnsOfASyncThatHasNotEnded) {
  EXPECT_EQ(kinds(sync_in_progress()), (Kinds{"sync_in_progress", "node_missing"}));
}

TEST(StatusTest, WarnsOnlyOfLinksToMembers) {
  Story story = quorate();
  read_statistics(story);
  // One of the two links to node 2 is up; the only link to node 3 is down.
  EXPECT_EQ(kinds(story), (Kinds{"last_link", "link_down", "link_down"}));
  form(story, ring(1, 20), true, ids({1, 2}), {}, ids({3}));
  EXPECT_EQ(kinds(story), (Kinds{"node_missing", "last_link", "link_down"}));
}

TEST(StatusTest, WarnsOfARegisteredDeviceThatDoesNotVote) {
  EXPECT_EQ(kinds(qdevice()), (Kinds{"no_vote_to_spare", "node_missing", "qdevice_not_voting",
                                     "expected_votes_differ"}))
      << "without node 1, where the device votes, quorum is lost";
  EXPECT_EQ(status(qdevice()).votes->device_cast, 2);
}

TEST(StatusTest, WarnsOfAMissingDeviceWhileItIsConfigured) {
  const Kinds on_both{"no_vote_to_spare", "qdevice_not_voting", "qdevice_not_voting"};
  Story story = device_absent();
  EXPECT_EQ(kinds(story), on_both);
  EXPECT_EQ(status(story).votes->device_cast, 0);
  EXPECT_EQ(kinds(read_two_with_device(story, ids({1, 2}))), Kinds{});
  EXPECT_EQ(kinds(read_two_with_device(story, ids({1}))), Kinds{"qdevice_not_voting"});
  EXPECT_EQ(kinds(read_two_with_device(story, {}).wait(10s)), on_both);

  Votes without{.expected = 2, .highest_expected = 2, .present = 2, .required = 2};
  const Qdevice died{.registered = true};
  without.nodes = {{id(1), {.votes = 1, .qdevice = died}}, {id(2), {.votes = 1, .qdevice = died}}};
  auto nodes = three_nodes();
  nodes.erase(id(3));
  EXPECT_EQ(kinds(read(story, without, configuration(nodes))), Kinds{});
  EXPECT_FALSE(status(story).device);
}

// Corosync sends the expected votes before it adds those of the device.
TEST(StatusTest, AnotherNodesExpectedVotesMayLackTheDevicesVotes) {
  const auto warns = [](std::uint32_t expected) {
    Story story = device_absent();
    Votes votes = *story.state().present->votes;
    votes.nodes[id(2)].expected = expected;
    return std::ranges::count(kinds(story.read(VotesRead{votes})), "expected_votes_differ") == 1;
  };
  EXPECT_TRUE(warns(1));
  EXPECT_FALSE(warns(2));
  EXPECT_FALSE(warns(3));
  EXPECT_TRUE(warns(4));
}

// For example, last_man_standing has lowered the expected votes.
TEST(StatusTest, DoesNotWarnOfLoweredExpectedVotes) {
  Story story = quorate();
  Votes fewer{.expected = 3, .highest_expected = 4, .present = 3, .required = 2};
  for (const NodeId node : ids({1, 2, 3})) {
    fewer.nodes[node] = {.votes = 1, .expected = 3};
  }
  EXPECT_EQ(kinds(story.read(VotesRead{fewer})), Kinds{});
  fewer.nodes[id(3)].expected = 4;
  EXPECT_EQ(kinds(story.read(VotesRead{fewer})), (Kinds{"expected_votes_differ"}));
}

// For example, the exporter has restarted while corosync hangs.
TEST(StatusTest, ANewConnectionThatHangsIsSilenceAndNotAFailure) {
  const Story story = quorate().disconnect();
  const auto after = [&](Duration waited) {
    return status_of(
        {.state = story.state(), .timeline = std::make_shared<const Timeline>(story.timeline())},
        story.now(), story.now().steady - waited);
  };
  EXPECT_FALSE(after(14s).silent);
  EXPECT_TRUE(after(14s).failure);
  EXPECT_TRUE(after(15s).silent);
  EXPECT_FALSE(after(15s).failure);
  EXPECT_EQ(after(15s).reason, "corosync has not answered for 15 s");
}

// A node that returns raises the expected votes of the others, and they do not report this.
TEST(StatusTest, DoesNotWarnOfExpectedVotesThatWereRaisedSilently) {
  Story story = quorate();
  Votes raised = votes(3, ids({1, 2, 3}));
  raised.nodes[id(2)].expected = 2;
  EXPECT_EQ(kinds(story.read(VotesRead{raised})), Kinds{});
}

TEST(StatusTest, ASchedulingPauseIsForgottenAfterAnHour) {
  Story story = quorate();
  Totem of_old = totem();
  of_old.pauses.front().at = story.now().system - 1h;
  EXPECT_EQ(kinds(story.read(TotemRead{of_old})), Kinds{});
  of_old.pauses.front().at = story.now().system + 1h;
  EXPECT_EQ(kinds(story.read(TotemRead{of_old})), Kinds{}) << "the clock was set back since";
  of_old.pauses.front().at = story.now().system - 1h + 1s;
  EXPECT_EQ(kinds(story.read(TotemRead{of_old})), Kinds{"scheduling_pause"});
  of_old.pauses.clear();
  of_old.network_fault = true;
  EXPECT_EQ(kinds(story.read(TotemRead{of_old})), Kinds{"network_fault"});
}

TEST(StatusTest, AFailedReloadIsAWarning) {
  Totem totem{};
  EXPECT_EQ(kinds(quorate().read(TotemRead{totem})), Kinds{}) << "there was no reload yet";
  totem.settings.last_reload_succeeded = true;
  EXPECT_EQ(kinds(quorate().read(TotemRead{totem})), Kinds{});
  totem.settings.last_reload_succeeded = false;
  EXPECT_EQ(kinds(quorate().read(TotemRead{totem})), Kinds{"reload_failed"});
}

TEST(StatusTest, OnlyTheNewestLossCanStillLast) {
  Story story = quorate();
  story.verdict(false, ring(1, 16)).wait(3s);
  std::vector<std::optional<Length>> told;
  for_each_newest_first(
      status(story), [&](const TimelineEntry& /*entry*/, auto so_far) { told.push_back(so_far); });
  ASSERT_GE(told.size(), 3);
  EXPECT_EQ(told[0], Length{.lasted = 3s});
  EXPECT_EQ(std::count_if(told.begin(), told.end(),
                          [](const auto& so_far) { return so_far.has_value(); }),
            1);
}

}  // namespace
}  // namespace corosync_exporter::status
