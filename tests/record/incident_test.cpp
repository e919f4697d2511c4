// SPDX-License-Identifier: Apache-2.0
#include "model/incident.h"

#include <gmock/gmock.h>

#include "entries.h"

namespace corosync_exporter::record {
namespace {

std::uint64_t in_a_row_of(const Script& script) { return in_a_row(replayed(script).resets()); }

TEST(IncidentTest, GoesOnWhileEachResetComesWithinAnHourOfTheNext) {
  Script script;
  EXPECT_EQ(in_a_row_of(script.start()), 0);
  EXPECT_EQ(in_a_row_of(script.reset("b")), 1);
  const Reset first = script.resets().newest.value();
  EXPECT_EQ(in_a_row_of(script.wait(58min).add(Sample{}).reset("c")), 2);
  EXPECT_EQ(in_a_row_of(script.stop().boot("d").start().wait(58min).add(Sample{}).reset("e")), 3);
  EXPECT_EQ(in_a_row_of(script.add(script.resets())), 3) << "a head without the incident";
  EXPECT_EQ(replayed(script).resets().incident.value().first, first);
  EXPECT_EQ(in_a_row_of(script.wait(59min).add(Sample{}).reset("f")), 1);
}

TEST(IncidentTest, GoesOnInABootWhoseClockIsBehind) {
  Script script;
  script.start().wait(-242 * 24h).reset("b");
  EXPECT_EQ(in_a_row_of(Script{script}.wait(2min).add(Sample{}).reset("c")), 2);
  EXPECT_EQ(in_a_row_of(Script{script}.wait(2h).add(Sample{}).reset("c")), 1);
}

}  // namespace
}  // namespace corosync_exporter::record
