// SPDX-License-Identifier: Apache-2.0
#include "status/words.h"

#include <gtest/gtest.h>

#include <cerrno>
#include <map>
#include <ostream>
#include <string>
#include <vector>

#include "print_model.h"
#include "status/change_words.h"
#include "story.h"

namespace corosync_exporter::status {

using namespace model;

namespace {

using namespace std::chrono_literals;

TEST(WordsTest, DurationsHaveThreeDigits) {
  EXPECT_EQ(duration_text(0s), "0 ms");
  EXPECT_EQ(duration_text(114us), "0.114 ms");
  EXPECT_EQ(duration_text(350ms), "350 ms");
  EXPECT_EQ(duration_text(999'600us), "1 s");
  EXPECT_EQ(duration_text(4034ms), "4.03 s");
  EXPECT_EQ(duration_text(42'100ms), "42.1 s");
  EXPECT_EQ(duration_text(100s), "1 min 40 s");
  EXPECT_EQ(duration_text(3h + 20min + 1s), "3 h 20 min");
}

TEST(WordsTest, AgesAreWholeSeconds) {
  EXPECT_EQ(age_text(-3s), "0 s");
  EXPECT_EQ(age_text(59'999ms), "59 s");
  EXPECT_EQ(age_text(60s), "1 min");
  EXPECT_EQ(age_text(12min + 5s), "12 min 5 s");
  EXPECT_EQ(age_text(24h), "1 d");
  EXPECT_EQ(age_text(52h + 59min), "2 d 4 h");
}

TEST(WordsTest, ListsAreCutAndSayHowManyAreMissing) {
  EXPECT_EQ(listed({"a"}, 1), "a");
  EXPECT_EQ(listed({"a", "b"}, 2), "a and b");
  EXPECT_EQ(listed({"a", "b", "c"}, 3), "a, b and c");
  EXPECT_EQ(listed({"a", "b"}, 12), "a, b and 10 others");
  EXPECT_EQ(listed({"a", "b"}, 3), "a, b and 1 other");
}

struct VotesRow {
  std::string name;
  Votes votes;
  bool quorate = false;
  std::string words;
};
void PrintTo(const VotesRow& row, std::ostream* out) { *out << row.name; }

// Two nodes. One of them has a quorum device that votes.
std::map<NodeId, NodeVotes> with_device(bool master_wins) {
  const Qdevice device{
      .registered = true, .alive = true, .casting_vote = true, .master_wins = master_wins};
  return {{id(1), {.votes = 1, .qdevice = device}}, {id(2), {.votes = 1, .qdevice = Qdevice{}}}};
}

class VotesTest : public ::testing::TestWithParam<VotesRow> {};

TEST_P(VotesTest, SayWhatTheMarginMeans) {
  const Status status{.verdict = GetParam().quorate ? Standing::quorate : Standing::not_quorate,
                      .votes = view_of(GetParam().votes, std::nullopt)};
  EXPECT_EQ(votes_in_words(status), GetParam().words);
}

TEST(OutdatedVotesTest, MeanNothingIfTheyWereReadBeforeAChange) {
  Status status{.verdict = Standing::not_quorate,
                .votes = view_of({.expected = 3, .present = 3, .required = 2}, std::nullopt)};
  status.votes->is_outdated = true;
  EXPECT_EQ(votes_in_words(status), "3 of 3 votes, 2 needed, before the last change");
}

INSTANTIATE_TEST_SUITE_P(
    Forms, VotesTest,
    ::testing::Values(
        VotesRow{"SomeMayGo",
                 {.expected = 7, .present = 6, .required = 4},
                 true,
                 "6 of 7 votes, 4 needed: 2 to spare"},
        VotesRow{"NoneMayGo",
                 {.expected = 3, .present = 2, .required = 2},
                 true,
                 "2 of 3 votes, 2 needed: none to spare"},
        VotesRow{"TheOnlyOne",
                 {.expected = 1, .present = 1, .required = 1},
                 true,
                 "1 of 1 vote, 1 needed: none to spare"},
        // The votes are read after the verdict, so they may differ from it for some milliseconds.
        VotesRow{"TooFewAndYetQuorate",
                 {.expected = 3, .present = 1, .required = 2},
                 true,
                 "1 of 3 votes, 2 needed: too few, but corosync reports quorum"},
        VotesRow{"TheTieBreakerMayDecide",
                 {.expected = 4, .present = 3, .required = 3, .auto_tie_breaker = true},
                 true,
                 "3 of 4 votes, 3 needed: none to spare; with fewer, the tie breaker decides"},
        VotesRow{"TheTieBreakerMayDecideLater",
                 {.expected = 8, .present = 6, .required = 5, .auto_tie_breaker = true},
                 true,
                 "6 of 8 votes, 5 needed: 1 to spare; with fewer, the tie breaker decides"},
        VotesRow{"TheTieBreakerDecided",
                 {.expected = 4, .present = 2, .required = 3, .auto_tie_breaker = true},
                 true,
                 "2 of 4 votes, 3 needed: too few, but the tie breaker keeps quorum"},
        VotesRow{"TheTieBreakerIsElsewhere",
                 {.expected = 4, .present = 2, .required = 3, .auto_tie_breaker = true},
                 false,
                 "2 of 4 votes, 3 needed: 1 more brings quorum back"},
        VotesRow{"TheDeviceMayDecide",
                 {.expected = 3, .present = 2, .required = 2, .nodes = with_device(true)},
                 true,
                 "2 of 3 votes, 2 needed: none to spare; with fewer, the quorum device decides"},
        VotesRow{"TheDeviceDecided",
                 {.expected = 5, .present = 2, .required = 3, .nodes = with_device(true)},
                 true,
                 "2 of 5 votes, 3 needed: too few, but the quorum device keeps quorum"},
        VotesRow{"TheDeviceOnlyVotes",
                 {.expected = 3, .present = 2, .required = 2, .nodes = with_device(false)},
                 true,
                 "2 of 3 votes, 2 needed: none to spare"},
        VotesRow{"OneIsLacking",
                 {.expected = 3, .present = 1, .required = 2},
                 false,
                 "1 of 3 votes, 2 needed: 1 more brings quorum back"},
        VotesRow{"SeveralAreLacking",
                 {.expected = 7, .present = 1, .required = 4},
                 false,
                 "1 of 7 votes, 4 needed: 3 more bring quorum back"},
        VotesRow{"EnoughAndYetNotQuorate",
                 {.expected = 3, .present = 2, .required = 2},
                 false,
                 "2 of 3 votes, 2 needed: enough, but corosync reports no quorum"},
        VotesRow{
            "WaitsForAllOfTwo",
            {.expected = 2, .present = 1, .required = 1, .two_node = true, .wait_for_all = true},
            false,
            "1 of 2 votes, 1 needed: no quorum until all votes are present at the same time, "
            "or this node joins others that have quorum (wait_for_all)"},
        VotesRow{"WaitsForAllOfThree",
                 {.expected = 3, .present = 1, .required = 2, .wait_for_all = true},
                 false,
                 "1 of 3 votes, 2 needed: no quorum until all votes are present at the same time, "
                 "or this node joins others that have quorum (wait_for_all)"},
        VotesRow{"WaitsNoMore",
                 {.expected = 3, .present = 2, .required = 2, .wait_for_all = true},
                 true,
                 "2 of 3 votes, 2 needed: none to spare"}),
    [](const auto& row) { return row.param.name; });

// Nodes 1, 2 and so on; the values say whether each is needed.
std::string words_if_needed(const Votes& votes, const std::vector<std::optional<bool>>& needed) {
  Status status{.verdict = Standing::quorate,
                .members = needed.size(),
                .votes = view_of(votes, std::nullopt)};
  for (std::size_t i = 0; i < needed.size(); ++i) {
    status.nodes.push_back({.name = "node" + std::to_string(i + 1), .needed = needed[i]});
  }
  return votes_in_words(status);
}

TEST(VotesInWordsTest, NameTheNodesOnWhichQuorumDepends) {
  const Votes heavy{.expected = 5, .present = 4, .required = 3};
  EXPECT_EQ(words_if_needed(heavy, {false, true}),
            "4 of 5 votes, 3 needed: 1 to spare; quorum depends on node2");
  EXPECT_EQ(words_if_needed(heavy, {true, true}),
            "4 of 5 votes, 3 needed: 1 to spare; quorum depends on each node");
  EXPECT_EQ(words_if_needed(heavy, {false, false}), "4 of 5 votes, 3 needed: 1 to spare");
  const Votes none{.expected = 3, .present = 2, .required = 2};
  EXPECT_EQ(words_if_needed(none, {true, true}), "2 of 3 votes, 2 needed: none to spare");
  const Votes tie{.expected = 4, .present = 3, .required = 3, .auto_tie_breaker = true};
  EXPECT_EQ(words_if_needed(tie, {true, false, false}),
            "3 of 4 votes, 3 needed: none to spare; quorum depends on node1");
  EXPECT_EQ(
      words_if_needed(tie, {true, true, true, true, false}),
      "3 of 4 votes, 3 needed: none to spare; quorum depends on node1, node2, node3 and 1 other");
}

Story silent_and_unread() {
  return three_quorate().wait(16s).then(ReadingFailed{.source = Source::cmap,
                                                      .failure = {.call = "cmap_initialize_map",
                                                                  .error = "CS_ERR_LIBRARY",
                                                                  .detail = "Too many open files",
                                                                  .system_error = EMFILE}});
}

struct ReasonCase {
  std::string name;
  Story story;
  std::string reason;
};
void PrintTo(const ReasonCase& row, std::ostream* out) { *out << row.name; }

class OutageTest : public ::testing::TestWithParam<ReasonCase> {};

TEST_P(OutageTest, SaysTheReason) {
  const Story& story = GetParam().story;
  EXPECT_EQ(outage_of(story.state(), story.now().steady).reason, GetParam().reason);
}

TEST_P(OutageTest, IsEmptyExactlyWhenCorosyncIsUp) {
  const Story& story = GetParam().story;
  EXPECT_EQ(outage_of(story.state(), story.now().steady).reason.empty(),
            is_up(story.state(), story.now().steady));
}

INSTANTIATE_TEST_SUITE_P(
    Reasons, OutageTest,
    ::testing::Values(
        ReasonCase{"at_first", Story{}, "still connecting to corosync"},
        ReasonCase{"connected_and_not_synced", Story{}.connect(), "still connecting to corosync"},
        ReasonCase{"no_verdict_yet", Story{}.connect().node_list({.ring = ring(1, 8)}),
                   "still connecting to corosync"},
        ReasonCase{"not_running", Story{}.then(ConnectFailed{not_running()}),
                   "corosync is not running on this node"},
        ReasonCase{"without_descriptors",
                   Story{}.then(ConnectFailed{{.call = "quorum_model_initialize",
                                               .error = "CS_ERR_LIBRARY",
                                               .system_error = EMFILE}}),
                   "the exporter or corosync has no file descriptors left"},
        ReasonCase{
            "starting",
            Story{}.then(ConnectFailed{failure("votequorum_initialize", "CS_ERR_TRY_AGAIN")}),
            "corosync is not ready yet"},
        ReasonCase{"refused",
                   Story{}.then(ConnectFailed{failure("quorum_trackstart", "CS_ERR_ACCESS")}),
                   "corosync refuses access to the exporter"},
        ReasonCase{"too_old", Story{}.then(ConnectFailed{failure("cmap_get", "CS_ERR_VERSION")}),
                   "this corosync is too old for the exporter"},
        ReasonCase{"without_space",
                   Story{}.then(ConnectFailed{failure("cmap_initialize_map", "CS_ERR_NO_SPACE")}),
                   "/dev/shm is full"},
        ReasonCase{"without_memory",
                   Story{}.then(ConnectFailed{failure("cmap_initialize_map", "CS_ERR_NO_MEMORY")}),
                   "the exporter is out of memory"},
        ReasonCase{"without_its_shared_memory",
                   Story{}.then(ConnectFailed{failure("cmap_initialize_map", "CS_ERR_NOT_EXIST")}),
                   "the exporter cannot see corosync, or has another /dev/shm"},
        ReasonCase{"otherwise",
                   Story{}.then(ConnectFailed{failure("quorum_trackstart", "CS_ERR_LIBRARY")}),
                   "the exporter cannot connect to corosync"},
        ReasonCase{"lost", three_quorate().disconnect(), "corosync closed the connection"},
        ReasonCase{"silent", three_quorate().wait(16500ms), "corosync has not answered for 16 s"},
        ReasonCase{"silent_as_it_cannot_be_asked", silent_and_unread(),
                   "corosync has not answered for 16 s, and cmap cannot be read"},
        ReasonCase{"silent_before_it_was_synced", Story{}.connect().wait(20s),
                   "corosync has not answered for 20 s"},
        ReasonCase{"up", three_quorate(), ""},
        ReasonCase{"up_to_the_last", three_quorate().wait(15s), ""},
        ReasonCase{"not_quorate", three_quorate().verdict(false, ring(1, 8)), ""},
        ReasonCase{"without_a_provider", Story{}.connect(false).node_list({.ring = ring(1, 8)}),
                   ""}),
    [](const auto& row) { return row.param.name; });

TEST(WordsTest, AReasonHasTheFailureThatCausedIt) {
  const auto behind = [](const Story& story) {
    const auto failure = outage_of(story.state(), story.now().steady).failure;
    return failure ? describe(*failure) : "";
  };
  EXPECT_EQ(behind(Story{}.then(ConnectFailed{not_running()})),
            "quorum_model_initialize: CS_ERR_LIBRARY (Connection refused)");
  EXPECT_EQ(behind(silent_and_unread()),
            "cmap_initialize_map: CS_ERR_LIBRARY (Too many open files)");
  EXPECT_EQ(behind(three_quorate().wait(16s)), "");
  EXPECT_EQ(behind(Story{}), "");
  EXPECT_EQ(behind(three_quorate()), "");
}

TEST(WordsTest, ARingIsWrittenLikeInCorosync) {
  EXPECT_EQ(name_of(ring(1, 8)), "1.8");
  EXPECT_EQ(name_of(ring(0x0ab4c401, 17)), "ab4c401.11");
  EXPECT_EQ(name_of(ring(4294967295, 18446744073709551615U)), "ffffffff.ffffffffffffffff");
}

TEST(WordsTest, InBriefIsTheVerdictOrWhyItIsUnknown) {
  const auto brief = [](const Story& story) { return in_brief(story.state(), story.now().steady); };
  const auto members = [](bool has_provider) {
    return Story{}.connect(has_provider).node_list({.ring = ring(1, 8), .members = ids({1, 2, 3})});
  };
  EXPECT_EQ(brief(members(true).verdict(true, ring(1, 8))), "quorate, 3 members");
  EXPECT_EQ(brief(members(true)
                      .verdict(true, ring(1, 8))
                      .node_list({.ring = ring(1, 12), .members = ids({1})})
                      .verdict(false, ring(1, 12))),
            "not quorate, 1 member");
  EXPECT_EQ(brief(members(false)), "without a quorum provider, 3 members");
  EXPECT_EQ(brief(Story{}), "still connecting to corosync");
  EXPECT_EQ(brief(members(true)), "still connecting to corosync");
  EXPECT_EQ(brief(members(true).disconnect()), "corosync closed the connection");
  EXPECT_EQ(brief(members(true).verdict(true, ring(1, 8)).wait(16s)), "corosync does not answer");
}

TimelineEntry entry(std::vector<Told> told) { return {.number = 1, .told = std::move(told)}; }

Told left() {
  return {.change = {.kind = ChangeKind::nodes_left, .nodes = ids({2, 3})}, .names = {"node2", ""}};
}

TEST(WordsTest, AnEntryBeginsWithTheMostSevereChange) {
  const auto lost = [](std::optional<Duration> lasted) {
    return Told{.at = SteadyTime{5s},
                .change = {.kind = ChangeKind::quorum_lost, .lasted = lasted}};
  };
  EXPECT_EQ(sentence(entry({left(), lost(4034ms)})),
            "Quorum lost for 4.03 s; node2 and node 3 left");
  EXPECT_EQ(sentence(entry({left(), lost(std::nullopt)}), Length{.lasted = 12s}),
            "Quorum lost, for 12 s so far; node2 and node 3 left");
  EXPECT_EQ(sentence(entry({left(), lost(std::nullopt)})), "Quorum lost; node2 and node 3 left");
  EXPECT_EQ(headline(entry({left(), lost(std::nullopt)})).at, SteadyTime{5s});
  EXPECT_EQ(weight_of(entry({left(), lost(std::nullopt)})), Weight::critical);
}

TEST(WordsTest, ARegainOfQuorumMakesAnEntryGood) {
  const Told regained{.change = {.kind = ChangeKind::quorum_regained, .lasted = 2s}};
  const TimelineEntry both = entry({left(), regained});
  EXPECT_EQ(sentence(both), "Quorum regained after 2 s; node2 and node 3 left");
  EXPECT_EQ(weight_of(both), Weight::good);
}

TEST(WordsTest, SeveralLostTokensAreCounted) {
  const auto lost = [](std::uint64_t times) {
    return sentence(entry({{.change = {.kind = ChangeKind::token_lost, .times = times}}}));
  };
  EXPECT_EQ(lost(1), "Token lost");
  EXPECT_EQ(lost(4), "Token lost 4 times");
}

TEST(WordsTest, OnlyTheFirstOfManyNodesAndLinksAreNamed) {
  Told some = left();
  some.more = 3;
  EXPECT_EQ(sentence(entry({some})), "node2, node 3 and 3 others left");
  EXPECT_EQ(sentence(entry({{.change = {.kind = ChangeKind::links_down, .links = {{id(2), 1}}},
                             .names = {"node2"},
                             .more = 1}})),
            "Link 1 to node2 and 1 other down");
}

TEST(WordsTest, ASentenceBeginsWithACapitalUnlessItBeginsWithAName) {
  EXPECT_EQ(sentence(entry({left()})), "node2 and node 3 left");
  EXPECT_EQ(sentence(entry({{.change = {.kind = ChangeKind::nodes_joined, .nodes = ids({7})},
                             .names = {""}}})),
            "Node 7 joined");
  EXPECT_EQ(sentence(entry({{.change = {.kind = ChangeKind::nodes_removed, .nodes = ids({3, 4})},
                             .names = {"node3", "node4"}},
                            {.change = {.kind = ChangeKind::nodes_added, .nodes = ids({5})},
                             .names = {"node5"}}})),
            "node3 and node4 were removed from the configuration; node5 was added to the "
            "configuration");
  EXPECT_EQ(sentence(entry({{.change = {.kind = ChangeKind::links_down, .links = {{id(2), 1}}},
                             .names = {"node2"}}})),
            "Link 1 to node2 down");
  EXPECT_EQ(sentence(entry({{.change = {.kind = ChangeKind::links_up,
                                        .links = {{id(2), 0}, {id(2), 1}, {id(3), 0}}},
                             .names = {"node2", "node2", ""}}})),
            "Links 0 and 1 to node2, link 0 to node 3 up");
  EXPECT_EQ(sentence(entry({left(),
                            {.change = {.kind = ChangeKind::links_down, .links = {{id(2), 0}}},
                             .names = {"node2"}}})),
            "node2 and node 3 left; links to them down");
  EXPECT_EQ(
      sentence(entry(
          {{.change = {.kind = ChangeKind::nodes_joined, .nodes = ids({2})}, .names = {"node2"}},
           {.change = {.kind = ChangeKind::links_up, .links = {{id(2), 0}}}, .names = {"node2"}}})),
      "node2 joined; links to it up");
  EXPECT_EQ(sentence(entry({{.change = {.kind = ChangeKind::mtu_fell,
                                        .links = {{id(2), 1}},
                                        .mtu_bytes = {{1446, 945}}},
                             .names = {"node2"}}})),
            "MTU of link 1 to node2 fell from 1446 to 945 bytes");
  EXPECT_EQ(sentence(entry({{.change = {.kind = ChangeKind::mtu_rose,
                                        .links = {{id(2), 0}, {id(2), 1}},
                                        .mtu_bytes = {{945, 1446}}},
                             .names = {"node2", "node2"}}})),
            "MTU of links 0 and 1 to node2 rose, one from 945 to 1446 bytes");
  EXPECT_EQ(sentence(entry({{.change = {.kind = ChangeKind::expected_votes, .votes = {{3, 5}}}}})),
            "Expected votes changed from 3 to 5");
  EXPECT_EQ(
      sentence(entry({{.change = {.kind = ChangeKind::clock_put_forward, .lasted = 90061s}}})),
      "The system clock was set forward by 1 d 1 h");
  EXPECT_EQ(sentence(entry({{.change = {.kind = ChangeKind::clock_put_back, .lasted = 10s}}})),
            "The system clock was set back by 10 s");
  EXPECT_EQ(sentence(entry({{.change = {.kind = ChangeKind::source_failed,
                                        .source = Source::cmap,
                                        .failure = failure("cmap_get", "CS_ERR_TRY_AGAIN")}}})),
            "Reading from cmap failed: cmap_get: CS_ERR_TRY_AGAIN");
}

}  // namespace
}  // namespace corosync_exporter::status
