// SPDX-License-Identifier: Apache-2.0
// Each check with configurations that it must report, and with neighbours that it must not.
// tests/cluster/test_checks.py and test_checks_at_start.py compare the checks with corosync itself.
#include <gmock/gmock.h>

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "checks/advice_parts.h"
#include "checks/review.h"
#include "stories_configured.h"

namespace corosync_exporter::checks {
namespace {

using namespace model;

constexpr auto two_node = &QuorumOptions::two_node;
constexpr auto tie_breaker = &QuorumOptions::auto_tie_breaker;
constexpr auto last_man = &QuorumOptions::last_man_standing;
constexpr auto downscale = &QuorumOptions::allow_downscale;

Configured two() { return Configured{}.nodes({1, 1}); }
Configured three() { return {}; }
Configured four() { return Configured{}.nodes({1, 1, 1, 1}); }
Configured unlisted() {
  Configured cluster = Configured{}.nodes({});
  cluster.quorum.lists_this_node = false;
  return cluster;
}
// Node 1 is alpha at 10.0.0.1 and 10.1.0.1.
Configured beside(std::optional<NodeId> other, const std::string& name,
                  std::vector<ListedLink> links) {
  return Configured{}.listing(
      {{.id = id(1), .name = "alpha", .links = {{0, "10.0.0.1"}, {1, "10.1.0.1"}}},
       {.id = other, .name = name, .links = std::move(links)}});
}
Configured at(const std::string& first, const std::string& second) {
  return Configured{}.listing({{.links = {{0, first}}}, {.links = {{0, second}}}});
}
Crypto plain(const std::string& hash = "none") {
  return {.model = "none", .cipher = "none", .hash = hash};
}

std::optional<Review> review(const Story& story, const Policy& policy = {.watchdog_timeout = 60s}) {
  return review_of(View{story.state(), story.now().steady}, policy);
}

using Names = std::vector<std::string_view>;
Names found(const Story& story, const Policy& policy = {.watchdog_timeout = 60s}) {
  Names names;
  const Review made = review(story, policy).value_or(Review{});
  for (const Finding& finding : made.findings) {
    names.push_back(finding.check);
  }
  return names;
}

struct Case {
  std::string_view check;
  Configured cluster;
  std::string_view says{};  // a part of its sentences; empty if it must find nothing
};

std::vector<Case> cases() {
  const QuorumOptions refused = two().with(last_man).with_device("ffsplit", 1).quorum;
  const SettingChange token{.setting = "totem.join", .next = "5000"};
  const SettingChange transport{"totem.transport", "udpu", "knet", true};
  return {
      {"will_not_start", two().on_disk({.error = FileError{7, "totem.version must be 2"}}),
       "line 7 of /etc/corosync/corosync.conf: totem.version must be 2."},
      {"will_not_start", two().on_disk({.is_parsed = true, .quorum = refused}),
       "because last_man_standing and a quorum device"},
      {"will_not_start", two()
                             .with(last_man)
                             .with_device("ffsplit", 1)
                             .on_disk({.is_parsed = true, .quorum = two().quorum})},
      {"node_listed_twice",
       two().on_disk({.is_parsed = true, .listed_twice = ListedTwice{.value = "2"}}),
       "the id 2 twice"},
      {"restart_changes", two().on_disk({.changes = {token}}),
       R"(totem.join from unset to "5000". Undo the change on all nodes (then test the file with corosync -t, as root on every member, and reload if it passes), or apply it. Give all nodes the same file (see "Changes" in the runbook). Test the file with corosync -t, as root on every member. Go on only if it passes on all of them. Next, reload it with corosync-cfgtool -R. Only if this finding stays for a minute, restart the whole cluster)"},
      {"restart_changes", two().on_disk({.changes = {transport, token, token, token, token}}),
       "and 1 more. Undo the change on all nodes (then test"},
      {"restart_changes", two().on_disk({.changes = {transport}}),
       "and reload if it passes), or apply it. That needs more than a reload."},
      {"restart_changes", two().on_disk({.not_compared = "Permission denied"})},
      {"restart_changes", two().on_disk({.not_compared = "Permission denied", .changes = {token}}),
       "With the file that corosync has last loaded, a restart"},
      {"restart_changes", two().on_disk({.unresolved = "beta", .changes = {transport}}),
       "Make the name beta resolve"},
      {"will_not_start", two().on_disk({.error = FileError{}, .unresolved = "beta"}),
       "Make the name beta resolve"},
      {"will_not_start", two().on_disk({.error = FileError{.is_of_a_name = true}}),
       "Correct the addresses of that name"},
      {"will_not_start", two().with(two_node).with_device("ffsplit", 1),
       "because two_node and a quorum device"},
      {"will_not_start", two().with(last_man).with_device("ffsplit", 1),
       "Remove the device. Until then, keep corosync running. With diskless sbd"},
      {"will_not_start", two().with(tie_breaker).with_device("ffsplit", 1), "Remove the device."},
      {"will_not_start", two().with(downscale).with_device("ffsplit", 1),
       "Remove allow_downscale, or remove the device."},
      {"will_not_start", three().with(tie_breaker).with(last_man), "with an odd number of votes"},
      {"will_not_start", three().with(tie_breaker).with(last_man), "Set wait_for_all: 1"},
      {"will_not_start", two().expected(3).with_device("lms", {}),
       "Remove expected_votes, or set votes: 1 for the device."},
      {"will_not_start", two().nodes({2, 1}).with_device("lms", {}), "not every node has one vote"},
      {"will_not_start", two().expected(3).with_device("lms", 2),
       "Remove expected_votes, or set expected_votes: 4."},
      {"will_not_start", unlisted(), "this node is not in the node list"},
      {"will_not_start", unlisted().expected(3)},
      {"will_not_start", two().expected(3).with_device("ffsplit", 1)},
      {"will_not_start", three().with(tie_breaker).with(last_man).wait_for_all(true)},
      {"will_not_start",
       three().with(tie_breaker).with_device("lms", {})},  // corosync turns it off

      {"node_listed_twice", beside(id(1), "alpha", {{0, "10.0.0.2"}}),
       "will not start again, because the node list has the id 1 twice."},
      {"node_listed_twice", beside(id(2), "alpha", {{0, "10.0.0.2"}}),
       "may not come back after a restart, because the node list has the name alpha twice (ids 1 "
       "and 2)."},
      {"node_listed_twice", beside(id(2), "Alpha.example.org", {}), "name Alpha.example.org twice"},
      {"node_listed_twice", beside(id(2), "beta", {{0, "alpha"}}), "name alpha twice"},
      {"node_listed_twice", beside(id(2), "beta", {{0, "10.0.0.2"}, {1, "10.1.0.1"}}),
       "address 10.1.0.1 twice"},
      {"node_listed_twice", beside({}, "", {{0, "10.1.0.1"}}), "address 10.1.0.1 twice."},
      {"node_listed_twice", at("fd00::1", "FD00:0::01"), "address fd00::1 twice"},
      {"node_listed_twice", at("db.site1", "db.site2")},
      {"node_listed_twice", at("10.0.0.1", "10.0.0.11")},
      {"node_listed_twice", beside(id(2), "beta", {{0, "beta"}, {1, "beta"}})},

      {"loopback_address", beside(id(2), "beta", {{0, "10.0.0.2"}, {1, "b", "127.0.1.1"}}),
       "Link 1 of beta has the loopback address 127.0.1.1, so it connects no nodes. Corosync got "
       "it for the name b. Give b its real address in /etc/hosts"},
      {"loopback_address", at("127.0.0.1", "10.0.0.2"), "Set its ring0_addr"},
      {"loopback_address", at("fd00::1", "0::1"), "address 0::1"},
      {"loopback_address", at("127.example.org", "::11")},
      {"loopback_address", beside(id(2), "beta", {{0, "beta", "10.0.0.2"}})},
      {"loopback_address", three().listing({{.links = {{0, "127.0.0.1"}}}})},

      {"option_disabled", two().with(two_node).with(tie_breaker), "turns two_node off"},
      {"option_disabled", three().with(tie_breaker), "is odd (3)"},
      {"option_disabled",
       four().with(tie_breaker).with(&QuorumOptions::has_invalid_tie_breaker_node), "is not valid"},
      {"option_disabled", two().with(two_node).still_in_force({.auto_tie_breaker = true}),
       "two_node off, because auto_tie_breaker from an earlier"},
      {"option_disabled", two().with_device("lms", {}).still_in_force({.auto_tie_breaker = true}),
       "device off, because auto_tie_breaker"},
      {"option_disabled", two().with_device("lms", {}).still_in_force({.last_man_standing = true}),
       "device off, because last_man_standing"},
      {"option_disabled", two().with_device("lms", {}).still_in_force({.allow_downscale = true}),
       "device off, because allow_downscale"},
      {"option_disabled", three().with(tie_breaker).wait_for_all(true)},
      {"option_disabled", four().with(tie_breaker)},
      {"option_disabled",
       two().with(two_node).still_in_force({})},  // the votes were read before a reload
      {"option_disabled", three().with(tie_breaker).with(last_man)},  // will_not_start

      // Corosync's defaults with 29 and 28 nodes.
      {"slower_than_watchdog", three().timeouts({}, 20550ms, 24660ms),
       "takes 45.21 s (token 20.55 s + consensus 24.66 s)"},
      {"slower_than_watchdog", three().timeouts({}, 19900ms, 23880ms)},
      {"slower_than_watchdog", two().timeouts({}, 20000ms, 25001ms),
       "On Proxmox VE, lower token until both timeouts together are at most 45 s"},
      {"slower_than_watchdog", two().timeouts({}, 20000ms, 25000ms)},

      {"consensus_too_short", three().timeouts(5000ms, 5650ms, 5999ms),
       "Corosync then uses 6.78 s"},
      {"consensus_too_short", three().timeouts(5000ms, 5650ms, 6000ms)},
      {"consensus_too_short", four().timeouts(5000ms, 6300ms, 6000ms),
       "of 6 s is too short for the token timeout, which is 6.3 s with 4 nodes"},
      {"consensus_too_short", three().timeouts(3000ms, 3650ms, 3599ms), "of 3.599 s"},
      {"consensus_too_short", three().timeouts({}, 3654ms, 4384ms)},  // rounded down by corosync
      {"consensus_too_short", two().timeouts(5000ms, 5000ms, 1000ms)},

      {"two_node_with_more_nodes", three().with(two_node), "has 3 nodes"},
      {"two_node_with_more_nodes", two().with(two_node)},

      {"two_node_with_more_nodes",
       three().with(two_node).with(tie_breaker).still_in_force({.auto_tie_breaker = true})},
      {"two_node_with_more_nodes",
       three().with(two_node).still_in_force({.auto_tie_breaker = true}),
       "Once corosync starts with that option"},

      {"expected_votes_too_low", three().expected(1),
       "expected_votes is 1, but the cluster has 3 votes"},
      {"expected_votes_too_low", four().expected(3), "gain quorum with 2 of them"},
      {"expected_votes_too_low", two().with(two_node).expected(1), "Remove expected_votes."},
      {"expected_votes_too_low", four().expected(3).with_device("ffsplit", 1), "has 5 votes"},
      {"expected_votes_too_low", three().expected(2)},
      {"expected_votes_too_low", four().expected(3).wait_for_all(true)},
      {"expected_votes_too_low", three().expected(1).with(downscale)},  // corosync ignores it
      {"expected_votes_too_low", three().nodes({4000000000, 4000000000}).expected(1)},
      {"expected_votes_too_low", unlisted().expected(1)},

      {"expected_votes_too_high", two().with(two_node).expected(3),
       "expected_votes is 3, but the cluster has only 2 votes. Once corosync has restarted on all "
       "nodes, "
       "the quorum does not return. Remove expected_votes."},
      {"expected_votes_too_high", three().nodes({1}).expected(3), "has only 1 vote."},
      {"expected_votes_too_high", three().expected(6), "has only 3 votes."},
      {"expected_votes_too_high", three().expected(4).wait_for_all(true), "has only 3 votes."},
      {"expected_votes_too_high", two().expected(6).with_device("ffsplit", 1), "has only 3 votes."},
      {"expected_votes_too_high",
       two().with(two_node).on_disk(
           {.is_parsed = true, .quorum = two().with(two_node).expected(3).quorum}),
       "has only 2 votes."},
      {"expected_votes_too_high", two().with(two_node).expected(3).on_disk(
                                      {.is_parsed = true, .quorum = two().with(two_node).quorum})},
      {"expected_votes_too_high", three().expected(4)},
      {"expected_votes_too_high", three().expected(5)},
      {"expected_votes_too_high", two().expected(5).with_device("ffsplit", 1)},
      {"expected_votes_too_high", two().with(two_node).expected(3).wait_for_all(false)},
      {"expected_votes_too_high", three().expected(6).with(downscale)},
      {"expected_votes_too_high", unlisted().expected(6)},

      {"tie_breaker_unsafe", two().with(tie_breaker).tie_breakers({1, 0}), "lists 2 nodes"},
      {"tie_breaker_unsafe", two().nodes({1, 2}).with(tie_breaker).wait_for_all(true),
       "can give quorum to 1 of them"},
      {"tie_breaker_unsafe", two().with(tie_breaker).tie_breakers({1, 0}).wait_for_all(true)},
      {"tie_breaker_unsafe", three().with(tie_breaker).wait_for_all(true)},

      {"two_node_without_wait_for_all", two().with(two_node).wait_for_all(false), "does not wait"},
      {"two_node_without_wait_for_all", two().with(two_node)},

      {"qnetd_on_a_node", two().with_device("ffsplit", 1, "node2.example.org"),
       "runs on node2 (host: node2.example.org)"},
      {"qnetd_on_a_node", two().with_device("ffsplit", 1, "node3")},

      {"no_fault_tolerance", two(),
       "either node costs the quorum, even if all 2 nodes are present: 2 of 2 votes"},
      {"no_fault_tolerance", two().with(tie_breaker), "crash of node1 costs"},
      {"no_fault_tolerance", three().nodes({1, 1, 3}), "crash of node3 costs"},
      {"no_fault_tolerance", three().nodes({2, 2, 0}), "node1 or node2"},
      {"no_fault_tolerance", three().expected(4), "Remove expected_votes"},
      {"no_fault_tolerance", three().nodes({2, 1, 1}).with(tie_breaker), "crash of node1 costs"},
      {"no_fault_tolerance", three().nodes({1, 1, 2}).with(tie_breaker)},
      {"no_fault_tolerance", two().with(two_node)},
      {"no_fault_tolerance", two().with_device("ffsplit", 1)},
      {"no_fault_tolerance", two().nodes({1})},
      {"no_fault_tolerance", unlisted().expected(2)},

      {"even_votes", four(), "has 4 votes. If it splits into 2 and 2"},
      {"even_votes", three().nodes({3, 2, 1}), "into 3 and 3"},
      {"even_votes", unlisted().expected(8), "has 8 votes"},
      {"even_votes", three().nodes({2, 2, 2})},  // no split is even
      {"even_votes", three().nodes({4000000000, 4000000000})},
      {"even_votes", four().with(tie_breaker)},
      {"even_votes", four().with_device("ffsplit", 1)},
      {"even_votes", two()},

      {"device_does_not_fit", three().with_device("ffsplit", 1), "this cluster has 3"},
      {"device_does_not_fit", two().with_device("", {}), "they are not set"},
      {"device_does_not_fit", four().with_device("ffsplit", 3), "they are 3"},
      {"device_does_not_fit", two().nodes({2, 1}).with_device("ffsplit", 1), "nodes have 2, 1"},
      {"device_does_not_fit", three().with_device("lms", 1), "which is 2, and the device has 1"},
      {"device_does_not_fit", two().with_device("ffsplit", 1, ""), "because it has no host"},
      {"device_does_not_fit", two().with_device("lms", {}, "arbiter …"), "more than a name"},
      {"device_does_not_fit", two().with_device("ffsplit", 1, "10.0.0.9:5403"), "A port has its"},
      {"device_does_not_fit", two().with_device("ffsplit", 1, "root@arbiter"), "more than a name"},
      {"device_does_not_fit", two().with_device("fsplit", 1), R"(algorithm "fsplit" is unknown)"},
      {"device_does_not_fit", four().with_device("2nodelms", 1), "needs exactly two nodes"},
      {"device_does_not_fit", two().with_device("2nodelms", 1)},
      {"device_does_not_fit", two().with_device("", 1, "fe80::9%eth0")},
      {"device_does_not_fit", two().with_device("ffsplit", 1, "qnetd_1.site-b.example.")},
      {"device_does_not_fit", three().with_device("lms", 2)},
      {"device_does_not_fit", three().with_device("lms", {})},
      {"device_does_not_fit", four().with_device("ffsplit", 1)},

      {"last_man_standing_unsafe", three().with(last_man), "without wait_for_all, which"},
      {"last_man_standing_unsafe", three().nodes({1, 1, 1, 1, 1}).with(last_man),
       "can both have quorum"},
      {"last_man_standing_unsafe", three().nodes({1, 2, 1}).with(last_man).wait_for_all(true),
       "nodes have 1, 2, 1"},
      {"last_man_standing_unsafe", three().with(last_man).wait_for_all(true)},
      {"last_man_standing_unsafe", two().with(last_man).with(two_node)},  // implies wait_for_all

      {"single_link", three().links(1), "The 3 nodes have one link"},
      {"single_link", three().links(1).listing({{.name = "a"}, {}}), "give each node a name"},
      {"single_link", three().nodes({1}).links(1)},
      {"single_link", three().links({})},

      {"not_encrypted", three().crypto(plain()), "neither encrypted nor signed"},
      {"not_encrypted", three().crypto(plain()), "By default, corosync 3.2 needs encryption"},
      {"not_encrypted", three().crypto(plain("sha256")), "signed, but not encrypted"},
      {"not_encrypted", three().crypto(Crypto{.cipher = "unknown", .hash = "sha256"})},
      {"not_encrypted", three().crypto({})},
  };
}

std::string sentences(const Case& row) {
  const Review made = review(row.cluster.story()).value_or(Review{});
  for (const Finding& finding : made.findings) {
    if (finding.check == row.check) {
      return finding.message + " " + finding.advice;
    }
  }
  return {};
}

TEST(ChecksTest, EachFindsItsCasesAndNotTheirNeighbours) {
  int number = 0;
  for (const Case& row : cases()) {
    SCOPED_TRACE("case " + std::to_string(++number) + ", of " + std::string{row.check});
    const std::string said = sentences(row);
    EXPECT_EQ(said.empty(), row.says.empty()) << said;
    EXPECT_NE(said.find(row.says), std::string::npos) << said;
  }
}

TEST(ChecksTest, EachAdviceToRestartBeginsWithTheTest) {
  std::set<std::string_view> advising;
  for (const Case& row : cases()) {
    for (const Finding& finding : review(row.cluster.story()).value_or(Review{}).findings) {
      const std::string advice = parts_of(finding.advice).rest;
      if (const auto restart = advice.find("estart"); restart != std::string::npos) {
        advising.insert(finding.check);
        const std::string where = advice.contains("cfgtool -R") ? "member" : "node";
        EXPECT_LT(advice.find("corosync -t, as root on every " + where), restart) << finding.advice;
      }
    }
  }
  EXPECT_THAT(advising,
              ::testing::IsSupersetOf({"restart_changes", "node_listed_twice", "loopback_address",
                                       "option_disabled", "two_node_without_wait_for_all"}));
}

TEST(ChecksTest, EachAdviceToReloadBeginsWithTheTestOnEveryMember) {
  std::set<std::string_view> advising;
  for (const Case& row : cases()) {
    for (const Finding& finding : review(row.cluster.story()).value_or(Review{}).findings) {
      std::string advice = parts_of(finding.advice).rest;
      for (const std::string_view words : {"and reload", "cfgtool -R"}) {  // to undo, and to apply
        if (const auto reload = advice.find(words); reload != std::string::npos) {
          advising.insert(finding.check);
          EXPECT_LT(advice.find("corosync -t, as root on every member"), reload) << finding.advice;
          advice.erase(0, reload);
        }
      }
    }
  }
  EXPECT_EQ(advising, (std::set<std::string_view>{"restart_changes", "node_listed_twice"}));
}

TEST(ChecksTest, TheTestIsOfTheFileThatCorosyncReads) {
  Configured cluster = two().on_disk({.changes = {{}}});
  cluster.file.value().file = "/srv/other.conf";
  EXPECT_THAT(sentences({"restart_changes", cluster}),
              ::testing::HasSubstr("corosync -t -c /srv/other.conf,"));
  cluster.file.value().is_corosync_2 = true;
  cluster.file.value().file = "/srv/it's other.conf";
  EXPECT_THAT(
      sentences({"restart_changes", cluster}),
      ::testing::HasSubstr(R"(COROSYNC_MAIN_CONFIG_FILE='/srv/it'\''s other.conf' corosync -t,)"));
}

TEST(ChecksTest, NoReloadIsAdvisedThatTakesHalfOfTheVotesAway) {
  for (const std::uint32_t votes : {3U, 5U}) {
    const Configured cluster =
        three()
            .nodes({1, 1, votes})
            .on_disk({.changes = {{}}, .is_parsed = true, .quorum = three().quorum});
    for (const char* const check : {"no_fault_tolerance", "restart_changes"}) {
      const std::string said = sentences({check, cluster});
      EXPECT_EQ(said.contains("needs more than a reload"), votes == 5) << said;
    }
  }
}

std::string advice_to_apply(Configured running, const Configured& changed,
                            const std::string& setting = "") {
  return sentences({"restart_changes", running.on_disk({.changes = {{.key = setting}},
                                                        .is_parsed = true,
                                                        .quorum = changed.quorum,
                                                        .device = changed.device,
                                                        .nodes = changed.running.nodes})});
}

TEST(ChecksTest, OneRuleHoldsForRaisedAndForLoweredVotes) {
  const std::vector<ListedNode> in_order{{.id = id(1)}, {.id = id(2)}};
  const std::vector<ListedNode> reversed{{.id = id(2)}, {.id = id(1)}};
  struct Change {
    Configured from;
    Configured to;
    bool costs_quorum = false;
  };
  int number = 0;
  for (const auto& [from, to, costs_quorum] : std::vector<Change>{
           {two(), two().nodes({3, 1}), true},
           {two().nodes({3, 1}), two(), true},
           {two().nodes({3, 1}), two().nodes({1, 3}), true},
           {three(), two().nodes({3, 1}), true},
           {two(), four(), true},
           {two(), two().nodes({2, 1})},
           {two(), two().nodes({2, 2})},
           {two().with(two_node), two().nodes({3, 1}).with(two_node)},
           {two().listing(in_order).nodes({3, 1}), two().listing(reversed).nodes({1, 3})},
           {two().with(two_node), three()},
           {four(), two()},
           {three().expected(9), three()}}) {
    const std::string said = advice_to_apply(from, to);
    SCOPED_TRACE(std::to_string(++number) + ": " + said);
    EXPECT_EQ(!said.contains("corosync-cfgtool -R"), costs_quorum);
  }
}

TEST(ChecksTest, OnlyAdviceThatAddsOrRemovesADeviceWarnsOfDisklessSbd) {
  const auto warns =
      ::testing::HasSubstr("With diskless sbd, add or remove a device only in a downtime");
  const Configured with_device = two().with_device("ffsplit", 1);
  EXPECT_THAT(sentences({"no_fault_tolerance", two()}), warns);
  EXPECT_THAT(sentences({"even_votes", four()}), warns);
  EXPECT_THAT(advice_to_apply(two(), with_device), warns);
  EXPECT_THAT(advice_to_apply(with_device, two()), warns);
  EXPECT_THAT(advice_to_apply(with_device, four()),
              AllOf(warns, ::testing::HasSubstr("restart the whole cluster")));
  EXPECT_THAT(advice_to_apply(with_device, with_device), Not(warns));
  EXPECT_THAT(sentences({"no_fault_tolerance", two().nodes({2, 1})}), Not(warns));
}

TEST(ChecksTest, NothingAdvisesAReloadOfAFileThatAddsOrRemovesADevice) {
  const auto reloads = ::testing::ContainsRegex("and reload|cfgtool -R");
  const Configured with_device = two().with_device("ffsplit", 1);
  for (const char* const setting : {"quorum.device.model", "totem.token"}) {
    EXPECT_THAT(advice_to_apply(two(), with_device, setting), Not(reloads));
    EXPECT_THAT(advice_to_apply(with_device, two(), setting), Not(reloads));
    EXPECT_THAT(advice_to_apply(with_device, with_device, setting), reloads);
  }
  EXPECT_THAT(advice_to_apply(two(), with_device), Not(::testing::HasSubstr("restart the")));
}

TEST(ChecksTest, TheStepsForTheSettingsOfADeviceEndInItsSection) {
  const auto ends_there = ::testing::EndsWith(R"(the last steps of "Devices" in the runbook.)");
  const Configured cluster = two().with_device("ffsplit", 1);
  EXPECT_THAT(advice_to_apply(cluster, cluster, "quorum.device.net.host"), ends_there);
  EXPECT_THAT(advice_to_apply(cluster, cluster, "quorum.device.votes"), Not(ends_there));
}

TEST(ChecksTest, ADeviceOfAnotherModelNeedsNoHost) {
  Configured cluster = two().with_device("other", 1, "");
  cluster.device.value().model = "disk";
  EXPECT_EQ(sentences({"device_does_not_fit", cluster}), "");
}

TEST(ChecksTest, AnOddNumberOfNodesIsNotToldToUseLms) {
  EXPECT_THAT(sentences({"device_does_not_fit", three().with_device("ffsplit", 1)}),
              ::testing::HasSubstr(". Remove the device, or add a node. With diskless sbd"));
}

TEST(ChecksTest, TheCheckOfTheWatchdogSaysFirstThatItIsNotForSbd) {
  for (const Configured& cluster :
       {three().timeouts({}, 30s, 36s), two().with_device("ffsplit", 1)}) {
    const Finding finding =
        review(cluster.story(), {.watchdog_timeout = 15s}).value().findings.at(0);
    EXPECT_THAT(finding.advice,
                ::testing::StartsWith("This check is not for sbd: there, change no timeout, and "
                                      "remove --fencing.watchdog-timeout. On Proxmox VE, lower "));
    EXPECT_THAT(finding.advice,
                ::testing::EndsWith(" s. For the steps, see \"Changes\" in the runbook."));
  }
}

TEST(ChecksTest, ANewTokenTimeoutNeedsASecondReload) {
  const auto twice = ::testing::HasSubstr("Then reload once more");
  EXPECT_THAT(advice_to_apply(three(), three(), "totem.token"), twice);
  EXPECT_THAT(advice_to_apply(three(), three(), "totem.token_coefficient"), twice);
  EXPECT_THAT(advice_to_apply(three(), three(), "totem.window_size"), Not(twice));
}

TEST(ChecksTest, ASecondLinkMayNeedKnetAndNames) {
  const Configured cluster =
      three().links(1).listing({{.name = "a"}, {.name = "b"}, {.name = "c"}});
  EXPECT_THAT(sentences({"single_link", cluster}),
              ::testing::EndsWith(". Add a second link on a separate network."));
  ConfigurationRead udpu = cluster.reading();
  udpu.info.transport = "udpu";
  EXPECT_THAT(review(cluster.story().read(udpu)).value().findings.at(0).advice,
              ::testing::ContainsRegex("needs the transport knet.*restart the whole cluster"));
}

TEST(ChecksTest, AdviceThatMayRenameANodeSaysWhatPacemakerNeeds) {
  const auto warns = ::testing::HasSubstr("keep each node's name and id");
  for (const Configured& cluster : {three().links(1), three().crypto(plain())}) {
    ConfigurationRead udpu = cluster.reading();
    udpu.info.transport = "udpu";
    EXPECT_THAT(review(cluster.story().read(udpu)).value().findings.at(0).advice, warns);
    EXPECT_THAT(review(cluster.story()).value().findings.at(0).advice, ::testing::Not(warns));
  }
  EXPECT_THAT(sentences({"loopback_address", at("10.0.0.1", "127.0.0.2")}), warns);
  EXPECT_THAT(sentences({"loopback_address", beside(id(2), "", {{0, "b", "127.0.1.1"}})}), warns);
}

std::string advice_on_changing(const std::string& key, bool needs_restart = false) {
  return sentences({"restart_changes",
                    three().on_disk({.changes = {{.needs_restart = needs_restart, .key = key}}})});
}

TEST(ChecksTest, AnEditOfANameAnIdOrAFirstAddressSaysWhatPacemakerNeeds) {
  const auto warns = ::testing::HasSubstr("With Pacemaker, keep each node's name and id");
  for (const std::string field : {"name", "nodeid", "ring0_addr"}) {
    EXPECT_THAT(advice_on_changing("nodelist.node." + field), warns);
    EXPECT_THAT(advice_on_changing("nodelist.node." + field, true), warns);
  }
  for (const char* const key : {"nodelist.node", "nodelist.node.ring1_addr", "totem.token"}) {
    EXPECT_THAT(advice_on_changing(key), Not(::testing::HasSubstr("Pacemaker")));
  }
}

TEST(ChecksTest, NothingAdvisesAReloadOfTheEncryption) {
  const auto restarts =
      AllOf(::testing::ContainsRegex(
                "Do not reload a new encryption.*corosync -t.*restart the whole cluster"),
            Not(::testing::ContainsRegex("cfgtool|and reload|only on this node")));
  EXPECT_THAT(sentences({"not_encrypted", three().crypto(plain())}), restarts);
  EXPECT_THAT(sentences({"not_encrypted", three().crypto(plain("sha256"))}), restarts);
  for (const char* const key : {"totem.crypto_cipher", "totem.crypto_hash", "totem.keyfile"}) {
    EXPECT_THAT(advice_on_changing(key), restarts);
    EXPECT_THAT(advice_on_changing(key, true), restarts);
  }
  const NextStart also_twice{.changes = {{.key = "totem.key"}},
                             .is_parsed = true,
                             .listed_twice = ListedTwice{.kind = ListedTwice::Kind::name}};
  EXPECT_THAT(sentences({"node_listed_twice", three().on_disk(also_twice)}), restarts);
}

TEST(ChecksTest, NoNodeThatHoldsTheOnlyQuorumRestartsAloneForANewEncryption) {
  const auto advice = [](Configured cluster, const Remainder& left, const std::string& key) {
    const Story story =
        cluster.crypto(plain()).left_with(left).on_disk({.changes = {{.key = key}}}).story();
    const Review made = review(story).value();
    std::string all;
    for (const Finding& finding : made.findings) {
      all += finding.advice;
    }
    return all;
  };
  const auto alone = ::testing::ContainsRegex(
      "missing nodes have quorum.*corosync -t passes here, restart corosync only on");
  const std::string cipher = "totem.crypto_cipher";
  const Remainder cut_off{.members = ids({1}), .expected = 3, .required = 2, .quorate = false};
  EXPECT_THAT(advice(three(), cut_off, cipher), alone);
  EXPECT_THAT(advice(four(), {ids({1, 2}), 4, 3, false, false, false}, cipher), alone);
  EXPECT_THAT(advice(two().with(two_node), {ids({1}), 2, 1}, cipher), alone);
  EXPECT_THAT(advice(three(), {ids({1, 2}), 3, 2}, cipher), Not(alone));
  EXPECT_THAT(advice(two().with_device("ffsplit", 1), {ids({1}), 3, 2, true}, cipher), Not(alone));
  EXPECT_THAT(advice(two().with(tie_breaker), {ids({1}), 2, 2}, cipher), Not(alone));
  EXPECT_THAT(advice(three(), cut_off, "totem.token"), Not(alone));
}

TEST(ChecksTest, EachMembersCardIsReadBeforeAReloadOfTheNodeList) {
  const auto asks =
      ::testing::ContainsRegex("no member's card advises against this reload.*cfgtool");
  for (const char* const key : {"nodelist.node", "nodelist.node.ring1_addr"}) {
    EXPECT_THAT(advice_on_changing(key), asks);
  }
  EXPECT_THAT(sentences({"node_listed_twice", beside(id(2), "alpha", {{0, "10.0.0.2"}})}), asks);
  EXPECT_THAT(advice_on_changing("totem.token"), Not(asks));
}

TEST(ChecksTest, AFileThatLeavesFfsplitWithoutItsOneVoteIsHeldBack) {
  const auto held_back = ::testing::HasSubstr("Do not apply this file");
  const Configured lms = two().with_device("lms", {});
  const Configured without_vote = two().with_device("ffsplit", {});
  EXPECT_THAT(advice_to_apply(lms, without_vote), held_back);
  EXPECT_THAT(advice_to_apply(lms, two().with_device("ffsplit", 2)), held_back);
  EXPECT_THAT(advice_to_apply(lms, two().with_device("ffsplit", 1)), Not(held_back));
  EXPECT_THAT(advice_to_apply(without_vote, without_vote, "totem.token"), Not(held_back));
}

TEST(ChecksTest, AfterARejectionOnlyANewFlawOfFfsplitIsHeldBack) {
  const auto is_held_back = [](const std::string& key) {
    Configured cluster = two().with_device("ffsplit", {});
    cluster.on_disk({.changes = {{.key = key}},
                     .is_parsed = true,
                     .quorum = cluster.quorum,
                     .device = cluster.device});
    ConfigurationRead rejected = cluster.reading();
    rejected.running = RunningConfiguration{};
    return review(cluster.story().read(rejected))
        .value()
        .findings.at(0)
        .advice.contains("Do not apply");
  };
  EXPECT_TRUE(is_held_back("quorum.device.net.algorithm"));
  EXPECT_FALSE(is_held_back("totem.token"));
}

TEST(ChecksTest, EachRemedyOfTheManualLinksToTheConditionsOfAChange) {
  for (const Check& check : all_checks()) {
    EXPECT_THAT(std::string{check.remedy},
                ::testing::ContainsRegex("runbook.md#(changes|devices)"));
  }
}

TEST(ChecksTest, AThirdNodeHelpsOnlyWithEqualVotes) {
  EXPECT_THAT(sentences({"no_fault_tolerance", two().nodes({2, 1})}),
              ::testing::EndsWith("Add a node. Also give each node one vote."));
}

TEST(ChecksTest, NothingAdvisesAReloadOrARestartWhileCorosyncWillNotStart) {
  const NextStart refused{.error = FileError{}, .changes = {{.needs_restart = true}}};
  for (const Policy& policy : {Policy{}, Policy{.ignored = {"will_not_start"}}}) {
    for (Case& row : cases()) {
      const Review made = review(row.cluster.on_disk(refused).story(), policy).value_or(Review{});
      EXPECT_FALSE(made.findings.empty());
      for (const Finding& finding : made.findings) {
        EXPECT_THAT(
            parts_of(finding.advice).rest,
            ::testing::Not(::testing::ContainsRegex("[Rr]estart|Reload|(and|with a) reload")));
      }
    }
  }
}

TEST(ChecksTest, NorDoesAnotherFindingWhileANodeIsListedTwice) {
  const Configured cluster = two().crypto(plain()).on_disk(
      {.changes = {{}}, .is_parsed = true, .listed_twice = ListedTwice{.value = "2"}});
  EXPECT_THAT(sentences({"not_encrypted", cluster}),
              ::testing::EndsWith(". First correct what keeps a node from starting."));
}

// An edited corosync.conf with the settings of this cluster.
NextStart file_of(const Configured& cluster) {
  NextStart file{.changes = {{}},
                 .is_parsed = true,
                 .quorum = cluster.quorum,
                 .device = cluster.device,
                 .nodes = cluster.running.nodes,
                 .listed_twice = cluster.running.listed_twice,
                 .configured_token = cluster.running.configured_token,
                 .token_timeout = cluster.running.token_timeout,
                 .consensus_timeout = cluster.running.consensus_timeout};
  for (auto number = static_cast<std::uint32_t>(file.nodes.size()) + 1;
       number <= cluster.quorum.node_votes.size(); ++number) {
    file.nodes.push_back({.id = id(number), .name = "node" + std::to_string(number)});
  }
  return file;
}

Names warnings_of(const Configured& cluster) {
  Names names;
  for (const Finding& finding : review(cluster.story()).value_or(Review{}).findings) {
    if (finding.severity == Severity::warning) {
      names.push_back(finding.check);
    }
  }
  return names;
}

TEST(ChecksTest, AnEditGetsTheFindingsThatItWouldGetInForceAndAWarningHoldsItBack) {
  using ::testing::HasSubstr;
  const std::set<std::string_view> only_in_force{"no_fault_tolerance", "even_votes", "single_link",
                                                 "not_encrypted"};
  std::set<std::string_view> named{"restart_changes"};
  int number = 0;
  for (const Case& row : cases()) {
    SCOPED_TRACE("case " + std::to_string(++number));
    if (row.cluster.file || row.cluster.in_force) {
      continue;  // no file alone leads there
    }
    const Configured edited = three().crypto(plain()).on_disk(file_of(row.cluster));
    const std::string said = sentences({"restart_changes", edited});
    Names failed = found(row.cluster.story());
    std::erase_if(failed, [&](std::string_view check) { return only_in_force.contains(check); });
    for (const Check& check : all_checks()) {
      EXPECT_EQ(said.contains("fails the check " + std::string{check.name}),
                std::ranges::contains(failed, check.name))
          << check.name << ": " << said;
    }
    named.insert(failed.begin(), failed.end());
    const Names warnings = warnings_of(row.cluster);
    for (const char* const check : {"restart_changes", "not_encrypted"}) {
      const std::string advice = sentences({check, edited});
      const auto holds_back = AllOf(::testing::ContainsRegex("but correct it|First correct"),
                                    Not(::testing::ContainsRegex("apply it|cfgtool|restart the")));
      EXPECT_EQ(::testing::Value(advice, holds_back),
                !warnings.empty() || said.contains("device cannot vote") ||
                    said.contains("only if the device's votes are set to 1"))
          << advice;
    }

    // The same file is no news beside its own warnings, and a sound one mends them.
    for (const Configured& file : {row.cluster, three()}) {
      EXPECT_THAT(sentences({"restart_changes", Configured{row.cluster}.on_disk(file_of(file))}),
                  Not(HasSubstr("fails the check")));
    }
  }
  for (const Check& check : all_checks()) {
    EXPECT_NE(named.contains(check.name), only_in_force.contains(check.name)) << check.name;
  }
}

TEST(ChecksTest, OneMisfitOfTheDeviceHidesNoOtherInAnEdit) {
  const auto said = [](Configured running, const Configured& file) {
    return sentences({"restart_changes", running.on_disk(file_of(file))});
  };
  EXPECT_THAT(said(three().with_device("ffsplit", 1), three().with_device("ffsplit", 1, "a:1")),
              ::testing::ContainsRegex("its host is more.*Do not apply this file"));
  EXPECT_THAT(said(two().with_device("ffsplit", 1, "a:1"), two().with_device("ffsplit", 2)),
              ::testing::HasSubstr("they are 2"));
  EXPECT_THAT(said(four().with_device("2nodelms", 1), three().with_device("2nodelms", 1)),
              ::testing::HasSubstr("or apply it"));
}

TEST(ChecksTest, TheAdviceOnSuchAnEditIsThatOfItsCheckUnlessThatIsIgnored) {
  const Configured cluster = two().with(two_node).on_disk(file_of(three().with(two_node)));
  EXPECT_THAT(sentences({"restart_changes", cluster}),
              ::testing::EndsWith(
                  "With that option, a node that is cut off keeps its quorum. Do not apply this "
                  "file, but correct it. Remove two_node. Then read this finding again."));
  EXPECT_THAT(review(cluster.story(), {.ignored = {"two_node_with_more_nodes"}})
                  .value()
                  .findings.at(0)
                  .advice,
              ::testing::HasSubstr("or apply it"));
}

TEST(ChecksTest, EachHasCasesOfBothKinds) {
  std::set<std::string_view> finding;
  std::set<std::string_view> silent;
  for (const Case& row : cases()) {
    (row.says.empty() ? silent : finding).insert(row.check);
  }
  const Names names = check_names();
  EXPECT_EQ(finding, std::set(names.begin(), names.end()));
  EXPECT_EQ(silent, finding);
}

TEST(ChecksTest, FindNothingInASoundCluster) {
  const auto sound = review(three().story());
  ASSERT_TRUE(sound);
  EXPECT_TRUE(sound->findings.empty());
  EXPECT_TRUE(sound->is_complete);
}

TEST(ChecksTest, AnIgnoredCheckIsNotMade) {
  EXPECT_EQ(found(misconfigured()), (Names{"will_not_start", "single_link"}));
  EXPECT_EQ(found(misconfigured(), {.ignored = {"will_not_start"}}), Names{"single_link"});
}

TEST(ChecksTest, TheWaitForAQuorumDeviceCountsAgainstTheWatchdog) {
  const Story story = two().with_device("ffsplit", 1).timeouts(1s, 1s, 1200ms).story();
  EXPECT_EQ(found(story, {.watchdog_timeout = 15s}), Names{"slower_than_watchdog"});
  EXPECT_EQ(found(story, {.watchdog_timeout = 16s}), Names{});
}

TEST(ChecksTest, WithoutAWatchdogNoTimeoutIsTooLong) {
  EXPECT_EQ(found(three().timeouts({}, 1h, 2h).story(), {}), Names{});
}

TEST(ChecksTest, FindingsDoNotDependOnWhoIsPresent) {
  Story story = four().story();
  form(story, ring(1, 12), false, ids({1}), {}, ids({2, 3, 4}));
  story.read(VotesRead{{.expected = 1, .highest_expected = 1, .present = 1, .required = 1}});
  EXPECT_EQ(found(story), Names{"even_votes"});
}

TEST(ChecksTest, WithoutANodeListANodeCountsUntilItsVoteIsNoLongerExpected) {
  Story story = unlisted().expected(2).with(two_node).story();
  form(story, ring(1, 12), true, ids({1, 2, 3}), ids({1, 2, 3}));
  form(story, ring(1, 16), true, ids({1, 2}), {}, ids({3}));
  const auto expecting = [&](std::uint32_t votes) {
    return found(
        story.read(VotesRead{{.expected = votes, .present = 2, .required = 1, .two_node = true}}));
  };
  EXPECT_EQ(expecting(3), Names{"two_node_with_more_nodes"});
  EXPECT_EQ(expecting(2), Names{});
}

// Only corosync 2 runs without a node list.
TEST(ChecksTest, AnEditWithoutANodeListIsJudgedByItsExpectedVotesAndTheMembers) {
  struct Row {
    std::uint32_t seen, members, expected_now, expected, own_votes;
    bool is_a_pair;
  };
  for (const Row& row : {Row{3, 2, 3, 2, 1, true},      // the third node has left
                         Row{3, 3, 3, 2, 1, false},     // it has not
                         Row{3, 2, 3, 3, 1, false},     // its vote is still expected
                         Row{2, 2, 2, 3, 1, false},     // it is to come
                         Row{2, 2, 4, 4, 2, true},      // two votes each
                         Row{2, 2, 2, 4, 2, true},      // from now on
                         Row{3, 2, 6, 4, 2, true},      // and the third node has left
                         Row{2, 2, 3, 3, 1, true},      // the other node has two
                         Row{3, 2, 3, 4, 2, false}}) {  // only this node gets two
    NextStart file = file_of(unlisted().expected(row.expected).with(two_node));
    file.own_votes = row.own_votes;
    Story story = unlisted().expected(row.expected_now).on_disk(file).story();
    const auto first = [](std::uint32_t count) {
      return count == 2 ? ids({1, 2}) : ids({1, 2, 3});
    };
    form(story, ring(1, 12), true, first(row.seen), first(row.seen));
    form(story, ring(1, 16), true, first(row.members));
    story.read(VotesRead{{.expected = row.expected_now, .present = 2, .required = 2}});
    const Finding finding = review(story).value().findings.at(0);
    EXPECT_EQ(finding.advice.contains("or apply it"), row.is_a_pair)
        << row.expected_now << " to " << row.expected << ": " << finding.message;
  }
}

TEST(ChecksTest, NothingIsKnownWithoutCmap) {
  EXPECT_FALSE(review(misconfigured().then(ReadingFailed{.source = Source::cmap})));
  EXPECT_FALSE(review(misconfigured().disconnect()));
  EXPECT_FALSE(review(misconfigured().wait(20s)));
}

TEST(ChecksTest, ThoseThatNeedTheOptionsInForceSayNothingWithoutVotequorum) {
  Story story = four().nodes({1, 1, 2}).links(1).story();
  EXPECT_EQ(found(story), (Names{"no_fault_tolerance", "even_votes", "single_link"}));
  EXPECT_EQ(found(story.then(ReadingFailed{.source = Source::votequorum})), Names{"single_link"});
}

TEST(ChecksTest, WithoutAQuorumProviderItsOptionsMeanNothing) {
  Story story = no_provider();
  story.read(three().with(two_node).with(last_man).with_device("ffsplit", 2).links(1).reading());
  EXPECT_EQ(found(story), Names{"single_link"});
}

TEST(ChecksTest, AfterARejectedReloadOnlyTheTimeoutsInForceAreJudged) {
  ConfigurationRead reading = three().reading();
  reading.running = RunningConfiguration{.token_timeout = 30650ms, .consensus_timeout = 36000ms};
  const Story story = misconfigured().read(reading);
  EXPECT_EQ(found(story), Names{"slower_than_watchdog"});
  EXPECT_FALSE(review(story).value_or(Review{}).is_complete);
}

TEST(ChecksTest, TheStatisticsShowWhetherCorosyncEncryptsByDefault) {
  Totem statistics = totem();
  EXPECT_EQ(found(three().crypto({}).story().read(TotemRead{statistics})), Names{});
  statistics.settings.crypto = plain();
  EXPECT_EQ(found(three().crypto({}).story().read(TotemRead{statistics})), Names{"not_encrypted"});
}

}  // namespace
}  // namespace corosync_exporter::checks
