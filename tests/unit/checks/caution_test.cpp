// SPDX-License-Identifier: Apache-2.0
// The words with which the advice begins while nodes are off, above all about an edited file.
// every_configuration_test.cpp judges the caution before each other advice, and
// tests/cluster/test_reloads.py compares it with corosync.
#include <gmock/gmock.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "checks/review.h"
#include "stories_configured.h"

namespace corosync_exporter::checks::cautions {
namespace {

using namespace model;
using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

const std::string ends =
    "A reload or a restart now ends the quorum, because too few votes are present. On Proxmox VE, "
    "saving the file is a reload. First ";
const std::string undo_and_reload =
    "Undo the change on all nodes (then test the file with corosync -t, as root on every member, "
    "and reload if it passes), or apply it.";

Configured of(std::uint32_t nodes) {
  std::vector<ListedNode> entries;
  for (std::uint32_t i = 1; i <= nodes; ++i) {
    entries.push_back({.id = id(i), .name = "node" + std::to_string(i)});
  }
  return Configured{}.listing(entries);
}

Configured edited(Configured running, const Configured& file, bool needs_restart = false) {
  return running.on_disk({.changes = {{.needs_restart = needs_restart}},
                          .is_parsed = true,
                          .quorum = file.quorum,
                          .device = file.device,
                          .nodes = file.running.nodes});
}

Review review(const Story& story) {
  return review_of(View{story.state(), story.now().steady}, {.watchdog_timeout = 60s}).value();
}

std::string caution(const Configured& cluster) { return review(cluster.story()).caution; }

std::string advice(const Configured& cluster, std::string_view check = "restart_changes") {
  for (const Finding& finding : review(cluster.story()).findings) {
    if (finding.check == check) {
      return finding.advice;
    }
  }
  ADD_FAILURE() << "there is no finding " << check;
  return "";
}

const Remainder alone{.members = ids({1}), .expected = 1, .required = 1};
const Remainder two_of_three{.members = ids({1, 2}), .expected = 3, .required = 2};
const Remainder two_of_four{.members = ids({1, 2}), .expected = 4, .required = 3};
const Remainder last_two{.members = ids({1, 2}), .expected = 2, .required = 2};

TEST(CautionTest, AReloadUndoesLastManStandingWhateverTheEdit) {
  const Configured file = of(4).with(&QuorumOptions::last_man_standing).wait_for_all(true);
  Configured cluster = Configured{file}.left_with(last_two);
  const std::string said = ends + "bring the missing nodes back.";
  EXPECT_EQ(caution(cluster), said);
  EXPECT_THAT(advice(edited(cluster, file)),
              StartsWith(said + " Undo the change on all nodes without a reload, or apply it."));
  EXPECT_THAT(advice(cluster.timeouts({}, 30s, 36s), "slower_than_watchdog"), StartsWith(said));
}

TEST(CautionTest, ComesBeforeTheEditThatWeAdviseAndAfterIt) {
  const Configured cluster = of(2).expected(1).left_with(alone);
  EXPECT_EQ(caution(cluster), "");
  EXPECT_EQ(advice(cluster, "expected_votes_too_low"),
            "With this change, a" + ends.substr(1) +
                "bring the missing nodes back. Remove expected_votes.");
  EXPECT_THAT(advice(edited(cluster, of(2))),
              StartsWith(ends + "bring the missing nodes back. " + undo_and_reload));
}

TEST(CautionTest, NamesOnlyRemediesThatHelp) {
  const Configured forced = of(3).expected(3).left_with(alone);
  EXPECT_EQ(caution(edited(forced, of(1).expected(3))),
            ends + "delete expected_votes in the same edit.");
  EXPECT_EQ(caution(of(3).expected(5).left_with(last_two)),
            ends + "bring the missing nodes back, or delete expected_votes in the same edit.");
  EXPECT_EQ(caution(of(3).expected(7).left_with(alone)),
            ends + "bring the missing nodes back and delete expected_votes in the same edit.");
  EXPECT_THAT(caution(edited(of(2), of(4))),
              AllOf(StartsWith("A reload now ends"), HasSubstr("First see \"Changes\"")));
}

TEST(CautionTest, StaysAwayIfTheQuorumStays) {
  for (const Configured& cluster :
       {edited(of(3).left_with(two_of_three), of(3)), edited(of(3).left_with(two_of_three), of(2)),
        edited(of(3).left_with(alone), of(1)), edited(of(3).expected(3).left_with(alone), of(1))}) {
    EXPECT_EQ(caution(cluster), "");
    EXPECT_THAT(advice(cluster), AllOf(StartsWith("Undo"), HasSubstr("corosync-cfgtool -R")));
  }
}

TEST(CautionTest, NoReloadOfTheOldFileIsAdvisedThatEndsTheQuorum) {
  EXPECT_THAT(advice(edited(of(3).left_with(alone), of(1))),
              HasSubstr("without a reload, or apply it"));
}

TEST(CautionTest, TwoNodeOutlastsAReloadButNoRestart) {
  const Configured file = of(2).with(&QuorumOptions::two_node);
  const Configured cluster =
      Configured{file}.left_with({.members = ids({1}), .expected = 2, .required = 1});
  EXPECT_THAT(advice(edited(cluster, file)), StartsWith(undo_and_reload));
  EXPECT_THAT(advice(edited(cluster, file, true)),
              StartsWith("A restart now ends the quorum, because too few votes are present. First "
                         "bring the missing nodes back. Undo"));
  EXPECT_EQ(caution(edited(cluster, of(2))), ends + "bring the missing nodes back.");
}

TEST(CautionTest, NoRestartIsAdvisedWithoutAWordWhileTheFileExpectsTooMuch) {
  const Configured file = of(2).with(&QuorumOptions::two_node).expected(3);
  EXPECT_THAT(advice(edited(file, file, true)),
              AllOf(StartsWith("A restart now ends"), HasSubstr("First delete expected_votes")));
}

TEST(CautionTest, TheRequiredVotesFallLast) {
  constexpr auto breaker = &QuorumOptions::auto_tie_breaker;
  const Configured tied = of(4).with(breaker).left_with(two_of_four);
  EXPECT_EQ(caution(tied), "");
  EXPECT_THAT(caution(edited(tied, of(2).with(breaker))),
              StartsWith("A reload now can cost the quorum for a moment"));
  EXPECT_EQ(caution(edited(of(4).with(breaker).left_with(last_two), of(2).with(breaker))), "");
}

TEST(CautionTest, AReloadExpectsTheTrackedVotesWhateverTheFileSays) {
  Configured cluster = of(5).still_in_force({.allow_downscale = true}).left_with(last_two);
  cluster.tracked_expected = 5;
  EXPECT_THAT(caution(edited(cluster, of(2))), StartsWith("A reload now ends"));
}

TEST(CautionTest, MasterWinsNeedsNoMajority) {
  Remainder left{.members = ids({1}), .expected = 5, .required = 3, .has_device_vote = true};
  EXPECT_NE(caution(of(4).with_device("lms", 1).left_with(left)), "");
  left.master_wins = true;
  EXPECT_EQ(caution(of(4).with_device("lms", 1).left_with(left)), "");
}

TEST(CautionTest, NoAdviceIsPutOnTopOfAnEdit) {
  const std::string wait =
      "Corosync has not loaded the edited file yet, which may already correct this.";
  const Configured two_node = of(3).with(&QuorumOptions::two_node);
  const Remainder one{.members = ids({1}), .expected = 3, .required = 1};
  const Remainder three_of_four{.members = ids({1, 2, 3}), .expected = 4, .required = 3};
  EXPECT_EQ(advice(edited(of(2), of(3)), "no_fault_tolerance"), wait);
  EXPECT_EQ(advice(edited(of(2).left_with(alone), of(1)), "no_fault_tolerance"), wait);
  EXPECT_EQ(advice(edited(of(4).left_with(three_of_four), of(5)), "even_votes"), wait);
  EXPECT_EQ(
      advice(edited(Configured{two_node}.left_with(one), of(2).with(&QuorumOptions::two_node)),
             "two_node_with_more_nodes"),
      wait);
  EXPECT_THAT(advice(edited(of(2), of(2)), "no_fault_tolerance"), StartsWith("Add a node"));
  EXPECT_THAT(advice(edited(of(2), of(4)), "no_fault_tolerance"), StartsWith("A reload now ends"));
  EXPECT_EQ(advice(edited(of(2), two_node), "no_fault_tolerance"),
            wait + " To be safe, also remove two_node.");
}

TEST(CautionTest, AConflictAboutItsVotesEndsTheDevice) {
  const Configured pair = of(2).with_device("ffsplit", 1);
  const Configured one = Configured{pair}.left_with(
      {.members = ids({1}), .expected = 3, .required = 2, .has_device_vote = true});
  for (const std::uint32_t expected : {1U, 2U}) {
    const Configured file = Configured{pair}.expected(expected);
    EXPECT_THAT(caution(edited(one, file)),
                AllOf(StartsWith("A reload now ends"), HasSubstr("or delete expected_votes")));
    EXPECT_EQ(caution(edited(pair, file)), "");
    EXPECT_THAT(caution(edited(Configured{file}.left_with(alone), pair)),
                Not(HasSubstr("restore the vote")));
  }
  EXPECT_EQ(caution(edited(one, Configured{pair}.expected(3))), "");
}

TEST(CautionTest, CorosyncStillExpectsTheVotesOfADeviceThatItEnds) {
  const Configured file = of(3).with_device("lms", {});
  const Configured two = Configured{file}.left_with(
      {.members = ids({1, 2}), .expected = 5, .required = 3, .has_device_vote = true});
  EXPECT_THAT(caution(edited(two, Configured{file}.expected(3))), StartsWith("A reload now ends"));
}

TEST(CautionTest, NeedsNoNodeList) {
  Configured cluster = of(3).expected(3).left_with(alone);
  cluster.quorum.lists_this_node = false;
  cluster.running.nodes.clear();
  EXPECT_EQ(caution(cluster), ends + "bring the missing nodes back.");
}

TEST(CautionTest, WithoutQuorumThereIsNoneToEnd) {
  EXPECT_EQ(caution(of(3).left_with(
                {.members = ids({1}), .expected = 3, .required = 2, .quorate = false})),
            "");
}

// rejection_test.cpp has edits of the node list.
TEST(CautionTest, WithoutQuorumAnEditOfTheQuorumSectionMayForceOne) {
  const Remainder cut_off{.members = ids({1}), .expected = 3, .required = 2, .quorate = false};
  for (const char* const key :
       {"quorum.expected_votes", "quorum.votes", "quorum.two_node", "quorum.device.votes"}) {
    Configured cluster = of(3).on_disk({.changes = {{.key = key}}});
    EXPECT_THAT(advice(cluster.left_with(cut_off)), StartsWith("This node has no quorum.")) << key;
    EXPECT_THAT(advice(cluster.left_with(two_of_three)), Not(HasSubstr("Forcing"))) << key;
  }
}

}  // namespace
}  // namespace corosync_exporter::checks::cautions
