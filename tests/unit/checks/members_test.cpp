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

// It is not encrypted, so two findings say how to apply the file.
Configured edited(const Entries& loaded, const Entries& file) {
  Configured cluster =
      Configured{}.listing(loaded).crypto(Crypto{.cipher = "none", .hash = "none"});
  return cluster.on_disk({.changes = {{.key = "nodelist.node.nodeid"}},
                          .is_parsed = true,
                          .quorum = Configured{}.listing(file).quorum,
                          .nodes = file});
}

void expect_reload(const Story& story, bool is_advised) {
  int with_steps = 0;
  for (const Finding& finding :
       review_of(View{story.state(), story.now().steady}, {}).value().findings) {
    if (finding.check != "restart_changes" && finding.check != "not_encrypted") {
      continue;
    }
    ++with_steps;
    if (is_advised) {
      EXPECT_THAT(finding.advice, HasSubstr("corosync-cfgtool -R"));
    } else {
      EXPECT_THAT(finding.advice,
                  AllOf(Not(HasSubstr("cfgtool")),
                        ContainsRegex("do not reload it.*\"Changes\".*corosync -t.*restart the")));
    }
  }
  EXPECT_EQ(with_steps, 2);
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
