// SPDX-License-Identifier: Apache-2.0
#include "model/history.h"

#include <gmock/gmock.h>

#include <string>
#include <vector>

#include "entries.h"
#include "status/change_words.h"

namespace corosync_exporter::record {
namespace {

std::vector<std::string> earlier_sentences(const Script& script) {
  std::vector<std::string> sentences;
  const History history = replayed(script).history();
  for (const auto& entry : history.earlier) {
    sentences.push_back(status::sentence(*entry));
  }
  return sentences;
}

TEST(HistoryTest, ANewBootAfterARunWithoutAnEndIsAReset) {
  for (const QuorumState state : quorum_states) {
    Script script;
    script.start().quorum(state).wait(58s).add(Sample{});
    const auto found = replayed(script).reset_before("b", time_after(1h));
    ASSERT_TRUE(found);
    EXPECT_EQ(found->resets, (Resets{.counts = {{state, 1}},
                                     .newest = Reset{.last_entry = script.entries().back().stamp,
                                                     .detected = time_after(1h)}}));
  }
}

TEST(HistoryTest, NothingElseIsAReset) {
  EXPECT_FALSE(replayed(Script{}).reset_before("b", {})) << "the first run";
  EXPECT_FALSE(replayed(Script{}.start().stop()).reset_before("b", {})) << "a shutdown";
  EXPECT_FALSE(replayed(Script{}.start()).reset_before("a", {})) << "a killed exporter";
  EXPECT_FALSE(replayed(Script{}.start()).reset_before("", {})) << "this boot is unknown";
  EXPECT_FALSE(replayed(Script{}.boot("").start()).reset_before("b", {})) << "that one is unknown";
  Replay replay = replayed(Script{}.start());
  replay.skip();
  EXPECT_FALSE(replay.reset_before("b", {})) << "a later version has written the end";
}

TEST(HistoryTest, AResetCountsOnceWhereverTheNextStartIsCutOff) {
  Script script;
  script.start().quorum(QuorumState::held).add(Sample{}).boot("b").add(model::Setup{});
  const auto found = replayed(script).reset_before("b", {});
  ASSERT_TRUE(found) << "only the head of the new file was written";
  EXPECT_EQ(count_of(found->resets, QuorumState::held), 1);
  EXPECT_FALSE(replayed(script.add(*found)).reset_before("b", {}));
}

TEST(HistoryTest, TheCountGoesOnFromTheHeadOfAFile) {
  Script script;
  script.add(Resets{.counts = {{QuorumState::unknown, 7}}, .newest = Reset{}}).start();
  EXPECT_EQ(total_of(replayed(script).reset_before("b", {})->resets), 8);
}

TEST(HistoryTest, ShowsTheStartsAndEndsOfRunsBetweenTheEntries) {
  Script script;
  script.start().tell(ChangeKind::quorum_lost).stop().start().start();
  script.tell({.kind = ChangeKind::quorum_regained, .lasted = 2s}).reset("b");
  EXPECT_THAT(earlier_sentences(script),
              ::testing::ElementsAre("The exporter started", "Quorum lost", "The exporter stopped",
                                     "The exporter started",
                                     "The exporter ended without a clean stop (at this time or "
                                     "later); the machine kept running",
                                     "The exporter started", "Quorum regained after 2 s",
                                     "Last entry before this machine stopped without a shutdown",
                                     "The exporter started"));
}

TEST(HistoryTest, EntriesKeepTheirTimesIfTheClockWasSetBack) {
  Script script;
  script.start().wait(-1h).tell(ChangeKind::reloaded);
  EXPECT_EQ(on_clock(record_clock, replayed(script).history().earlier.back()->told[0].at),
            script.entries().back().stamp.at);
}

TEST(HistoryTest, ACrashLoopAfterAResetLeavesWhatCameBeforeIt) {
  Script script;
  script.start().tell(ChangeKind::reload_failed).wait(1h);  // too long ago
  script.tell({.kind = ChangeKind::token_lost, .times = 1});
  for (int i = 0; i < 20; ++i) {
    script.tell({.kind = ChangeKind::links_flapped, .links = {{id(2), 0}}, .times = 1}, {"node2"});
  }
  script.reset("b");
  for (int i = 0; i < 200; ++i) {
    script.start().add(script.resets());
  }
  const History history = replayed(script).history();
  EXPECT_EQ(history.earlier.size(), Timeline::most_entries);
  const std::vector<Told>& before = history.incident.at(0).before;
  ASSERT_EQ(before.size(), 2);
  EXPECT_EQ(before[0].change.kind, ChangeKind::token_lost);
  EXPECT_EQ(before[1].change.kind, ChangeKind::links_flapped);
}

std::vector<std::string> earlier_warnings(const Script& script) {
  std::vector<std::string> sentences;
  const History history = replayed(script).history();
  for (const auto& entry : history.earlier) {
    if (status::weight_of(*entry) >= Weight::warning) {
      sentences.push_back(status::sentence(*entry));
    }
  }
  return sentences;
}

TEST(HistoryTest, TheEndOfCorosyncIsAWarningUnlessTheMachineWasShutDown) {
  Script script;
  script.start().tell(not_running()).tell(ChangeKind::connected).tell(ended()).tell(not_running());
  EXPECT_THAT(earlier_warnings(Script{script}.stop().boot("b").start()), ::testing::IsEmpty());
  const auto warns = ::testing::ElementsAre("Corosync ended (quorum_dispatch: CS_ERR_LIBRARY)");
  EXPECT_THAT(earlier_warnings(Script{script}.stop().start()), warns);
  EXPECT_THAT(earlier_warnings(Script{script}.wait(5min).stop().boot("b").start()), warns);
}

TEST(HistoryTest, NodesGetTheirNamesFromLaterEntries) {
  Script script;
  script.start().tell({.kind = ChangeKind::nodes_joined, .nodes = ids({2, 3, 4})}, {"", "", ""});
  script.add(Sample{.links = {{.node = id(2)}}});
  script.add(model::Setup{.names = {{id(2), "node2"}}}).reset("b");
  script.tell({.kind = ChangeKind::nodes_left, .nodes = ids({3})}, {"node3"});
  const std::string joined = "node2, node3 and node 4 joined";
  EXPECT_THAT(earlier_sentences(script), ::testing::Contains(joined));
  EXPECT_THAT(report_of(script.entries()), ::testing::HasSubstr(joined));
  EXPECT_THAT(report_of(script.entries()), ::testing::HasSubstr("link 0 to node2 down"));
}

TEST(HistoryTest, ASilenceOfADamagedRecordDoesNotOverflow) {
  Script script;
  script.tell({.kind = ChangeKind::fell_silent, .lasted = too_long - 1s});
  EXPECT_THAT(report_of(found_in_text(text_of(script.entries())).entries),
              ::testing::HasSubstr("1970-01-01T00:00:00.000Z - last answer"));
}

}  // namespace
}  // namespace corosync_exporter::record
