// SPDX-License-Identifier: Apache-2.0
// Where history and report place the entries of a boot in which the clock was set.
#include "model/boot_clock.h"

#include <gmock/gmock.h>

#include <string>
#include <vector>

#include "entries.h"

namespace corosync_exporter::record {
namespace {

using ::testing::HasSubstr;

constexpr Duration behind = 242 * 24h;

// The time of the first reload, on the page and in the report.
void expect_reload_at(const Script& script, SystemTime expected) {
  const History history = replayed(script).history();
  const auto entry = std::ranges::find_if(history.earlier, [](const auto& one) {
    return find_told(*one, ChangeKind::reloaded) != nullptr;
  });
  ASSERT_NE(entry, history.earlier.end());
  EXPECT_EQ(rfc3339(on_clock(record_clock, (*entry)->told[0].at)), rfc3339(expected));
  EXPECT_THAT(report_of(script.entries()), HasSubstr(rfc3339(expected) + " - corosync reloaded"));
}

// The same story with a clock that was right shows what is right.
TEST(BootClockTest, ABootReadsAsIfItsClockHadBeenRight) {
  const auto story = [](Duration wrong_by) {
    Script script;
    script.start().tell(ChangeKind::quorum_lost).wait(wrong_by).reset("b");
    script.tell(ChangeKind::reload_failed).stop().start().add(Sample{}).step(-wrong_by);
    return script.add(script.resets());  // a head whose times are not corrected
  };
  const auto without_step = [](const Script& script) {
    std::string report = report_of(script.entries());
    const std::size_t step = report.find("was set");
    return report.erase(step, report.find('\n', step) - step);
  };
  for (const Duration wrong_by : std::vector<Duration>{-behind, -30s, 2h}) {
    Script wrong = story(wrong_by);
    Script right = story(0s);
    EXPECT_EQ(replayed(wrong).resets(), replayed(right).resets());
    EXPECT_EQ(without_step(wrong.reset("c")), without_step(right.reset("c")));
    const History history = replayed(wrong).history();
    EXPECT_EQ(history.resets, replayed(right).resets());
    ASSERT_EQ(history.incident.size(), 2);
    EXPECT_EQ(history.incident[1].before, replayed(right).history().incident[1].before);
  }
}

TEST(BootClockTest, AStepLeavesOtherBootsAlone) {
  Script script;
  script.start().tell(ChangeKind::reloaded).stop().boot("b").start().step(-1h);
  expect_reload_at(script, script.entries()[1].stamp.at);
}

TEST(BootClockTest, WhatWasRightBeforeASuspendOrADriftStaysWhereItIs) {
  for (const Duration step : std::vector<Duration>{10min, behind, 2s, -2s}) {
    Script script;
    script.start().tell(ChangeKind::reloaded).wait(24h).step(step).step(-5s);
    expect_reload_at(script, script.entries()[1].stamp.at);
  }
}

TEST(BootClockTest, AClockThatWasWrongForSureMayBeSetLate) {
  for (const Duration wrong_by : std::vector<Duration>{-behind, 2h}) {
    Script script;
    script.start().stop().wait(wrong_by).boot("b").start().tell(ChangeKind::reloaded);
    const SystemTime stored = script.entries().back().stamp.at;
    expect_reload_at(script.wait(24h).step(-wrong_by), stored - wrong_by);
  }
}

TEST(BootClockTest, AStepWhileNoExporterRanShowsAtTheNextStart) {
  Script script;
  script.start(20s).tell(ChangeKind::reloaded).step(1min).stop().wait(behind).start(24s);
  expect_reload_at(script, script.entries()[1].stamp.at + 1min + behind);
}

TEST(BootClockTest, TheStepsOfADamagedRecordDoNotOverflow) {
  Script script;
  script.start().tell(ChangeKind::reloaded);
  for (int i = 0; i < 4; ++i) {
    script.tell({.kind = ChangeKind::clock_put_back, .lasted = too_long - 1s});
  }
  expect_reload_at(script, SystemTime{});
}

}  // namespace
}  // namespace corosync_exporter::record
