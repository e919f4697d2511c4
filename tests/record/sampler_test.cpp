// SPDX-License-Identifier: Apache-2.0
#include "record/sampler.h"

#include <gmock/gmock.h>

#include <variant>

#include "entries.h"
#include "stories.h"

namespace corosync_exporter::record {
namespace {

// The time from one sample to the next, `later` than the story's last change.
Duration pace_of(const Story& story, Duration later = 0s,
                 const std::vector<RecordEntry>& news = {}) {
  const SteadyTime now = story.now().steady;
  Sampler sampler{now};
  sampler.follow(story.state(), news, now);
  return sampler.due(now + later) - now;
}

Sample sample_in(const Story& story) {
  Sampler sampler{story.now().steady};
  sampler.follow(story.state(), {}, story.now().steady);
  return std::get<Sample>(sampler.sample(story.state(), story.now().steady).what);
}

TEST(SamplerTest, CalmGetsAnEmptySampleEachMinute) {
  EXPECT_EQ(pace_of(quorate()), 60s);
  EXPECT_EQ(sample_in(quorate()), Sample{});
}

TEST(SamplerTest, TroubleGetsOneEveryFewSecondsUntilNothingHasHappenedForAnHour) {
  for (const Story& story : {not_quorate(), sync_in_progress(), links_and_totem(), device_absent(),
                             never_connected(), stale(), busy(5s)}) {
    EXPECT_EQ(pace_of(story, 59min), 3s);
    EXPECT_EQ(pace_of(story, 61min), 60s);
  }
}

TEST(SamplerTest, AWarningCountsForAMinute) {
  const auto news = Script{}.tell({.kind = ChangeKind::token_lost, .times = 1}).entries();
  EXPECT_EQ(pace_of(quorate(), 59s, news), 3s);
  EXPECT_EQ(pace_of(quorate(), 61s, news), 60s);
  EXPECT_EQ(pace_of(quorate(), 0s, Script{}.tell(ChangeKind::reloaded).entries()), 60s);
}

TEST(SamplerTest, ASampleHasLinksTokenAndVotes) {
  EXPECT_EQ(sample_in(links_and_totem()),
            (Sample{.members = 3,
                    .votes_present = 3,
                    .votes_required = 2,
                    .votes_expected = 3,
                    .token_interval = 303ms,
                    .retransmits = 21,
                    .links = {{.node = id(2), .number = 0, .connected = true, .latency = 200us},
                              {.node = id(2), .number = 1},
                              {.node = id(3), .number = 0}}}));
  const Story story = not_quorate();
  EXPECT_EQ(stamp_of(story.state(), story.now().steady),
            (Stamp{.at = story.now().system,
                   .quorum = QuorumState::lost,
                   .lost_for = 4203ms,
                   .lost_in = ring(1, 20),
                   .lost_at = story.now().steady - 4203ms}));
}

TEST(SamplerTest, OfManyLinksItHasThoseThatAreDown) {
  ReachabilityRead reading;
  for (std::uint32_t node = 2; node <= 40; ++node) {
    reading.nodes[id(node)].links[0] = {.enabled = true, .connected = node != 40};
  }
  const Sample sample = sample_in(quorate().read(reading));
  ASSERT_EQ(sample.links.size(), Timeline::most_subjects);
  EXPECT_EQ(sample.links[0].node, id(40));
}

TEST(SetupTest, KeepsWhatItKnewWhileCorosyncIsDown) {
  Story story = links_and_totem();
  const model::Setup setup = updated({.host = "host1"}, story.state(), story.now().steady);
  EXPECT_EQ(setup, (model::Setup{.host = "host1",
                                 .node_id = id(1),
                                 .node = "node1",
                                 .cluster = "production",
                                 .transport = "knet",
                                 .nodes = 3,
                                 .token_timeout = 1650ms,
                                 .consensus_timeout = 1980ms,
                                 .links = {{0, "10.0.0.1"}, {1, "2001:db8::1"}},
                                 .names = {{id(1), "node1"}, {id(2), "node2"}, {id(3), "node3"}}}));
  EXPECT_EQ(updated(setup, story.disconnect().state(), story.now().steady), setup);
}

}  // namespace
}  // namespace corosync_exporter::record
