// SPDX-License-Identifier: Apache-2.0
// No time on the page, in the JSON or in the report is more exact than the exporter knows.
#include <gmock/gmock.h>

#include <algorithm>
#include <memory>
#include <optional>
#include <random>
#include <string>
#include <vector>

#include "entries.h"
#include "golden.h"
#include "model/symptoms.h"
#include "print_model.h"
#include "record/sampler.h"
#include "status/change_words.h"
#include "status/json.h"
#include "status/page.h"
#include "stories.h"

namespace corosync_exporter::record {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

status::Status status_after(const Story& story, std::optional<SteadyTime> waiting_since = {}) {
  return status::status_of(
      {.state = story.state(), .timeline = std::make_shared<const Timeline>(story.timeline())},
      story.now(), waiting_since);
}

std::string newest_sentence(const Story& story) {
  return status::sentence(*story.timeline().entries().back());
}

// What the page has under a headline that began at `at`.
std::string headline_since(const std::string& headline, SteadyTime at) {
  return headline + "</h1><p class='since'>since <time datetime='" +
         rfc3339(on_clock(beginning, at));
}

// Node 3 leaves or joins.
Story& third_node(Story& story, bool is_member) {
  const RingId next = ring(1, story.state().present->verdict->ring.sequence + 4);
  NodeListNotified list{.ring = next, .members = is_member ? ids({1, 2, 3}) : ids({1, 2})};
  (is_member ? list.joined : list.left) = ids({3});
  return story.node_list(list).verdict(true, next);
}

// Quorum comes and goes at random, and the exporter pauses at random.
TEST(TimesTest, AfterPausesEachTimeAndLengthIsExactOrATrueBound) {
  std::mt19937 random{145};
  const auto some_time = [&] { return 1ms + std::chrono::milliseconds{random() % 3000}; };
  Story story = three_quorate();
  std::vector<SteadyTime> flips;
  while (flips.size() < 200) {
    std::size_t told = flips.size();
    if (random() % 2 == 0) {
      flips.push_back(story.wait(some_time()).now().steady);
    } else {
      SteadyTime at = story.now().steady;
      for (auto count = random() % 4; count > 0; --count) {
        flips.push_back(at += some_time());
      }
      story.pause(at + some_time() - story.now().steady);
    }
    for (; told < flips.size(); ++told) {
      story.verdict(told % 2 == 1, ring(1, 8));
    }
    story.then(Answered{story.now().steady});
  }
  const auto& entries = story.timeline().entries();
  ASSERT_EQ(entries.size(), 1 + flips.size());
  std::size_t exact = 0;
  for (std::size_t i = 0; i < flips.size(); ++i) {
    const Told& told = entries[1 + i]->told.at(0);
    EXPECT_GE(told.at, flips[i]) << i;
    EXPECT_LE(told.at - told.late_by.value_or(0s), flips[i]) << i;
    if (const std::size_t end = i | 1U; end < flips.size()) {
      const Duration real = flips[end] - flips[end - 1];
      EXPECT_TRUE(told.change.is_at_least ? told.change.lasted <= real : told.change.lasted == real)
          << i;
      exact += told.change.is_at_least ? 0 : 1;
    }
  }
  EXPECT_GT(exact, 10) << "a pause must not cost the exactness of later losses";
}

TEST(TimesTest, ALossThatEndsInAPauseCountsWhatWasSeen) {
  const Story story =
      three_quorate().verdict(false, ring(1, 8)).wait(3s).pause(7s).verdict(true, ring(1, 8));
  EXPECT_EQ(newest_sentence(story),
            "Quorum regained after at least 3 s, not counting the time in which the state was "
            "unknown (noticed up to 7 s late, because the exporter did not run)");
  const status::Status shown = status_after(story);
  EXPECT_EQ(shown.without_quorum, 3s);
  EXPECT_EQ(shown.since, (Since{.at = story.now().steady, .exact = false}));
  expect_golden(status_json(shown, "1.2.3", "abc1234"), "after_a_pause.json");
}

TEST(TimesTest, APauseInWhichNothingHappensChangesNothing) {
  Story story = three_quorate().verdict(false, ring(1, 8)).wait(3s).pause(7s).wait(1s);
  EXPECT_EQ(newest_sentence(story.verdict(true, ring(1, 8))), "Quorum regained after 11 s");
}

TEST(TimesTest, CorosyncMayHaveRestartedInAPause) {
  Story story = three_quorate().verdict(false, ring(1, 8)).wait(3s).pause(7s).disconnect();
  EXPECT_EQ(status_after(story).since, (Since{.at = story.now().steady, .exact = false}));
  story.wait(1s).connect().node_list({.ring = ring(1, 20), .members = ids({1})});
  EXPECT_EQ(status_after(story.verdict(false, ring(1, 20))).loss_so_far,
            (Length{.lasted = 3s, .is_at_least = true}));
}

TEST(TimesTest, APauseMakesNoSyncSlowOrStuck) {
  const auto told_after = [](Duration seen) {
    Story story =
        three_quorate().pass_tokens().node_list({.ring = ring(1, 12), .members = ids({1, 2, 3})});
    story.then(NewestRingRead{ring(1, 16)}).wait(seen).pause(20s).then(ExpectedVotesNotified{});
    const Event verdict = QuorumNotified{.quorate = true, .ring = ring(1, 16)};
    std::vector<std::string> sentences;
    for (const Change& change : Symptoms{}.observe(verdict, story.state(), story.now().steady)) {
      sentences.push_back(status::in_words({.change = change}));
    }
    for (const auto& entry : story.then(verdict).timeline().entries()) {
      sentences.push_back(status::sentence(*entry));
    }
    return sentences;
  };
  EXPECT_THAT(told_after(5ms), ElementsAre("Connected to corosync: quorate"));
  EXPECT_THAT(told_after(8s),
              ElementsAre(HasSubstr("took at least 8 s"), HasSubstr("Connected"),
                          HasSubstr("sync has not ended after 8 s"), HasSubstr("ended after 8 s"),
                          HasSubstr("settled after at least 8 s")));
}

TEST(TimesTest, AnUnconfirmedQuorumDatesFromItsLastConfirmation) {
  Story story = three_quorate().pass_tokens().wait(10s).pass_tokens();
  const SteadyTime proven = story.now().steady;
  EXPECT_THAT(status_page(status_after(story), {}),
              HasSubstr(headline_since("Quorate", story.timeline().verdict_since()->at)));

  const Story forming =
      Story{story}.wait(2s).node_list({.ring = ring(1, 12), .members = ids({1, 2})});
  EXPECT_THAT(status_page(status_after(forming), {}),
              HasSubstr(headline_since("Quorate, unconfirmed", proven)));

  story.wait(1s).then(ExpectedVotesNotified{}).wait(5s).then(ReadingInterrupted{Source::cmap});
  EXPECT_THAT(status_page(status_after(story, story.now().steady - 1s), {}),
              HasSubstr(headline_since("Quorate, unconfirmed", proven + 1s)));
}

TEST(TimesTest, TheReportHasASilenceAtItsLastAnswer) {
  Script script;
  script.start().wait(9s).tell({.kind = ChangeKind::slow_sync, .lasted = 2s}).wait(9s);
  script.tell({.kind = ChangeKind::fell_silent, .lasted = 15s, .is_at_least = true});
  EXPECT_THAT(report_of(script.entries()),
              ::testing::ContainsRegex("started.*\n" + rfc3339(time_after(5123ms)) +
                                       " - last answer.*\n.* the sync"));
}

TEST(TimesTest, RoundingPutsNoSilenceBeforeTheEventsOfTheLastAnswer) {
  Script script;
  script.wait(100us).tell(ChangeKind::reloaded).wait(14s + 800us);
  script.tell({.kind = ChangeKind::fell_silent, .lasted = 15s + 800us, .is_at_least = true});
  EXPECT_THAT(report_of(found_in_text(text_of(script.entries())).entries),
              ::testing::ContainsRegex("reloaded.*\n.*last answer"));
}

TEST(TimesTest, TheReportSaysOfItsTimesWhatThePageSays) {
  const std::string report = report_of(entries_of_version_1());
  const std::string label = "# node1 times: ";
  ASSERT_THAT(report, HasSubstr(label));
  const std::size_t from = report.find(label) + label.size();
  const std::string words = report.substr(from, report.find('\n', from) - from);
  EXPECT_THAT(words, HasSubstr("links, tokens, pauses and syncs can be one poll late"));
  EXPECT_THAT(status_page(status_after(quorate()), {}), HasSubstr("'begun'>" + words));
}

TEST(TimesTest, ALossThatTheFirstConnectionFindsMayHaveBegunEarlier) {
  const auto first_sentence = [](bool quorate) {
    Story story = Story{}.connect().node_list({.ring = ring(1, 8), .members = ids({1})});
    return newest_sentence(story.verdict(quorate, ring(1, 8)));
  };
  EXPECT_EQ(first_sentence(false),
            "Connected to corosync: without quorum (this may have begun earlier)");
  EXPECT_EQ(first_sentence(true), "Connected to corosync: quorate");
}

TEST(TimesTest, AVerdictThatAConnectionFindsMayBeOlder) {
  Story story = three_quorate();
  const auto connect = [&](bool quorate, RingId found) {
    story.disconnect().wait(14s).connect().node_list({.ring = found, .members = ids({1})});
    return newest_sentence(story.verdict(quorate, found));
  };
  EXPECT_EQ(connect(false, ring(1, 24)),
            "Quorum lost (at this time or earlier); connected to corosync: without quorum");
  story.wait(2s);
  EXPECT_THAT(connect(true, ring(1, 28)),
              HasSubstr("Quorum regained (at this time or earlier) after at least 2 s"));
  EXPECT_EQ(newest_sentence(story.wait(1s).verdict(false, ring(1, 28))), "Quorum lost");
  const status::Status shown = status_after(story);
  EXPECT_THAT(status_page(shown, {}),
              HasSubstr("Quorum lost (at this time or earlier) for at least 2 s"));
  expect_golden(status_json(shown, "1.2.3", "abc1234"), "found_at_connection.json");
}

TEST(TimesTest, TheRecordShowsWhichVerdictAConnectionFound) {
  const Change loss{.kind = ChangeKind::quorum_lost};
  Script script;
  script.start().quorum(QuorumState::lost).tell(ChangeKind::connected).tell(loss);
  script.tell(ChangeKind::connected).tell(loss, {}, Timeline::Place::newest_entry).reset("b");
  const auto record = found_in_text(text_of(script.entries())).entries;
  EXPECT_THAT(report_of(record), ::testing::ContainsRegex(
                                     "quorum lost\n.*quorum lost \\(at this time or earlier\\)\n"));
  Replay replay;
  for (const RecordEntry& entry : record) {
    replay.take(entry);
  }
  status::Status shown = status_after(three_quorate());
  add_storage(shown, {.up = true, .history = std::make_shared<const History>(replay.history())});
  const std::string page = status_page(shown, {});
  EXPECT_THAT(page, HasSubstr("<span>quorum lost (at this time or earlier)")) << "before the reset";
  EXPECT_THAT(page, HasSubstr("'what'>Quorum lost (at this time or earlier)"));
}

TEST(TimesTest, ANodeHasNoTimeFromBeforeAGapOrFromAPause) {
  const auto left_at = [](const Story& story) { return status_after(story).nodes.at(2).left_at; };
  Story story = quorate();
  const SteadyTime left = third_node(story, false).now().steady;
  EXPECT_EQ(left_at(story), left);
  EXPECT_EQ(left_at(Story{story}.pause(7s).then(ExpectedVotesNotified{})), left);
  EXPECT_EQ(left_at(Story{story}.wait(20s).then(ExpectedVotesNotified{})), std::nullopt);

  story.wait(1s).disconnect().wait(1s).connect();
  story.node_list({.ring = ring(1, 40), .members = ids({1, 2})}).verdict(true, ring(1, 40));
  EXPECT_EQ(left_at(story), std::nullopt);
  third_node(story.wait(1s), true);
  EXPECT_EQ(status_after(story).nodes.at(2).joined_at, story.now().steady);
  EXPECT_EQ(left_at(third_node(story.pause(7s), false)), std::nullopt);
}

// A reset can come at any time before the next sample.
TEST(TimesTest, TheNextSampleComesAsSoonAsTheCardOfAResetSays) {
  for (Story story : {quorate(), not_quorate()}) {
    Sampler sampler{story.now().steady};
    const Duration first = next_entry_within(stamp_of(story.state(), story.now().steady));
    EXPECT_EQ(first, story.state().quorum.lost_since ? 3s : 60s);
    RecordEntry last = sampler.sample(story.state(), story.now().steady);
    for (const SteadyTime end = story.now().steady + 70min; story.now().steady < end;) {
      const SteadyTime now = story.wait(1s).pass_tokens().now().steady;
      sampler.follow(story.state(), {}, now);
      ASSERT_LE(story.now().system - last.stamp.at, next_entry_within(last.stamp));
      if (now >= sampler.due(now)) {
        last = sampler.sample(story.state(), now);
      }
    }
  }
}

}  // namespace
}  // namespace corosync_exporter::record
