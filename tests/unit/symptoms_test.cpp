// SPDX-License-Identifier: Apache-2.0
#include "model/symptoms.h"

#include <gtest/gtest.h>

#include <vector>

#include "story.h"

namespace corosync_exporter::model {
namespace {

// One reading has a stuck client, and the other has none.
void expect_one_beginning_and_one_end(const Event& stuck, const Event& free, const Client& client) {
  Story story = Story{}.connect();
  Symptoms symptoms;
  const auto see = [&](const Event& event) {
    auto changes = symptoms.observe(event, story.state(), story.now().steady);
    story.read(event);
    return changes;
  };
  const std::vector<Change> begun{{.kind = ChangeKind::client_stuck, .client = client}};
  const std::vector<Change> ended{{.kind = ChangeKind::client_stuck_over, .client = client}};
  EXPECT_TRUE(see(free).empty());
  EXPECT_TRUE(see(stuck) == begun);
  EXPECT_TRUE(see(stuck).empty());
  EXPECT_TRUE(see(free) == ended);
}

TEST(SymptomsTest, AStuckSocketIsToldOnce) {
  expect_one_beginning_and_one_end(ClientsSeen{{.stuck = {{1, Duration{}}}}}, ClientsSeen{},
                                   {.service = "cpg", .socket = 1});
}

TEST(SymptomsTest, ASocketThatIsBehindIsToldOnce) {
  expect_one_beginning_and_one_end(ClientsSeen{{.behind = {{1, 52}}}}, ClientsSeen{},
                                   {.service = "cpg", .socket = 1, .is_behind = true});
}

}  // namespace
}  // namespace corosync_exporter::model
