// SPDX-License-Identifier: Apache-2.0
// What page, JSON, metrics and report make of a record. UPDATE_GOLDEN=1 rewrites the golden files.
#include <gmock/gmock.h>

#include <algorithm>
#include <iterator>
#include <memory>
#include <string>
#include <vector>

#include "entries.h"
#include "exposition/renderer.h"
#include "golden.h"
#include "model/history.h"
#include "status/json.h"
#include "status/page.h"
#include "status/report.h"
#include "status/reset_card.h"
#include "stories.h"

namespace corosync_exporter::record {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

Storage storage_with(const std::vector<RecordEntry>& entries) {
  Replay replay;
  for (const RecordEntry& entry : entries) {
    replay.take(entry);
  }
  return {.up = true, .history = std::make_shared<const History>(replay.history())};
}

Storage failing_storage() {
  std::vector<RecordEntry> entries = entries_of_added_kinds();
  std::ranges::copy(entries_of_version_1(), std::back_inserter(entries));
  Storage storage = storage_with(entries);
  History history = *storage.history;
  Reset& reset = history.incident.at(0).reset;
  reset.last_entry.unsettled_for = 4s;
  reset.by_watchdog = true;
  history.resets.newest = reset;
  storage.history = std::make_shared<const History>(history);
  storage.up = false;
  storage.problem = "cannot write /var/lib/record-00000002.jsonl: Read-only file system";
  storage.unsynced = 12500ms;
  storage.dropped = 3;
  return storage;
}

status::Status status_with(Storage storage, const Story& story = quorate()) {
  status::Status shown = status::status_of(
      {.state = story.state(), .timeline = std::make_shared<const Timeline>(story.timeline())},
      story.now());
  add_storage(shown, std::move(storage));
  return shown;
}

std::string metrics_with(const Storage& storage) {
  const Story story = quorate();
  return exposition::Renderer{{.version = "1.2.3", .revision = "abc1234"}}.text(
      std::make_shared<const ClusterState>(story.state()), story.now().steady,
      {.clock = story.now().system, .storage = storage}, "");
}

TEST(ShownTest, TheReportHasTheSameBytes) {
  expect_golden(report_of(entries_of_version_1()), "after_reset.txt");
}

TEST(ShownTest, TheJsonHasTheSameBytes) {
  expect_golden(status_json(status_with(failing_storage()), "1.2.3", "abc1234"),
                "after_reset.json");
}

TEST(ShownTest, TheMetricsHaveTheSameBytes) {
  expect_golden(metrics_with(failing_storage()), "after_reset.prom");
}

TEST(ShownTest, TheCardHasTheSameBytes) {
  expect_golden(reset_card(status_with(failing_storage())).markup() + "\n", "after_reset.html");
}

// A node is cut off and reset. It returns before its fencing is complete, so its corosync ends, and
// it is reset again and again. The driver of its watchdog is loaded after the exporter's start.
std::vector<RecordEntry> fenced_in_a_loop() {
  Script script;
  script.start().add(model::Setup{.node_id = id(1), .node = "node1"});
  script.tell({.kind = ChangeKind::nodes_left, .nodes = ids({2, 3})}, {"node2", "node3"});
  script.quorum(QuorumState::lost).tell(ChangeKind::quorum_lost).wait(20s).add(Sample{});
  for (const char* const boot : {"b", "c", "d", "e"}) {
    Resets claimed = script.reset(boot).resets();
    claimed.newest.value().by_watchdog = true;
    script.tell(not_running()).add(claimed).quorum(QuorumState::held).tell(ChangeKind::connected);
    script.quorum(QuorumState::unknown).tell(ended()).tell(not_running());
  }
  return script.reset("f").entries();
}

TEST(ShownTest, AfterACalmMinuteOnlyWhatLastedIsShown) {
  Script script;
  script.start().quorum(QuorumState::held).tell({.kind = ChangeKind::slow_sync, .lasted = 3s});
  script.tell({.kind = ChangeKind::client_stuck, .client = {.service = "cpg", .socket = 4711}});
  script.tell({.kind = ChangeKind::source_recovered, .source = Source::kernel});
  const auto shown =
      status_with(storage_with(script.wait(5min).add(Sample{}).reset("b").entries()));
  expect_golden(reset_card(shown).markup() + "\n", "calm_reset.html");
  expect_golden(status_json(shown, "1.2.3", "abc1234"), "calm_reset.json");
}

TEST(ShownTest, ALoopOfResetsIsShownFromItsFirst) {
  const status::Status shown = status_with(storage_with(fenced_in_a_loop()));
  expect_golden(reset_card(shown).markup() + "\n", "resets_in_a_row.html");
  expect_golden(status_json(shown, "1.2.3", "abc1234"), "resets_in_a_row.json");
  expect_golden(report_of(fenced_in_a_loop()), "resets_in_a_row.txt");
}

TEST(ShownTest, AllThreeCountersExistFromTheStartButNotBeforeTheRecordIsRead) {
  const std::string page = metrics_with(storage_with({}));
  for (const std::string state : {"lost", "held", "unknown"}) {
    EXPECT_THAT(page, HasSubstr("corosync_host_resets_total{quorum=\"" + state + "\"} 0\n"));
  }
  EXPECT_THAT(page, Not(HasSubstr("last_reset")));
  EXPECT_THAT(metrics_with({}), Not(HasSubstr("corosync_host_")));
  EXPECT_THAT(metrics_with({}), Not(HasSubstr("storage_up")));
}

TEST(ShownTest, TheCardStaysForAWeek) {
  const Storage storage = storage_with(Script{}.start().reset("b").entries());
  EXPECT_THAT(reset_card(status_with(storage, Story{}.wait(6 * 24h))).markup(),
              HasSubstr("Whether it had quorum is unknown"));
  EXPECT_EQ(reset_card(status_with(storage, Story{}.wait(7 * 24h))).markup(),
            "<section class='reset card' hidden></section>");
}

TEST(ShownTest, AFullListSaysWhereTheOlderEventsAre) {
  const auto run_with = [](std::size_t entries) {
    Story story = quorate();
    while (story.timeline().entries().back()->number < entries) {
      story.verdict(!story.state().present->verdict->quorate, ring(1, 8));
    }
    return story;
  };
  const auto record_with = [](std::size_t entries) {
    Script script;
    script.start();
    for (std::size_t i = 1; i < entries; ++i) {
      script.tell(ChangeKind::reloaded);
    }
    return storage_with(script.entries());
  };
  constexpr std::size_t most = Timeline::most_entries;
  const auto says_full = HasSubstr("This list is full. The report has the older events.");
  const status::Status whole = status_with(record_with(most - 1), run_with(most));
  EXPECT_THAT(status_page(whole, {}), Not(HasSubstr("is full")));
  EXPECT_EQ(whole.earlier.size(), most - 1);
  EXPECT_THAT(status_page(status_with(record_with(most + 1)), {}), says_full);
  const status::Status cut = status_with(record_with(2), run_with(most + 1));
  EXPECT_THAT(status_page(cut, {}), says_full);
  EXPECT_THAT(cut.earlier, ::testing::IsEmpty()) << "the list must have no hole";
  EXPECT_THAT(status_page(status_with({}, run_with(most + 1)), {}), HasSubstr("The log has"));
}

TEST(ShownTest, AStalledDiskIsAWarning) {
  EXPECT_THAT(status_with({.up = true, .unsynced = 1s}).warnings, ::testing::IsEmpty());
  const auto warnings = status_with({.up = true, .unsynced = 11s}).warnings;
  ASSERT_EQ(warnings.size(), 1);
  EXPECT_THAT(warnings[0].message, HasSubstr("the disk does not answer"));
}

TEST(ShownTest, NamesStayTextOnThePageAndInATerminal) {
  const std::string name = "<b>\x1b[2J\n\u009b\u2028";
  Script script;
  script.start().add(model::Setup{.host = name, .node_id = id(1), .node = name, .cluster = name});
  script.tell({.kind = ChangeKind::nodes_left, .nodes = ids({2})}, {name}).reset(name);

  const std::string page = status_page(status_with(storage_with(script.entries())), {});
  EXPECT_THAT(page, HasSubstr("<span>&lt;b&gt;"));
  EXPECT_THAT(page, HasSubstr("<span class='what'>&lt;b&gt;"));
  EXPECT_THAT(page, Not(HasSubstr("<b>\x1b")));

  const std::string report = report_of(script.entries());
  EXPECT_THAT(report, HasSubstr(R"(<b>\u001b[2J\u000a\u009b\u2028 left)"));
  EXPECT_TRUE(
      std::ranges::all_of(report, [](char c) { return c == '\n' || (c >= ' ' && c <= '~'); }));
}

}  // namespace
}  // namespace corosync_exporter::record
