// SPDX-License-Identifier: Apache-2.0
#include "watch/membership_tracker.h"

#include <gtest/gtest.h>

#include <string>
#include <variant>
#include <vector>

#include "story.h"

namespace corosync_exporter::watch {
namespace {

using model::id;
using model::ids;
using model::ring;

class MembershipTrackerTest : public ::testing::Test {
 protected:
  using Lines = std::vector<std::string>;

  // "ring 1.8 -2 +3" or "quorate 1.8" for each event.
  Lines take() {
    const auto name = [](model::RingId of) {
      return to_string(of.leader) + "." + std::to_string(of.sequence);
    };
    Lines lines;
    for (const model::Event& event : tracker_.take_events()) {
      if (const auto* verdict = std::get_if<model::QuorumNotified>(&event)) {
        lines.push_back((verdict->quorate ? "quorate " : "not quorate ") + name(verdict->ring));
        continue;
      }
      const auto& list = std::get<model::NodeListNotified>(event);
      std::string& line = lines.emplace_back("ring " + name(list.ring));
      for (const model::NodeId node : list.left) {
        line += " -" + to_string(node);
      }
      for (const model::NodeId node : list.joined) {
        line += " +" + to_string(node);
      }
    }
    return lines;
  }

  void begin_with_three_nodes() {
    tracker_.add_verdict(true, 8);
    tracker_.add_node_list(ring(3, 8), ids({1, 2, 3}));
    ASSERT_EQ(take(), (Lines{"ring 3.8", "quorate 3.8"}));
  }

  MembershipTracker tracker_;
};

TEST_F(MembershipTrackerTest, AVerdictWaitsForItsNodeListAndGetsItsLeader) {
  begin_with_three_nodes();
  tracker_.add_verdict(false, 12);
  EXPECT_EQ(take(), Lines{});
  tracker_.add_node_list(ring(1, 12), ids({1}));
  EXPECT_EQ(take(), (Lines{"ring 1.12 -2 -3", "not quorate 1.12"}));
}

TEST_F(MembershipTrackerTest, AVerdictMayChangeWithinARing) {
  begin_with_three_nodes();
  tracker_.add_verdict(false, 8);
  EXPECT_EQ(take(), Lines{"not quorate 3.8"});
}

TEST_F(MembershipTrackerTest, RingsThatWereReadTogetherKeepTheirOrder) {
  begin_with_three_nodes();
  tracker_.add_verdict(false, 12);
  tracker_.add_verdict(true, 20);
  tracker_.add_node_list(ring(1, 12), ids({1}));
  tracker_.add_node_list(ring(1, 16), ids({1, 2}));  // its sync was aborted
  tracker_.add_node_list(ring(3, 20), ids({1, 2, 3}));
  tracker_.add_join(id(2));
  tracker_.add_join(id(3));
  EXPECT_EQ(take(), (Lines{"ring 1.12 -2 -3", "not quorate 1.12", "ring 1.16 +2", "ring 3.20 +3",
                           "quorate 3.20"}));
  tracker_.add_node_list(ring(3, 24), ids({1, 2, 3}));
  EXPECT_EQ(take(), Lines{"ring 3.24"}) << "each join counts once";
}

TEST_F(MembershipTrackerTest, ASubscriptionDuringASyncHasTheOldVerdictAndNoChanges) {
  tracker_.add_verdict(true, 8);
  tracker_.add_join(id(2));
  tracker_.add_node_list(ring(1, 12), ids({1, 2}));
  EXPECT_EQ(take(), (Lines{"ring 1.12", "quorate 0.8"}));
  tracker_.add_node_list(ring(1, 12), ids({1, 2}));
  tracker_.add_verdict(true, 12);
  tracker_.add_node_list(ring(1, 16), ids({1, 2}));
  EXPECT_EQ(take(), (Lines{"quorate 1.12", "ring 1.12", "ring 1.16"}));
}

TEST_F(MembershipTrackerTest, ANodeThatCameBackWithinOneRingHasLeftAndJoined) {
  begin_with_three_nodes();
  tracker_.add_join(id(2));
  EXPECT_EQ(take(), Lines{});
  tracker_.add_node_list(ring(3, 16), ids({1, 2, 3}));
  EXPECT_EQ(take(), Lines{"ring 3.16 -2 +2"});
}

TEST_F(MembershipTrackerTest, AJoinIsNotMovedBeforeItsLeave) {
  begin_with_three_nodes();
  tracker_.add_join(id(2));
  tracker_.add_node_list(ring(1, 12), ids({1, 2}));
  tracker_.add_node_list(ring(1, 16), ids({1}));
  tracker_.add_node_list(ring(1, 20), ids({1, 2}));
  EXPECT_EQ(take(), (Lines{"ring 1.12 -3", "ring 1.16 -2", "ring 1.20 +2"}));
}

}  // namespace
}  // namespace corosync_exporter::watch
