// SPDX-License-Identifier: Apache-2.0
#include "watch/chronicle.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <string>
#include <utility>
#include <vector>

#include "print_model.h"
#include "story.h"
#include "temporary.h"

namespace corosync_exporter::watch {

using namespace model;

namespace {

using namespace std::chrono_literals;

class ChronicleTest : public ::testing::Test {
 protected:
  void take(Event event) { chronicle_.take(std::move(event), now_); }
  void wait(Duration duration) {
    now_.steady += duration;
    now_.system += duration;
  }
  // Connects to a quorate cluster of three nodes.
  void sync() {
    take(Connected{.has_provider = true});
    take(NodeListNotified{.ring = ring(1, 8), .members = ids({1, 2, 3})});
    take(QuorumNotified{.quorate = true, .ring = ring(1, 8)});
  }
  [[nodiscard]] std::size_t log_lines() const {
    const std::string text = log_file_.text();
    return static_cast<std::size_t>(std::ranges::count(text, '\n'));
  }

  const LogFile log_file_{};
  const Logger log_{LogLevel::info, LogFormat::logfmt, log_file_.descriptor()};
  Moment now_ = beginning;
  std::vector<Snapshot> published_{};
  Chronicle chronicle_{15s, beginning, log_,
                       [this](Snapshot snapshot) { published_.push_back(std::move(snapshot)); }};
};

TEST_F(ChronicleTest, PublishesTheStateAfterTheEvents) {
  sync();
  EXPECT_TRUE(published_.empty()) << "events alone must not publish";
  chronicle_.publish();
  ASSERT_EQ(published_.size(), 1U);
  EXPECT_EQ(published_[0].state, three_quorate().state());
  EXPECT_EQ(published_[0].state, chronicle_.state());
}

TEST_F(ChronicleTest, LogsEachChangeWithTheStateAfterIt) {
  sync();
  take(NodeListNotified{.ring = ring(1, 12), .members = ids({1, 2}), .left = ids({3})});
  take(NodeListNotified{.ring = ring(1, 16), .members = ids({1, 2, 3}), .joined = ids({3})});
  take(Disconnected{.failure = failure("quorum_dispatch", "CS_ERR_LIBRARY")});
  chronicle_.publish();
  const std::string log = log_file_.text();
  EXPECT_NE(log.find("connected to corosync\" quorate=true members=3"), std::string::npos) << log;
  EXPECT_NE(log.find("nodes left\" nodes=3 members=2"), std::string::npos) << log;
  EXPECT_NE(log.find("nodes joined\" nodes=3 members=3"), std::string::npos) << log;
}

TEST_F(ChronicleTest, ANodeThatJoinedBeforeItsNameWasReadGetsIt) {
  sync();
  take(NodeListNotified{.ring = ring(1, 12), .members = ids({1, 2, 3, 4}), .joined = ids({4})});
  chronicle_.publish();
  take(ConfigurationRead{.nodes = {{id(4), {.name = "node4"}}}});
  chronicle_.publish();
  EXPECT_EQ(published_[0].timeline->entries().back()->told[0].names.at(0), "");
  EXPECT_EQ(published_[1].timeline->entries().back()->told[0].names.at(0), "node4");
}

TEST_F(ChronicleTest, EachPublishedSnapshotHasItsOwnGeneration) {
  chronicle_.publish();
  chronicle_.publish();
  EXPECT_GT(published_[0].generation, 0U);
  EXPECT_GT(published_[1].generation, published_[0].generation);
}

TEST_F(ChronicleTest, TheTimelineIsCopiedOnlyWhenItChanged) {
  chronicle_.publish();
  sync();
  chronicle_.publish();
  take(ExpectedVotesNotified{});
  chronicle_.publish();
  EXPECT_TRUE(published_[0].timeline->entries().empty()) << "a published snapshot must not change";
  EXPECT_EQ(published_[0].timeline->begun(), beginning.steady);
  EXPECT_EQ(published_[1].timeline->entries().size(), 1U);
  EXPECT_EQ(published_[2].timeline, published_[1].timeline);
}

TEST_F(ChronicleTest, LogsEachChangeOnce) {
  sync();
  EXPECT_EQ(log_lines(), 1U);
  chronicle_.publish();
  EXPECT_EQ(log_lines(), 1U);
}

TEST_F(ChronicleTest, SilenceIsNoticedByACheckAndReportedOnce) {
  sync();
  wait(15s);
  chronicle_.look_at_clocks(now_);
  chronicle_.publish();
  EXPECT_EQ(log_lines(), 1U);
  wait(1s);
  for (int i = 0; i < 3; ++i) {
    chronicle_.look_at_clocks(now_);
    chronicle_.publish();
  }
  EXPECT_EQ(log_lines(), 2U);
  EXPECT_EQ(published_.back().timeline->entries().back()->told[0].change.kind,
            ChangeKind::fell_silent);
  take(ExpectedVotesNotified{});
  chronicle_.publish();
  EXPECT_EQ(log_lines(), 3U);
  EXPECT_EQ(published_.back().timeline->entries().back()->told[0].change.kind,
            ChangeKind::answers_again);
}

TEST_F(ChronicleTest, AStepOfTheClockIsNoticedByACheckAndByAnyEvent) {
  sync();
  now_.system += 1h;
  chronicle_.look_at_clocks(now_);
  now_.system -= 2h;
  take(ExpectedVotesNotified{});
  chronicle_.publish();
  EXPECT_EQ(log_lines(), 3U);
  const auto& entries = published_[0].timeline->entries();
  EXPECT_EQ(entries[1]->told[0].change.kind, ChangeKind::clock_put_forward);
  EXPECT_EQ(entries[2]->told[0].change.kind, ChangeKind::clock_put_back);
  EXPECT_EQ(published_[0].state.clock, now_);
}

TEST_F(ChronicleTest, AfterAPauseEventsWithoutAnAnswerConfirmNoSilence) {
  sync();
  wait(40s);
  now_.system += 1h;  // a change that the timeline notes
  take(ClientsSeen{});
  take(CallCancelled{.call = "cmap_get"});
  EXPECT_EQ(silence(chronicle_.state(), now_.steady), std::nullopt);
  take(Answered{.at = now_.steady});
  wait(250ms);
  chronicle_.look_at_clocks(now_);
  chronicle_.publish();
  EXPECT_EQ(silence(chronicle_.state(), now_.steady), 250ms);
  EXPECT_EQ(log_lines(), 2U) << log_file_.text();
  EXPECT_EQ(published_.back().timeline->unknown_since(), std::nullopt);
}

TEST_F(ChronicleTest, AHangThatBeginsDuringAPauseCountsFromTheLastAnswer) {
  sync();
  wait(40s);
  EXPECT_EQ(silence(chronicle_.state(), now_.steady), std::nullopt);
  wait(250ms);
  chronicle_.look_at_clocks(now_);
  EXPECT_EQ(silence(chronicle_.state(), now_.steady), 40250ms);
}

}  // namespace
}  // namespace corosync_exporter::watch
