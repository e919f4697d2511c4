// SPDX-License-Identifier: Apache-2.0
// What the card tells of the time before a reset.
#include <gmock/gmock.h>

#include <string>
#include <vector>

#include "entries.h"
#include "status/change_words.h"

namespace corosync_exporter::record {
namespace {

using ::testing::ElementsAre;

std::vector<std::string> signs_of(Script script) {
  const History history = replayed(script.reset("next")).history();
  std::vector<std::string> signs;
  for (const Told& told : history.incident.back().before) {
    signs.push_back(status::in_words(told));
  }
  return signs;
}

Script after_a_reboot_of_node3() {
  Script script;
  script.start().tell(ChangeKind::connected);
  script.tell({.kind = ChangeKind::nodes_left, .nodes = ids({3})}, {"node3"});
  script.tell({.kind = ChangeKind::links_down, .links = {{id(3), 0}}}, {"node3"}).wait(1min);
  script.tell({.kind = ChangeKind::links_up, .links = {{id(3), 0}}}, {"node3"});
  return script.tell({.kind = ChangeKind::nodes_joined, .nodes = ids({3})}, {"node3"});
}

TEST(TroubleTest, WhatHadHealedIsLeftOut) {
  EXPECT_THAT(signs_of(after_a_reboot_of_node3().wait(3min).tell(ChangeKind::quorum_lost)),
              ElementsAre("quorum lost"));
}

TEST(TroubleTest, WhatHealedJustBeforeIsShownWithItsEnd) {
  EXPECT_THAT(signs_of(after_a_reboot_of_node3().wait(30s).tell(ChangeKind::quorum_lost)),
              ElementsAre("node3 left", "link 0 to node3 down", "link 0 to node3 up",
                          "node3 joined", "quorum lost"));
}

TEST(TroubleTest, AnEndHealsOnlyWhatItNames) {
  Script script;
  script.start().tell({.kind = ChangeKind::nodes_left, .nodes = ids({2, 3})}, {"node2", "node3"});
  script.tell({.kind = ChangeKind::ring_faulty, .ring = 0});
  script.tell({.kind = ChangeKind::ring_faulty, .ring = 1});
  script.tell({.kind = ChangeKind::ring_recovered, .ring = 0});
  script.tell({.kind = ChangeKind::nodes_joined, .nodes = ids({2})}, {"node2"}).wait(3min);
  script.tell({.kind = ChangeKind::nodes_joined, .nodes = ids({4})}, {"node4"});
  EXPECT_THAT(signs_of(script), ElementsAre("node3 left", "redundant ring 1 became faulty"));
}

ResetStory story_of(Script script) {
  return replayed(script.reset("next")).history().incident.back();
}

// The last entry before the reset, and no trouble.
Script& go_on(Script& script, Duration time) {
  return script.wait(time).tell({.kind = ChangeKind::expected_votes, .votes = {{3, 4}}});
}

TEST(TroubleTest, AfterACalmMinuteNothingThatWasOverIsOffered) {
  Script script = after_a_reboot_of_node3();
  script.tell({.kind = ChangeKind::slow_sync, .lasted = 3s});
  EXPECT_FALSE(story_of(go_on(script, 50s)).was_calm);
  EXPECT_TRUE(story_of(go_on(script, 20s)).was_calm);
  EXPECT_THAT(signs_of(script), ::testing::IsEmpty());
}

TEST(TroubleTest, AnOldPauseIsShownOnlyWithTheTroubleThatFollowedIt) {
  const Change pause{.kind = ChangeKind::scheduling_pause, .lasted = 2s, .times = 1};
  const Change stuck{.kind = ChangeKind::client_stuck, .client = {.service = "cpg", .socket = 7}};
  const std::string words = "a client of cpg (socket 7) has stopped reading its messages";
  EXPECT_THAT(signs_of(Script{}.start().tell(pause).wait(5min).tell(stuck)), ElementsAre(words));
  EXPECT_THAT(
      signs_of(Script{}.start().tell(pause).tell(ChangeKind::quorum_lost).wait(5min).tell(stuck)),
      ElementsAre("corosync did not run for 2 s", "quorum lost", words));
}

TEST(TroubleTest, AClientThatStaysStuckIsNamedHoweverLongAndWhateverElseRecovers) {
  using Pair = std::pair<Client, Client>;
  for (const auto& [stays, recovers] :
       {Pair{{.process = "pmxcfs"}, {.process = "dlm_controld"}},
        Pair{{.service = "cpg", .socket = 7}, {.service = "cpg", .socket = 8}}}) {
    Script script;
    script.start().tell({.kind = ChangeKind::client_stuck, .client = stays});
    script.tell({.kind = ChangeKind::client_stuck, .client = recovers});
    script.tell({.kind = ChangeKind::client_stuck_over, .client = recovers});
    script.tell(ChangeKind::quorum_lost).tell({.kind = ChangeKind::quorum_regained, .lasted = 1s});
    const ResetStory story = story_of(go_on(script, 1h));
    ASSERT_EQ(story.before.size(), 1U);
    EXPECT_EQ(story.before.front().change.client, stays);
  }
}

TEST(TroubleTest, ABootThatWasShutDownExplainsNoLaterReset) {
  EXPECT_THAT(signs_of(Script{}.start().tell(ChangeKind::quorum_lost).stop().boot("b").start()),
              ::testing::IsEmpty());
}

}  // namespace
}  // namespace corosync_exporter::record
