// SPDX-License-Identifier: Apache-2.0
// Thousands of random sequences of events ("courses"): compares the core with the slow and simple
// reference, and checks what must hold for every sequence.

#include "random_events.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

#include "model/apply.h"
#include "model/cluster_state.h"
#include "print_model.h"
#include "reference_changes.h"
#include "reference_model.h"
#include "story.h"

namespace corosync_exporter::model {
namespace {

constexpr std::uint32_t courses = 2000;
constexpr int events_a_course = 30;

// The events so far, for the message of a failure.
struct Course {
  std::uint32_t seed = 0;
  std::vector<std::pair<Moment, Event>> events{};
};
std::ostream& operator<<(std::ostream& out, const Course& course) {
  out << "seed " << course.seed;
  for (const auto& [at, event] : course.events) {
    const Duration since = at.steady - beginning.steady;
    out << "\n  at " << in_seconds(since) << " s: " << ::testing::PrintToString(event);
  }
  return out;
}

// The reference does not compute these six fields, so this test says nothing about them. They have
// their cases in settlement_test.cpp, alert_facts_test.cpp and symptoms_test.cpp.
ClusterState as_far_as_computed(ClusterState state) {
  state.down_since.reset();
  state.quorum_due_at.reset();
  state.quorum.whole_loss_since.reset();
  if (state.present) {
    state.present->settlement = {};
    state.present->retransmits = {};
    state.present->quorate_since.reset();
    state.present->has_lost_quorum = false;
  }
  return state;
}

TEST(RandomEventsTest, TheCoreAgreesWithTheReference) {
  for (std::uint32_t seed = 1; seed <= courses; ++seed) {
    RandomEvents random{seed};
    ClusterState state;
    ReferenceModel reference{state.stale_after};
    Moment now = beginning;
    Course course{.seed = seed};
    for (int i = 0; i < events_a_course; ++i) {
      const Duration pause = random.pause();
      now = {.steady = now.steady + pause, .system = now.system + pause};
      const Event event = random.event(now.steady);
      (void)apply(state, event, now.steady);
      reference.happened(event, now);
      course.events.push_back({now, event});

      // The reference is too slow to check each event, but all sequences together check each one.
      if (!random.chance(25)) {
        continue;
      }
      const ClusterState expected = reference.state();
      if (const ClusterState compared = as_far_as_computed(state); compared != expected) {
        // Compare the printed lines, so that gtest shows where they differ.
        EXPECT_EQ(::testing::PrintToString(compared), ::testing::PrintToString(expected));
        FAIL() << course;
      }
      const SteadyTime later = now.steady + random.pause();
      ASSERT_EQ(is_up(state, later), reference.is_up(later)) << course;
      ASSERT_EQ(time_without_quorum(state, later), reference.time_without_quorum(later)) << course;
    }
  }
}

// A proof takes several readings on one connection, so most of these events are readings of the
// ring.
TEST(RandomEventsTest, TheSettlementAgreesWithTheReferenceAboutRings) {
  std::size_t proofs = 0;
  for (std::uint32_t seed = 1; seed <= courses / 4; ++seed) {
    RandomEvents random{seed};
    ClusterState state;
    ReferenceModel reference{state.stale_after};
    Moment now = beginning;
    Course course{.seed = seed};
    for (int i = 0; i < events_a_course; ++i) {
      now.steady += random.pause();
      const Event event = random.chance(40)   ? random.event(now.steady)
                          : random.chance(70) ? Event{random.event_of_kind<RingActivityRead>()}
                                              : random.event_of_kind<NewestRingRead>();
      (void)apply(state, event, now.steady);
      reference.happened(event, now);
      course.events.push_back({now, event});
      const Settlement settlement = state.present ? state.present->settlement : Settlement{};
      const ReferenceModel::Rings rings = reference.rings();
      ASSERT_EQ(settlement.newest_sequence(), rings.newest) << course;
      ASSERT_EQ(settlement.syncing_since().has_value(), rings.is_syncing) << course;
      ASSERT_TRUE(!settlement.proven() || rings.may_be_settled) << course;
      proofs += settlement.proven() ? 1 : 0;
    }
  }
  EXPECT_GT(proofs, courses / 10);
}

TEST(RandomEventsTest, ReportedChangesAreTheDifferencesOfTheStates) {
  std::size_t told = 0;
  for (std::uint32_t seed = 1; seed <= courses; ++seed) {
    RandomEvents random{seed};
    ClusterState state;
    Moment now = beginning;
    Course course{.seed = seed};
    for (int i = 0; i < events_a_course; ++i) {
      const Duration pause = random.pause();
      now = {.steady = now.steady + pause, .system = now.system + pause};
      (void)fall_silent(state, now.steady);
      const ClusterState before = state;
      const Event event = random.event(now.steady);
      course.events.push_back({now, event});
      const std::vector<Change> changes = apply(state, event, now.steady);
      ASSERT_EQ(changes, differences(before, state)) << course;
      told += changes.size();
    }
  }
  EXPECT_GT(told, courses * 5U);
}

TEST(RandomEventsTest, NoCounterEverFalls) {
  for (std::uint32_t seed = 1; seed <= courses; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    RandomEvents random{seed};
    ClusterState state;
    Moment now = beginning;
    for (int i = 0; i < events_a_course; ++i) {
      const Duration pause = random.pause();
      now = {.steady = now.steady + pause, .system = now.system + pause};
      const ClusterState before = state;
      (void)apply(state, random.event(now.steady), now.steady);
      ASSERT_GE(state.connects, before.connects);
      ASSERT_GE(state.quorum.changes, before.quorum.changes);
      ASSERT_GE(state.quorum.losses, before.quorum.losses);
      ASSERT_GE(state.membership.changes, before.membership.changes);
      ASSERT_GE(time_without_quorum(state, now.steady), time_without_quorum(before, now.steady));
      for (const auto& [node, old] : before.nodes) {
        if (const auto found = state.nodes.find(node); found != state.nodes.end()) {
          ASSERT_GE(found->second.joins, old.joins);
          ASSERT_GE(found->second.leaves, old.leaves);
        } else {
          const auto& members = state.present->membership->members;
          ASSERT_EQ(std::ranges::find(members, node), members.end()) << "forgotten, and a member";
        }
      }
    }
  }
}

}  // namespace
}  // namespace corosync_exporter::model
