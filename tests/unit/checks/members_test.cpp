// SPDX-License-Identifier: Apache-2.0
// The advice about a file that lacks the id or the address of a member.
// tests/cluster/test_member_entries.py has such edits on real clusters.
#include <gmock/gmock.h>

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checks/review.h"
#include "stories_configured.h"

namespace corosync_exporter::checks::members {
namespace {

using namespace model;
using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using Entries = std::vector<ListedNode>;

const ListedNode first{.id = id(1), .name = "node1", .links = {{0, "10.0.0.1"}}};
const ListedNode second{.id = id(2), .name = "node2", .links = {{0, "10.0.0.2"}}};

ListedNode second_with(std::vector<ListedLink> links, std::optional<NodeId> its_id = id(2)) {
  return {.id = its_id, .name = "node2", .links = std::move(links)};
}

Configured edited(const Entries& loaded, const Entries& file,
                  const std::string& key = "nodelist.node.nodeid") {
  Configured cluster = Configured{}.listing(loaded);
  return cluster.on_disk({.changes = {{.key = key}},
                          .is_parsed = true,
                          .quorum = Configured{}.listing(file).quorum,
                          .nodes = file});
}

std::string advice_in(const Story& story) {
  const Review review = review_of(View{story.state(), story.now().steady}, {}).value();
  EXPECT_EQ(review.findings.at(0).check, "restart_changes");
  return review.findings.at(0).advice;
}

void expect_reload(const Story& story, bool is_advised) {
  if (is_advised) {
    EXPECT_THAT(advice_in(story), HasSubstr("corosync-cfgtool -R"));
  } else {
    EXPECT_THAT(advice_in(story),
                AllOf(Not(HasSubstr("cfgtool")),
                      ContainsRegex("do not reload it.*\"Changes\".*corosync -t.*restart the")));
  }
}

TEST(MembersTest, NoFindingAdvisesAReloadOfAFileThatLacksOne) {
  int number = 0;
  for (const Entries& file : std::vector<Entries>{{first},
                                                  {second},
                                                  {first, second_with({})},
                                                  {first, second_with(second.links, id(3))},
                                                  {first, second_with({{0, "10.0.0.22"}})},
                                                  {first, second_with({{1, "10.0.0.2"}})},
                                                  {first, second_with({{0, "b", "10.0.0.22"}})},
                                                  {first, second_with({{0, "10.0.0.22"}}, {})}}) {
    SCOPED_TRACE(++number);
    expect_reload(edited({first, second}, file).story(), false);
  }
}

TEST(MembersTest, TheUndoKeepsItsReloadBecauseCorosyncMayHaveLoadedTheSlip) {
  const Story story = edited({first, second}, {first, second_with({})}).story();
  EXPECT_THAT(
      review_of(View{story.state(), story.now().steady}, {}).value().findings.at(0).advice,
      ContainsRegex("^Undo the change on all nodes .*corosync -t.*and reload if it passes"));
}

TEST(MembersTest, AnEntryMayChangeInAllElse) {
  const ListedNode two_links = second_with({{0, "10.0.0.2"}, {1, "10.1.0.2"}});
  const ListedNode by_name = second_with({{0, "b", "10.0.0.2"}});
  int number = 0;
  for (const auto& [loaded, next] : std::vector<std::pair<ListedNode, ListedNode>>{
           {second, {.id = id(2), .name = "other", .links = second.links}},
           {second, two_links},
           {two_links, second_with({{1, "10.1.0.2"}})},
           {second, by_name},
           {by_name, second},
           {second_with({{0, "b"}}), by_name},
           {second_with({{0, "fd00::2"}}), second_with({{0, "FD00:0::2"}})}}) {
    SCOPED_TRACE(++number);
    expect_reload(edited({first, loaded}, {next, first}).story(), true);
  }
}

TEST(MembersTest, ANodeThatHasStoppedIsRemovedByAReload) {
  const Remainder alone{.members = ids({1}), .expected = 2, .required = 2, .quorate = false};
  expect_reload(edited({first, second}, {first}).left_with(alone).story(), true);
}

TEST(MembersTest, AFileInWhichANodeThatIsOffLosesItsAddressIsHeldBack) {
  const auto advice = [](const ListedNode& loaded, const ListedNode& next, const char* key) {
    return advice_in(edited({first, second, loaded}, {first, second, next}, key)
                         .left_with({.members = ids({1, 2}), .expected = 3, .required = 2})
                         .story());
  };
  const auto names = [](const std::string& node) {
    return ::testing::EndsWith("First correct the edited file, in which " + node +
                               " has no address.");
  };
  const ListedNode third{.id = id(3), .name = "node3", .links = {{0, "10.0.0.3"}}};
  const ListedNode lost{.id = id(3), .name = "node3"};
  EXPECT_THAT(advice(third, lost, "nodelist.node.ring0_addr"), names("node3"));
  EXPECT_THAT(advice(third, {.id = id(3)}, "nodelist.node.ring0_addr"), names("node 3"));
  EXPECT_THAT(advice(third, {.id = id(4), .name = "new"}, "nodelist.node"), names("new"));
  for (const char* const key : {"totem.token", "nodelist.node.ring1_addr", "nodelist.node"}) {
    EXPECT_THAT(advice(lost, lost, key), HasSubstr("corosync-cfgtool -R")) << "it is loaded";
  }
}

TEST(MembersTest, WithoutIdsTheAddressesDecide) {
  const ListedNode a{.links = {{0, "a", "10.0.0.1"}}};
  const ListedNode b{.links = {{0, "b", "10.0.0.2"}}};
  for (const ListedNode& entry : {b, ListedNode{}, ListedNode{.links = {{0, "c", "10.0.0.3"}}}}) {
    const Configured cluster = edited({a, b}, {a, entry});
    ConfigurationRead reading = cluster.reading();
    reading.nodes[id(1)].addresses = {"10.0.0.1"};
    reading.nodes[id(2)].addresses = {"10.0.0.2"};
    expect_reload(cluster.story().read(reading), entry == b);
  }
}

TEST(MembersTest, TheCautionIsAboutTheRestartThatIsAdvisedInstead) {
  const ListedNode third{.id = id(3), .name = "node3", .links = {{0, "10.0.0.3"}}};
  Configured cluster = edited({first, second, third}, {first, second_with({}), third})
                           .wait_for_all(true)
                           .left_with({.members = ids({1, 2}), .expected = 3, .required = 2});
  cluster.file.value().quorum = cluster.quorum;
  const Story story = cluster.story();
  EXPECT_THAT(review_of(View{story.state(), story.now().steady}, {}).value().findings.at(0).advice,
              ::testing::StartsWith("A restart now ends the quorum"));
}

}  // namespace
}  // namespace corosync_exporter::checks::members
