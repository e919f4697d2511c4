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

TEST(TroubleTest, ABootThatWasShutDownExplainsNoLaterReset) {
  EXPECT_THAT(signs_of(Script{}.start().tell(ChangeKind::quorum_lost).stop().boot("b").start()),
              ::testing::IsEmpty());
}

}  // namespace
}  // namespace corosync_exporter::record
