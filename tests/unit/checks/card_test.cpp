// SPDX-License-Identifier: Apache-2.0
// The findings on the status page and in the JSON. golden_status_test.cpp has a whole page.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <string>

#include "golden.h"
#include "status/configuration_card.h"
#include "status/json.h"
#include "status/runbook.h"
#include "stories_configured.h"

namespace corosync_exporter::status {
namespace {

using namespace model;
using ::testing::HasSubstr;
using ::testing::Not;

std::string card_of(const Story& story, const checks::Policy& policy = {}) {
  return configuration_card(review_of(View{story.state(), story.now().steady}, policy)).markup();
}

TEST(ConfigurationCardTest, StandsOutForAWarningButNotForAdvice) {
  EXPECT_THAT(card_of(misconfigured()), HasSubstr("card unsafe"));
  const std::string advice = card_of(misconfigured(), {.ignored = {"will_not_start"}});
  EXPECT_THAT(advice, HasSubstr("The 2 nodes have one link"));
  EXPECT_THAT(advice, HasSubstr("Not checked: will_not_start"));
  EXPECT_THAT(advice, Not(HasSubstr("unsafe")));
}

TEST(ConfigurationCardTest, SaysThatNothingWasFoundOnlyIfTheChecksWereMade) {
  EXPECT_THAT(card_of(Configured{}.story()), HasSubstr("have found nothing"));
  EXPECT_EQ(card_of(Configured{}.story().disconnect()),
            "<section class='configuration card' hidden></section>");
  ConfigurationRead rejected = Configured{}.reading();
  rejected.running = RunningConfiguration{};
  const std::string card = card_of(Configured{}.story().read(rejected));
  EXPECT_THAT(card, HasSubstr("until a reload succeeds"));
  EXPECT_THAT(card, HasSubstr("<a href='runbook#corosyncreloadfailed'>"));
  EXPECT_THAT(card, Not(HasSubstr("have found nothing")));
}

TEST(ConfigurationCardTest, AdviceLinksToTheSectionOfTheRunbookThatItNames) {
  const std::string card =
      card_of(Configured{}.nodes({1, 1}).on_disk({.changes = {{.needs_restart = true}}}).story()) +
      card_of(Configured{}.listing({{.links = {{0, "127.0.0.1"}}}, {}}).story()) +
      card_of(Configured{}
                  .left_with({.members = ids({1}), .expected = 3, .required = 2, .quorate = false})
                  .on_disk({.changes = {{.key = "nodelist.node.nodeid"}}})
                  .story());
  const std::string runbook = runbook_page({}, {.nonce = "0", .version = "1"});
  for (const std::string anchor :
       {"devices", "changes", "forcing", "pacemaker", "restarts", "starts"}) {
    EXPECT_THAT(card, HasSubstr("<a href='runbook#" + anchor + "'>"));
    EXPECT_NE(runbook.find("<h2 id=\"" + anchor + "\">"), std::string::npos) << anchor;
  }
}

TEST(ConfigurationCardTest, BeginsWithWhatAReloadWouldCostAndSaysItOnce) {
  Configured forced = Configured{}.left_with({.members = ids({1}), .expected = 1, .required = 1});
  const auto begins = ::testing::ContainsRegex(
      "unsafe'><h2>Configuration</h2><ul><li class='warning'><svg[^/]*/use></svg><div><p "
      "class='problem'>A reload or a "
      "restart "
      "now ends the quorum");
  EXPECT_THAT(card_of(forced.story()), AllOf(begins, Not(HasSubstr("have found nothing"))));
  EXPECT_THAT(card_of(forced.links(1).story()),
              AllOf(begins, HasSubstr("<p class='advice'>Add a second link")));
}

TEST(ConfigurationCardTest, AHostCannotAddMarkup) {
  EXPECT_THAT(card_of(Configured{}.with_device("lms", {}, "node1.<img>").story()),
              HasSubstr("(host: node1.&lt;img&gt;)"));
}

TEST(ConfigurationJsonTest, HasWhatTheOperatorHasDecided) {
  const Story story = misconfigured();
  const Status status = status_of(
      {.state = story.state(), .timeline = std::make_shared<const Timeline>(story.timeline())},
      story.now(), {}, {.watchdog_timeout = 8s, .ignored = {"single_link", "even_votes"}});
  expect_golden(status_json(status, "1.2.3", "abc1234"), "watchdog_and_ignored_checks.json");
}

}  // namespace
}  // namespace corosync_exporter::status
