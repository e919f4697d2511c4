// SPDX-License-Identifier: Apache-2.0
// The length of a loss of quorum across restarts of corosync and of the exporter.
#include "model/loss.h"

#include <gmock/gmock.h>

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "entries.h"
#include "golden.h"
#include "model/history.h"
#include "status/change_words.h"
#include "status/json.h"
#include "status/page.h"
#include "status/reset_card.h"
#include "stories.h"

namespace corosync_exporter::record {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

constexpr RingId ring_of_the_loss = ring(1, 20);  // in not_quorate()
const std::string left_out = ", not counting the time in which the state was unknown";

Story& connects_alone(Story& story, RingId alone) {
  return story.connect().node_list({.ring = alone, .members = ids({1})}).verdict(false, alone);
}

Story& regains(Story& story) { return story.verdict(true, story.state().present->verdict->ring); }

status::Status shown_with(const Story& story, const std::vector<RecordEntry>& record = {}) {
  Replay replay;
  for (const RecordEntry& entry : record) {
    replay.take(entry);
  }
  status::Status shown = status::status_of(
      {.state = story.state(), .timeline = std::make_shared<const Timeline>(story.timeline())},
      story.now());
  add_storage(shown, {.up = true, .history = std::make_shared<const History>(replay.history())});
  return shown;
}

// What the two newest entries about quorum say about it, newest first.
std::vector<std::string> lengths_in(const status::Status& shown) {
  std::vector<std::string> sentences;
  const auto add = [&](const TimelineEntry& entry, std::optional<Length> so_far) {
    const std::string text = status::sentence(entry, so_far);
    if (text.starts_with("Quorum") && sentences.size() < 2) {
      sentences.push_back(text.substr(0, text.find(';')));
    }
  };
  for_each_newest_first(shown, add);
  for_each_earlier(shown, add);
  return sentences;
}

TEST(LossTest, TheTimeInWhichCorosyncWasDownCounts) {
  Story story = not_quorate().disconnect().then(ConnectFailed{model::not_running()}).wait(12s);
  connects_alone(story, ring(1, 24)).wait(5s);
  EXPECT_EQ(lengths_in(shown_with(story)).front(), "Quorum lost, for 21 s so far");
  EXPECT_THAT(lengths_in(shown_with(regains(story))),
              ElementsAre("Quorum regained after 21.2 s", "Quorum lost for 21.2 s"));
  EXPECT_EQ(story.state().quorum.last_loss, 9203ms) << "the metrics count what was observed";
}

TEST(LossTest, ATimeInWhichCorosyncMayHaveRunDoesNot) {
  const std::vector<std::vector<Event>> gaps{
      {Disconnected{failure("quorum_dispatch", "CS_ERR_NO_MEMORY")}},
      {Disconnected{lost}, ConnectFailed{refused}, ConnectFailed{model::not_running()}},
      {Disconnected{lost}, CallCancelled{.call = "cmap_get", .connects = true}}};
  for (const auto& gap : gaps) {
    Story story = not_quorate();
    for (const Event& event : gap) {
      story.then(event).wait(4s);
    }
    connects_alone(story, ring(1, 24)).wait(5s);
    EXPECT_EQ(lengths_in(shown_with(story)).front(), "Quorum lost, for at least 9 s so far");
    EXPECT_THAT(lengths_in(shown_with(regains(story))),
                ElementsAre("Quorum regained after at least 9.2 s" + left_out,
                            "Quorum lost for at least 9.2 s" + left_out));
  }
}

TEST(LossTest, AnEndOrABeginningThatTheExporterHasNotSeenIsSaid) {
  const Story ended = not_quorate().disconnect().wait(14s).connect().verdict(true, ring(1, 28));
  EXPECT_EQ(lengths_in(shown_with(ended)).front(),
            "Quorum regained after at least 4.2 s" + left_out);
  Story crashed = quorate().disconnect().wait(14s);
  regains(connects_alone(crashed, ring(1, 24)).wait(699ms));
  EXPECT_EQ(lengths_in(shown_with(crashed)).back(),
            "Quorum lost (at this time or earlier) for at least 699 ms" + left_out);
}

// The record of a run that has stopped in the middle of its loss, and the start of the next one.
class RestartTest : public ::testing::Test {
 protected:
  void restart(const Story& first, const std::string& boot = "a", Duration step = {}) {
    const Stamp last = stamp_of(first.state(), first.now().steady);
    add({.kind = ChangeKind::exporter_started}, {.at = last.at - 1h});
    add({.kind = ChangeKind::quorum_lost},
        {.at = last.at - 4200ms, .quorum = QuorumState::lost, .lost_for = 0s});
    add({.kind = ChangeKind::exporter_stopped}, last);
    next_.set_clock(step).wait(first.now().steady - beginning.steady + 8s);
    add({.kind = ChangeKind::exporter_started}, {.at = next_.now().system}, boot);
  }

  void add(Change change, const Stamp& stamp, const std::string& boot = "a") {
    record_.push_back(entry_of(std::move(change), stamp));
    record_.back().boot = boot;
    record_ = found_in_text(text_of(record_)).entries;
  }

  // The next run finds this ring, and lasts for five seconds.
  void find(RingId alone) {
    connects_alone(next_, alone);
    if (const auto open = shown_with(next_, record_).storage->history->open_loss) {
      next_.continue_loss(*open);
    }
    next_.wait(5s);
  }

  Story next_;
  std::vector<RecordEntry> record_;
};

TEST_F(RestartTest, TheSameRingProvesTheWholeLength) {
  restart(not_quorate());
  find(ring_of_the_loss);
  EXPECT_THAT(lengths_in(shown_with(next_, record_)), ElementsAre("Quorum lost, for 17 s so far"));
  const Since since = shown_with(next_).since.value();
  EXPECT_TRUE(since.exact);
  EXPECT_EQ(std::chrono::round<std::chrono::milliseconds>(next_.now().steady - since.at), 17203ms);
  const auto whole = ElementsAre("Quorum regained after 17.2 s", "Quorum lost for 17.2 s");
  EXPECT_THAT(lengths_in(shown_with(regains(next_), record_)), whole);

  add(next_.timeline().entries().back()->told.back().change, {.at = next_.now().system});
  EXPECT_THAT(lengths_in(shown_with(Story{}, record_)), whole) << "also for later runs";
  EXPECT_THAT(report_of(record_), HasSubstr("quorum regained after 17.2 s\n"));
}

TEST_F(RestartTest, AnotherRingDoesNot) {
  restart(not_quorate());
  find(ring(1, 28));
  expect_golden(status_json(shown_with(next_, record_), "1.2.3", "abc1234"), "loss_goes_on.json");
  const auto parts = ElementsAre("Quorum regained after at least 5 s" + left_out,
                                 "Quorum lost for at least 4.2 s" + left_out);
  EXPECT_THAT(lengths_in(shown_with(regains(next_), record_)), parts);

  add(next_.timeline().entries().back()->told.back().change, {.at = next_.now().system});
  EXPECT_THAT(lengths_in(shown_with(Story{}, record_)), parts);
  EXPECT_THAT(report_of(record_), HasSubstr("quorum regained after at least 5 s"));
}

TEST_F(RestartTest, NorDoesARingOfAnotherBoot) {
  restart(not_quorate(), "b");
  find(ring_of_the_loss);
  EXPECT_EQ(shown_with(next_).loss_so_far, (Length{.lasted = 5s, .is_at_least = true}));
}

TEST_F(RestartTest, NorOneAfterTheClockWasSet) {
  for (const Duration step : {Duration{1h}, Duration{1s}, Duration{-1s}}) {
    next_ = Story{};
    record_.clear();
    restart(not_quorate(), "a", step);
    find(ring_of_the_loss);
    EXPECT_EQ(shown_with(next_).loss_so_far, (Length{.lasted = 5s, .is_at_least = true}));
  }
}

TEST_F(RestartTest, NorOneWithAQuorumDevice) {
  restart(not_quorate().read(with_device(configuration(three_nodes()))));
  find(ring_of_the_loss);
  EXPECT_EQ(shown_with(next_).loss_so_far, (Length{.lasted = 5s, .is_at_least = true}));
}

TEST(LossTest, AResetSaysIfItsLossMayBeOlder) {
  Story story;
  connects_alone(story, ring(1, 4)).wait(9s);
  const Stamp last = stamp_of(story.state(), story.now().steady);
  const Resets resets{.counts = {{QuorumState::lost, 1}},
                      .newest = Reset{.last_entry = last, .detected = last.at + 1min}};
  const auto record = found_in_text(text_of(Script{}.add(resets).entries())).entries;
  const status::Status shown = shown_with(story, record);
  EXPECT_THAT(reset_card(shown).markup(), HasSubstr("without quorum for at least 9 s by then"));
  EXPECT_THAT(report_of(record), HasSubstr("without quorum for at least 9 s"));
  expect_golden(status_json(shown, "1.2.3", "abc1234"), "reset_in_a_loss.json");
}

}  // namespace
}  // namespace corosync_exporter::record
