// SPDX-License-Identifier: Apache-2.0
#include "watcher_test.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <functional>
#include <ostream>
#include <string>
#include <vector>

namespace corosync_exporter::watch {

using namespace model;

namespace {

using namespace std::chrono_literals;
using fake_corosync::Cluster;
using fake_corosync::Service;

bool tells(const Timeline& timeline, ChangeKind kind) {
  return std::ranges::any_of(timeline.entries(), [&](const auto& entry) {
    return std::ranges::any_of(entry->told,
                               [&](const Told& told) { return told.change.kind == kind; });
  });
}

// The present time, to evaluate the state that was published last.
SteadyTime now() { return current_moment().steady; }

// ---- Connecting --------------------------------------------------------------------------------

TEST_F(WatcherTest, KnowsEverythingOnceConnected) {
  start();
  run_until_settled();
  EXPECT_TRUE(is_up(state_, now()));
  EXPECT_EQ(state_.connects, 1U);
  const Membership membership{.ring = ring(1, 8), .members = ids({1, 2, 3})};
  EXPECT_EQ(state_.present->membership, membership);
  const Verdict verdict{.quorate = true, .ring = ring(1, 8)};
  EXPECT_EQ(state_.present->verdict, verdict);
  EXPECT_EQ(state_.present->voters, ids({2, 3, 1}));
  ASSERT_TRUE(run_until([&] { return state_.present->votes->nodes.size() == 3; }));
  EXPECT_EQ(state_.present->votes->present, 23U);
  EXPECT_EQ(state_.info->cluster_name, "testcluster");
  EXPECT_EQ(state_.local_node, id(1));
  EXPECT_EQ(state_.nodes.at(id(2)).name, "beta");
}

TEST_F(WatcherTest, ConnectingDoesNotCountAnyChanges) {
  start();
  run_until_settled();
  EXPECT_EQ(state_.quorum.changes, 0U);
  EXPECT_EQ(state_.membership.changes, 0U);
  const Notifications once{
      .quorum_nodelist = 1, .quorum_quorum = 1, .votequorum_nodelist = 1, .votequorum_quorum = 1};
  EXPECT_EQ(state_.notifications, once);
}

TEST_F(WatcherTest, TracksChangesOnEachServiceOnce) {
  start();
  run_until_settled();
  EXPECT_EQ(fake_corosync::track_flags(Service::quorum), std::vector<unsigned>{CS_TRACK_CHANGES});
  EXPECT_EQ(fake_corosync::track_flags(Service::votequorum),
            std::vector<unsigned>{CS_TRACK_CHANGES});
}

TEST_F(WatcherTest, WaitsForACorosyncThatDoesNotRun) {
  fake_corosync::kill();
  start();
  const std::pair<std::string, std::string> refused{"cmap_initialize", "CS_ERR_LIBRARY"};
  ASSERT_TRUE(run_until([&] { return state_.connect_errors[refused] >= 10; }));
  EXPECT_EQ(state_.disconnected_by->detail, "Connection refused");
  EXPECT_FALSE(is_up(state_, now()));
  EXPECT_EQ(log_lines(), 1U);
  fake_corosync::start();
  run_until_settled();
  EXPECT_EQ(log_lines(), 2U);
}

// The sequence at a real start: not ready, then one node without quorum, then all nodes.
TEST_F(WatcherTest, FollowsACorosyncThatStarts) {
  fake_corosync::change([](Cluster& cluster) {
    cluster.ring = {.nodeid = 1, .seq = 4};
    cluster.members = {1};
    cluster.quorate = false;
  });
  fake_corosync::fail_always("quorum_model_initialize", CS_ERR_TRY_AGAIN);
  start();
  ASSERT_TRUE(run_until([&] {
    return state_.connect_errors[{"quorum_model_initialize", "CS_ERR_TRY_AGAIN"}] == 3;
  }));
  fake_corosync::stop_failing("quorum_model_initialize");
  run_until_synced();
  EXPECT_EQ(state_.present->membership->members, ids({1}));
  EXPECT_FALSE(state_.present->verdict->quorate);
  fake_corosync::form({.nodeid = 1, .seq = 8}, {1, 2, 3}, true);
  ASSERT_TRUE(run_until([&] { return state_.quorum.changes == 1; }));
  EXPECT_EQ(state_.quorum.losses, 0U);
  EXPECT_EQ(state_.membership.changes, 1U);
  EXPECT_EQ(state_.nodes.at(id(2)).joins, 1U);
  EXPECT_GT(time_without_quorum(state_, now()), 0s);
}

TEST_F(WatcherTest, WithoutAProviderOnlyTheMembersAreKnown) {
  fake_corosync::change([](Cluster& cluster) {
    cluster.has_provider = false;
    cluster.cmap.erase("quorum.provider");
  });
  start();
  run_until_settled();
  EXPECT_TRUE(is_up(state_, now()));
  EXPECT_EQ(state_.present->membership->members, ids({1, 2, 3}));
  EXPECT_EQ(state_.present->verdict, std::nullopt);
  EXPECT_EQ(state_.present->votes, std::nullopt);
  EXPECT_FALSE(state_.sources.contains(Source::votequorum));
  EXPECT_EQ(state_.info->provider, "");
  EXPECT_EQ(fake_corosync::calls("votequorum_initialize"), 0U);
  EXPECT_TRUE(state_.connect_errors.empty());
}

TEST_F(WatcherTest, AProviderMayAppearWhenCorosyncRestarts) {
  fake_corosync::change([](Cluster& cluster) { cluster.has_provider = false; });
  start();
  run_until_settled();
  fake_corosync::kill();
  run_until_disconnected();
  fake_corosync::change([](Cluster& cluster) { cluster.has_provider = true; });
  fake_corosync::start();
  run_until_settled();
  EXPECT_TRUE(state_.present->verdict);
  EXPECT_TRUE(state_.present->votes);
}

// ---- Callbacks, in all orders that corosync may use --------------------------------------------

struct OrderCase {
  std::string name;  // q, v: service quorum or votequorum; N, Q: node list or quorum
  std::vector<std::function<void()>> callbacks;
};
void PrintTo(const OrderCase& row, std::ostream* out) { *out << row.name; }

const auto qN = [] { fake_corosync::send_quorum_nodelist({}, {2, 3}); };
const auto qQ = [] { fake_corosync::send_quorum_quorum(); };
const auto vN = [] { fake_corosync::send_votequorum_nodelist(); };
const auto vQ = [] { fake_corosync::send_votequorum_quorum(); };

class OrderTest : public WatcherTest, public ::testing::WithParamInterface<OrderCase> {
 protected:
  std::uint64_t callbacks() const {
    const Notifications& seen = state_.notifications;
    return seen.quorum_nodelist + seen.quorum_quorum + seen.votequorum_nodelist +
           seen.votequorum_quorum + seen.votequorum_expected_votes;
  }
};

TEST_P(OrderTest, LeadsToTheSameState) {
  start();
  run_until_settled();
  fake_corosync::change([](Cluster& cluster) {
    cluster.ring = {.nodeid = 1, .seq = 12};
    cluster.members = {1};
    cluster.quorate = false;
  });
  for (const auto& send : GetParam().callbacks) {
    const std::uint64_t before = callbacks();
    send();
    ASSERT_TRUE(run_until([&] { return callbacks() == before + 1; }));
  }
  EXPECT_EQ(state_.quorum.changes, 1U);
  EXPECT_EQ(state_.quorum.losses, 1U);
  EXPECT_EQ(state_.membership.changes, 1U);
  EXPECT_EQ(state_.nodes.at(id(2)).leaves, 1U);
  EXPECT_EQ(state_.nodes.at(id(3)).leaves, 1U);
  EXPECT_EQ(state_.present->membership->ring, state_.present->verdict->ring);
}

TEST_P(OrderTest, LeadsToTheSameStateIfAllArriveTogether) {
  start();
  run_until_settled();
  fake_corosync::change([](Cluster& cluster) {
    cluster.ring = {.nodeid = 1, .seq = 12};
    cluster.members = {1};
    cluster.quorate = false;
  });
  const std::uint64_t before = callbacks();
  for (const auto& send : GetParam().callbacks) {
    send();
  }
  ASSERT_TRUE(run_until([&] { return callbacks() == before + GetParam().callbacks.size(); }));
  EXPECT_EQ(state_.quorum.losses, 1U);
  EXPECT_EQ(state_.membership.changes, 1U);
}

INSTANTIATE_TEST_SUITE_P(Orders, OrderTest,
                         ::testing::Values(OrderCase{"qN_vN_qQ_vQ", {qN, vN, qQ, vQ}},
                                           OrderCase{"qN_vN_vQ_qQ", {qN, vN, vQ, qQ}},
                                           OrderCase{"qN_qQ_vN_vQ", {qN, qQ, vN, vQ}},
                                           OrderCase{"vN_qN_qQ_vQ", {vN, qN, qQ, vQ}},
                                           OrderCase{"vN_qN_vQ_qQ", {vN, qN, vQ, qQ}},
                                           OrderCase{"vN_vQ_qN_qQ", {vN, vQ, qN, qQ}}),
                         [](const auto& row) { return row.param.name; });

TEST_F(WatcherTest, ASyncIsInProgressFromTheNodeListToTheVerdict) {
  start();
  run_until_settled();
  fake_corosync::change([](Cluster& cluster) { cluster.ring = {.nodeid = 1, .seq = 12}; });
  fake_corosync::send_quorum_nodelist();
  ASSERT_TRUE(run_until([&] { return state_.present->membership->ring == ring(1, 12); }));
  EXPECT_EQ(state_.present->verdict->ring, ring(1, 8));
  fake_corosync::send_quorum_quorum();
  ASSERT_TRUE(run_until([&] { return state_.present->verdict->ring == ring(1, 12); }));
}

// If a ring breaks before its verdict, it has none.
TEST_F(WatcherTest, ANodeListMayComeWithoutAVerdict) {
  start();
  run_until_settled();
  fake_corosync::change([](Cluster& cluster) { cluster.ring = {.nodeid = 1, .seq = 12}; });
  fake_corosync::send_quorum_nodelist();
  fake_corosync::form({.nodeid = 1, .seq = 16}, {1, 2}, true);
  ASSERT_TRUE(run_until([&] { return state_.present->verdict->ring == ring(1, 16); }));
  EXPECT_EQ(state_.membership.changes, 2U);
  EXPECT_EQ(state_.quorum.changes, 0U);
}

// After SIGCONT, the node list says that a node's peers have left and joined at the same time.
TEST_F(WatcherTest, ANodeMayLeaveAndJoinInOneNodeList) {
  start();
  run_until_settled();
  fake_corosync::change([](Cluster& cluster) { cluster.ring = {.nodeid = 1, .seq = 12}; });
  fake_corosync::send_quorum_nodelist({2, 3}, {2, 3});
  ASSERT_TRUE(run_until([&] { return state_.nodes.at(id(3)).joins == 1; }));
  EXPECT_EQ(state_.nodes.at(id(3)).leaves, 1U);
}

TEST_F(WatcherTest, ANewRingOfTheSameMembersIsNotAChangeOfQuorum) {
  start();
  run_until_settled();
  fake_corosync::form({.nodeid = 1, .seq = 12}, {1, 2, 3}, true);
  ASSERT_TRUE(run_until([&] { return state_.membership.changes == 1; }));
  ASSERT_TRUE(run_until([&] { return state_.notifications.quorum_quorum == 2; }));
  EXPECT_EQ(state_.quorum.changes, 0U);
}

// ---- The timeline ------------------------------------------------------------------------------

TEST_F(WatcherTest, TheTimelineIsPublishedWithTheState) {
  start();
  run_until_settled();
  ASSERT_EQ(timeline_->entries().size(), 1U);
  EXPECT_EQ(timeline_->entries()[0]->told[0].change.kind, ChangeKind::connected);
  fake_corosync::form({.nodeid = 1, .seq = 12}, {1}, false);
  ASSERT_TRUE(run_until([&] { return state_.quorum.losses == 1; }));
  const auto& told = timeline_->entries().back()->told;
  ASSERT_EQ(told.size(), 2U);
  EXPECT_EQ(told[0].change.kind, ChangeKind::nodes_left);
  EXPECT_EQ(told[0].names[0], "beta");
  EXPECT_EQ(told[1].change.kind, ChangeKind::quorum_lost);
  EXPECT_EQ(told[1].at, state_.quorum.last_change);
}

TEST_F(WatcherTest, OfManyChangesTheNewestStayInTheTimeline) {
  constexpr std::uint64_t flips = 2000;
  start();
  run_until_settled();
  for (std::uint64_t i = 0; i < flips; ++i) {
    fake_corosync::change([&](Cluster& cluster) { cluster.quorate = i % 2 != 0; });
    fake_corosync::send_quorum_quorum();
  }
  ASSERT_TRUE(run_until([&] { return state_.quorum.changes == flips; }));
  const auto& entries = timeline_->entries();
  EXPECT_GT(entries.back()->number, flips);
  EXPECT_EQ(entries.size(), Timeline::most_entries);
  EXPECT_EQ(entries.back()->number - entries.front()->number + 1, entries.size());
}

// ---- Readings ----------------------------------------------------------------------------------

TEST_F(WatcherTest, PollingFindsUnannouncedChanges) {
  start();
  run_until_settled();
  fake_corosync::change([](Cluster& cluster) {
    cluster.infos[1].total_votes = 41;
    cluster.infos[1].flags |= VOTEQUORUM_INFO_QDEVICE_REGISTERED;
    cluster.infos[1].qdevice_votes = 42;
    cluster.cmap["runtime.votequorum.wait_for_all_status"] = std::uint8_t{1};
    cluster.statuses[2].reachable = 0;
  });
  ASSERT_TRUE(run_until([&] {
    return state_.present->votes->present == 41 && state_.present->wait_for_all_status &&
           !state_.present->reachability.at(id(2)).reachable;
  }));
  EXPECT_EQ(state_.present->votes->qdevice, 42U);
}

TEST_F(WatcherTest, ACallbackCausesAReadingBeforeTheNextPoll) {
  Timing timing = quick();
  timing.poll_interval = never;
  start(timing);
  run_until_settled();
  fake_corosync::change([](Cluster& cluster) { cluster.infos[1].node_expected_votes = 41; });
  fake_corosync::send_votequorum_expected_votes();
  ASSERT_TRUE(run_until([&] { return state_.present->votes->expected == 41; }));
}

TEST_F(WatcherTest, ANewNodeGetsItsNameFromTheNextReading) {
  Timing timing = quick();
  timing.poll_interval = never;
  start(timing);
  run_until_settled();
  fake_corosync::change([](Cluster& cluster) {
    cluster.voters.push_back({.nodeid = 4, .state = VOTEQUORUM_NODESTATE_MEMBER});
    cluster.infos[4] = cluster.infos[3];
    cluster.infos[4].node_votes = 8;
    cluster.cmap["runtime.members.4.ip"] = "r(0) ip(10.0.0.4) ";
  });
  fake_corosync::form({.nodeid = 1, .seq = 12}, {1, 2, 3, 4}, true);
  ASSERT_TRUE(run_until([&] {
    const auto node = state_.nodes.find(id(4));
    return node != state_.nodes.end() && node->second.name == "10.0.0.4" &&
           state_.present->votes->nodes.contains(id(4));
  }));
  EXPECT_EQ(state_.present->votes->nodes.at(id(4)).votes, 8U);
}

// Corosync keeps it as a voter until it restarts.
TEST_F(WatcherTest, ANodeThatLeftAndIsNoLongerConfiguredIsForgotten) {
  Timing timing = quick();
  timing.poll_interval = never;
  start(timing);
  run_until_settled();
  fake_corosync::form({.nodeid = 1, .seq = 12}, {1, 2}, true);
  ASSERT_TRUE(run_until([&] { return state_.nodes.at(id(3)).leaves == 1; }));
  fake_corosync::change([](Cluster& cluster) {
    std::erase_if(cluster.cmap,
                  [](const auto& entry) { return entry.first.starts_with("nodelist.node.2."); });
  });
  fake_corosync::send_votequorum_expected_votes();
  ASSERT_TRUE(run_until([&] { return !state_.nodes.contains(id(3)); }));
  const auto& told = timeline_->entries().back()->told;
  EXPECT_EQ(told[0].change.kind, ChangeKind::nodes_removed);
  EXPECT_EQ(told[0].names, std::vector<std::string>{"gamma"});

  fake_corosync::form({.nodeid = 1, .seq = 16}, {1, 2}, true);
  ASSERT_TRUE(run_until([&] { return state_.membership.changes == 2; }));
  EXPECT_EQ(state_.present->voters, ids({2, 3, 1}));
  EXPECT_FALSE(state_.nodes.contains(id(3)));
}

// A new exporter starts next to a corosync that has not restarted since.
TEST_F(WatcherTest, AVoterThatIsNeitherConfiguredNorAMemberIsNotShown) {
  fake_corosync::change([](Cluster& cluster) {
    std::erase_if(cluster.cmap,
                  [](const auto& entry) { return entry.first.starts_with("nodelist.node.2."); });
    cluster.cmap["runtime.members.3.ip"] = "r(0) ip(10.0.0.3) ";
  });
  fake_corosync::form({.nodeid = 1, .seq = 12}, {1, 2}, true);
  start();
  run_until_settled();
  EXPECT_EQ(state_.present->voters, ids({2, 3, 1}));
  EXPECT_EQ(state_.nodes.size(), 2U);
}

TEST_F(WatcherTest, AFailedReadingDoesNotAffectOthersAndRecovers) {
  start();
  run_until_settled();
  fake_corosync::fail_always("cmap_get", CS_ERR_LIBRARY);
  ASSERT_TRUE(run_until([&] { return !state_.sources.at(Source::cmap).up; }));
  EXPECT_TRUE(is_up(state_, now()));
  EXPECT_TRUE(state_.sources.at(Source::votequorum).up);
  EXPECT_TRUE(state_.sources.at(Source::cfg).up);
  EXPECT_EQ(state_.connects, 1U);
  fake_corosync::stop_failing("cmap_get");
  ASSERT_TRUE(run_until([&] { return state_.sources.at(Source::cmap).up; }));
}

TEST_F(WatcherTest, AFailedReadingIsRepeatedBeforeTheNextPoll) {
  Timing timing = quick();
  timing.poll_interval = never;
  fake_corosync::fail_next("cmap_initialize_map", CS_ERR_LIBRARY);
  start(timing);
  run_until_settled();
  EXPECT_EQ(fake_corosync::calls("cmap_initialize_map"), 2U);
}

TEST_F(WatcherTest, ReadingsThatArriveAfterTheConnectionWasLostAreIgnored) {
  Timing timing = quick();
  timing.shortest_retry = never;
  start(timing);
  run_until_settled();
  fake_corosync::hang("corosync_cfg_node_status_get");
  ASSERT_TRUE(run_until(
      [] { return fake_corosync::wait_until_hanging("corosync_cfg_node_status_get", 0ms); }));
  fake_corosync::hang_up(Service::quorum);
  run_until_disconnected();
  const std::size_t reads = fake_corosync::calls("cmap_get");
  fake_corosync::release("corosync_cfg_node_status_get");
  ASSERT_TRUE(run_until([&] { return fake_corosync::calls("cmap_get") > reads; }));
  // After the reading, the collector closes its connections.
  ASSERT_TRUE(run_until([] { return fake_corosync::open_handles(Service::cfg) == 0; }));
  EXPECT_EQ(state_.present, std::nullopt);
  EXPECT_EQ(state_.local_node, id(1));
  EXPECT_FALSE(state_.sources.at(Source::cfg).up);
  EXPECT_FALSE(is_up(state_, now()));
}

TEST_F(WatcherTest, LinksAndTotemAreReadAtOnceAndThenAtEachPoll) {
  start();
  run_until_settled();
  EXPECT_EQ(state_.present->reachability.at(id(2)).links.at(0).mtu_bytes, 1397U);
  EXPECT_EQ(state_.present->link_statistics.at({id(3), 0}).downs, 3U);
  EXPECT_EQ(state_.present->totem->transmitted.at(TotemMessage::multicast), 100U);
  fake_corosync::change([](Cluster& cluster) {
    cluster.statistics["stats.srp.mcast_tx"] = std::uint64_t{101};
    cluster.statuses[2].link_status[0].connected = 0;
  });
  ASSERT_TRUE(run_until([&] {
    return state_.present->totem->transmitted.at(TotemMessage::multicast) == 101 &&
           !state_.present->reachability.at(id(2)).links.at(0).connected;
  }));
}

TEST_F(WatcherTest, IsSettledOnceEverythingWasReadOrAnAttemptFailed) {
  fake_corosync::fail_next("quorum_trackstart", CS_ERR_TRY_AGAIN);
  Timing timing = quick();
  timing.shortest_retry = 50ms;
  start(timing);
  EXPECT_FALSE(watcher_->is_settled());
  run_until_disconnected();
  EXPECT_TRUE(watcher_->is_settled());
  ASSERT_TRUE(run_until([&] { return state_.present.has_value(); }));
  EXPECT_FALSE(watcher_->is_settled() && !state_.present->totem);
  ASSERT_TRUE(run_until([&] { return watcher_->is_settled(); }));
  EXPECT_TRUE(state_.present->totem);
}

// ---- A membership sync, during which only votequorum answers ------------------------------------

TEST_F(WatcherTest, DuringASyncOnlyVotequorumIsRead) {
  start();
  run_until_settled();
  fake_corosync::change([](Cluster& cluster) { cluster.ring = {.nodeid = 1, .seq = 12}; });
  fake_corosync::send_quorum_nodelist();
  ASSERT_TRUE(run_until([&] { return is_syncing(state_); }));
  ASSERT_TRUE(run_until([&] { return !watcher_->waiting(); }));
  const std::size_t votes = fake_corosync::calls("votequorum_getinfo");
  ASSERT_TRUE(run_until([&] { return fake_corosync::calls("votequorum_getinfo") > votes + 20; }));
  const std::size_t others =
      fake_corosync::calls("cmap_get") + fake_corosync::calls("corosync_cfg_local_get");
  ASSERT_TRUE(run_until([&] { return fake_corosync::calls("votequorum_getinfo") > votes + 60; }));
  EXPECT_EQ(fake_corosync::calls("cmap_get") + fake_corosync::calls("corosync_cfg_local_get"),
            others);
  EXPECT_TRUE(is_up(state_, now()));
  fake_corosync::send_quorum_quorum();
  ASSERT_TRUE(run_until([&] {
    return fake_corosync::calls("cmap_get") + fake_corosync::calls("corosync_cfg_local_get") >
           others;
  }));
}

TEST_F(WatcherTest, ReadingsThatAreDueDuringASyncWaitForItsEnd) {
  Timing timing = quick();
  timing.poll_interval = 300ms;
  start(timing);
  run_until_settled();
  fake_corosync::control_flow();  // readings on new connections then have a time for the next
                                  // attempt
  ASSERT_TRUE(run_until([&] { return fake_corosync::calls("corosync_cfg_initialize") >= 2; }));
  fake_corosync::change([](Cluster& cluster) { cluster.ring = {.nodeid = 1, .seq = 12}; });
  fake_corosync::send_quorum_nodelist();
  ASSERT_TRUE(run_until([&] { return is_syncing(state_); }));
  const SteadyTime begin = now();
  ASSERT_TRUE(run_until([&] { return now() - begin > 3 * timing.poll_interval; }));
  const std::uint64_t published = generation_;
  ASSERT_TRUE(run_until([&] { return now() - begin > 6 * timing.poll_interval; }));
  EXPECT_LT(generation_ - published, 50U) << "it must not be read repeatedly";
  fake_corosync::send_quorum_quorum();
  const std::size_t asked = fake_corosync::calls("corosync_cfg_node_status_get");
  ASSERT_TRUE(
      run_until([&] { return fake_corosync::calls("corosync_cfg_node_status_get") > asked; }));
}

TEST_F(WatcherTest, StatisticsAreReadAsSoonAsASyncHasEnded) {
  Timing timing = quick();
  timing.poll_interval = 1h;
  timing.stale_after = 2h;
  start(timing);
  run_until_settled();
  fake_corosync::change([](Cluster& cluster) { cluster.ring = {.nodeid = 1, .seq = 12}; });
  fake_corosync::send_quorum_nodelist();
  ASSERT_TRUE(run_until([&] { return is_syncing(state_); }));
  fake_corosync::change(
      [](Cluster& cluster) { cluster.statistics["stats.srp.mcast_retx"] = std::uint64_t{77}; });
  fake_corosync::send_quorum_quorum();
  EXPECT_TRUE(run_until([&] {
    return state_.present && state_.present->totem && state_.present->totem->retransmits == 77U;
  }));
}

TEST_F(WatcherTest, StatisticsAreReadIfADepartureAndItsVerdictArriveTogether) {
  Timing timing = quick();
  timing.poll_interval = never;
  start(timing);
  run_until_settled();
  fake_corosync::change(
      [](Cluster& cluster) { cluster.statistics["stats.srp.mcast_retx"] = std::uint64_t{77}; });
  fake_corosync::form({.nodeid = 1, .seq = 12}, {1, 2}, true);
  EXPECT_TRUE(run_until([&] { return state_.present->totem->retransmits == 77U; }));
}

// ---- Corosync ends and restarts ----------------------------------------------------------------

TEST_F(WatcherTest, AKilledCorosyncIsNoticedAtOnceAndFoundAgain) {
  start();
  run_until_settled();
  fake_corosync::kill();
  run_until_disconnected();
  EXPECT_EQ(lost_by_, failure("quorum_dispatch", "CS_ERR_LIBRARY"));
  EXPECT_FALSE(is_up(state_, now()));
  ASSERT_TRUE(run_until([&] { return !state_.connect_errors.empty(); }));
  fake_corosync::start();
  run_until_settled();
  EXPECT_EQ(state_.connects, 2U);
  EXPECT_TRUE(is_up(state_, now()));
}

TEST_F(WatcherTest, TheHandlesOfAKilledCorosyncAreFinalizedSoon) {
  start();
  run_until_settled();
  fake_corosync::kill();
  run_until_disconnected();
  ASSERT_TRUE(run_until([] { return fake_corosync::open_handles() == 0; }));
}

TEST_F(WatcherTest, TheHandlesOfACorosyncThatStopsWaitForItsProcessToEnd) {
  start();
  run_until_settled();
  fake_corosync::begin_to_stop();
  run_until_disconnected();
  EXPECT_EQ(lost_by_, failure("votequorum_dispatch", "CS_ERR_LIBRARY"));
  ASSERT_TRUE(run_until([&] { return state_.connect_errors.size() == 1; }));
  EXPECT_EQ(fake_corosync::open_handles(Service::votequorum), 2U);  // callbacks, readings
  fake_corosync::kill();
  ASSERT_TRUE(run_until([] { return fake_corosync::open_handles() == 0; }));
  fake_corosync::start();
  run_until_settled();
}

struct ConnectionHangUp {
  std::string name;
  Service service;
  std::string call;
};
void PrintTo(const ConnectionHangUp& row, std::ostream* out) { *out << row.name; }

class WatcherHangUpTest : public WatcherTest,
                          public ::testing::WithParamInterface<ConnectionHangUp> {};

TEST_P(WatcherHangUpTest, EndsTheConnectionForEitherService) {
  start();
  run_until_settled();
  fake_corosync::hang_up(GetParam().service);
  ASSERT_TRUE(run_until([&] { return state_.connects == 2; }));
  run_until_settled();
  EXPECT_EQ(lost_by_, failure(GetParam().call, "CS_ERR_LIBRARY"));
}

INSTANTIATE_TEST_SUITE_P(
    Services, WatcherHangUpTest,
    ::testing::Values(ConnectionHangUp{"quorum", Service::quorum, "quorum_dispatch"},
                      ConnectionHangUp{"votequorum", Service::votequorum, "votequorum_dispatch"}),
    [](const auto& row) { return row.param.name; });

TEST_F(WatcherTest, UnreadNotificationsAreLostWhenCorosyncIsKilled) {
  start();
  run_until_settled();
  fake_corosync::form({.nodeid = 1, .seq = 12}, {1}, false);
  fake_corosync::kill();
  run_until_disconnected();
  EXPECT_EQ(state_.quorum.losses, 0U);
}

struct ReconnectCase {
  std::string name;
  quorum_ring_id ring;
  bool quorate;
  std::uint64_t membership_changes;
  std::uint64_t quorum_changes;
};
void PrintTo(const ReconnectCase& row, std::ostream* out) { *out << row.name; }

class ReconnectTest : public WatcherTest, public ::testing::WithParamInterface<ReconnectCase> {};

TEST_P(ReconnectTest, CountsOneChangeForEachDifference) {
  start();
  run_until_settled();
  fake_corosync::kill();
  run_until_disconnected();
  fake_corosync::change([](Cluster& cluster) {
    cluster.ring = GetParam().ring;
    cluster.quorate = GetParam().quorate;
  });
  fake_corosync::start();
  run_until_settled();
  EXPECT_EQ(state_.membership.changes, GetParam().membership_changes);
  EXPECT_EQ(state_.quorum.changes, GetParam().quorum_changes);
  EXPECT_EQ(state_.quorum.losses, GetParam().quorum_changes);
  EXPECT_EQ(state_.membership.last_change.has_value(), GetParam().membership_changes > 0);
  EXPECT_EQ(state_.quorum.last_change.has_value(), GetParam().quorum_changes > 0);
}

INSTANTIATE_TEST_SUITE_P(
    Differences, ReconnectTest,
    ::testing::Values(ReconnectCase{"none", {.nodeid = 1, .seq = 8}, true, 0, 0},
                      ReconnectCase{"ring", {.nodeid = 1, .seq = 40}, true, 1, 0},
                      ReconnectCase{"verdict", {.nodeid = 1, .seq = 8}, false, 0, 1},
                      ReconnectCase{"both", {.nodeid = 2, .seq = 40}, false, 1, 1}),
    [](const auto& row) { return row.param.name; });

TEST_F(WatcherTest, ManyRestartsLeaveNothingBehind) {
  start();
  for (int i = 0; i < 20; ++i) {
    run_until_settled();
    fake_corosync::kill();
    run_until_disconnected();
    fake_corosync::start();
  }
  run_until_settled();
  EXPECT_EQ(state_.connects, 21U);
  ASSERT_TRUE(run_until([] { return fake_corosync::open_handles() == 6; }));
}

// ---- Corosync hangs ----------------------------------------------------------------------------

class HangTest : public WatcherTest {
 protected:
  static Timing impatient() {
    Timing timing = quick();
    timing.stale_after = 50ms;
    timing.call_limit = 20ms;
    return timing;
  }
};

TEST_F(HangTest, SilenceIsReportedOnce) {
  Timing timing = quick();
  timing.stale_after = 2s;  // no reading takes this long, even on a busy machine
  start(timing);
  run_until_settled();
  EXPECT_EQ(log_lines(), 1U);  // connected
  fake_corosync::freeze();
  ASSERT_TRUE(run_until([&] { return log_lines() == 2; }));  // silent
  EXPECT_FALSE(is_up(state_, now()));
  run_rounds(100);
  EXPECT_EQ(log_lines(), 2U);
  fake_corosync::thaw();
  ASSERT_TRUE(run_until([&] { return log_lines() == 3; }));  // answers again
  EXPECT_TRUE(is_up(state_, now()));
  EXPECT_EQ(state_.connects, 1U);
}

// Until it is published, scrapes do not show it.
TEST_F(HangTest, SilenceIsPublishedWithoutAPoll) {
  Timing timing = impatient();
  timing.poll_interval = never;
  start(timing);
  run_until_synced();
  fake_corosync::freeze();
  EXPECT_TRUE(run_until([&] { return state_.present && state_.present->silence_told; }));
}

TEST_F(HangTest, APauseOfTheExporterItselfIsNotSilence) {
  Timing timing = quick();
  timing.stale_after = 2s;
  timing.call_limit = 1s;
  start(timing);
  run_until_settled();
  bool is_over = false;
  Timer pause{loop_, [&] {
                std::this_thread::sleep_for(4s);
                is_over = true;
              }};
  pause.start(0ms);
  ASSERT_TRUE(run_until([&] { return is_over && is_up(state_, now()); }));
  EXPECT_EQ(log_lines(), 1U);  // connected
}

TEST_F(HangTest, WhatArrivesAfterAnOverduePollIsLate) {
  Timing timing = quick();
  timing.call_limit = 1s;
  start(timing);
  run_until_settled();
  fake_corosync::change([](Cluster& cluster) { cluster.quorate = false; });
  fake_corosync::send_quorum_quorum();
  const SteadyTime sent = now();
  std::this_thread::sleep_for(timing.call_limit + 2 * timing.poll_interval);
  ASSERT_TRUE(run_until([&] { return state_.quorum.losses == 1; }));
  const Told& told = timeline_->entries().back()->told.at(0);
  EXPECT_LE(told.at - told.late_by.value_or(0s), sent);
}

// A signal interrupts the loop's wait as a pause does. libqb then begins that wait anew, so under
// these signals no timer of its own expires.
TEST_F(HangTest, AHangIsConfirmedAlthoughTheWaitOfTheLoopIsInterrupted) {
  Timing timing = quick();
  timing.poll_interval = 250ms;
  timing.stale_after = 500ms;
  timing.call_check_interval = never;
  start(timing);
  run_until_settled();
  fake_corosync::freeze();

  const auto before = std::signal(SIGURG, [](int) {});
  const auto deadline = now() + 20s;
  Timer end{loop_, [&] { loop_.stop(); }};
  end.start(2 * timing.stale_after);
  {
    const std::jthread interrupter{[&, loop = pthread_self()](const std::stop_token& stop) {
      while (!stop.stop_requested() && now() < deadline) {
        pthread_kill(loop, SIGURG);
        std::this_thread::sleep_for(1ms);
      }
    }};
    loop_.run();
  }
  std::signal(SIGURG, before);
  EXPECT_LT(now(), deadline) << "the loop went on only when the signals had ended";
  EXPECT_TRUE(run_until([&] { return silence(state_, now()) > timing.stale_after; }));
  fake_corosync::thaw();
}

TEST_F(HangTest, ACorosyncThatDoesNotAnswerAtTheStartIsReportedOnce) {
  Timing timing = quick();
  timing.stale_after = 50ms;
  fake_corosync::freeze();
  start(timing);
  ASSERT_TRUE(run_until([&] { return log_lines() == 1; }));
  run_rounds(100);
  EXPECT_EQ(log_lines(), 1U);
  fake_corosync::thaw();
  run_until_settled();
}

TEST_F(HangTest, AVerdictDoesNotWaitForAReadingThatHangs) {
  start();
  run_until_settled();
  fake_corosync::hang("cmap_get");
  ASSERT_TRUE(run_until([] { return fake_corosync::wait_until_hanging("cmap_get", 0ms); }));
  fake_corosync::form({.nodeid = 1, .seq = 12}, {1}, false);
  ASSERT_TRUE(run_until([&] { return state_.quorum.losses == 1; }));
  fake_corosync::release("cmap_get");
}

class CancelledCallTest : public HangTest, public ::testing::WithParamInterface<std::string> {
 protected:
  // Cancels calls early, but waits long before the state becomes stale.
  static Timing busy() {
    Timing timing = impatient();
    timing.stale_after = never;
    return timing;
  }
  [[nodiscard]] std::uint64_t cancelled() const {
    const auto found = state_.cancelled_calls.find(GetParam());
    return found == state_.cancelled_calls.end() ? 0 : found->second;
  }
  [[nodiscard]] bool is_any_interrupted() const {
    return std::ranges::any_of(state_.sources,
                               [](const auto& entry) { return entry.second.interrupted; });
  }
};

// With `qb_ipc_type: socket` in corosync.conf.
TEST_F(WatcherTest, APollNoticesALostConnectionThatDoesNotHangUp) {
  start(quick());
  run_until_settled();
  fake_corosync::fail_always("quorum_dispatch", CS_ERR_LIBRARY);
  run_until_disconnected();
}

TEST_P(CancelledCallTest, AReadingThatHangsIsInterruptedWithoutOtherEffects) {
  start(busy());
  run_until_settled();
  const auto entries = timeline_->entries().size();
  // On a busy machine, other calls may be cancelled, too.
  const auto begun = [&] { return log_lines("corosync is busy"); };
  const auto ended = [&] { return log_lines("corosync answers all readings again"); };
  const auto other_lines = [&] { return log_lines() - begun() - ended(); };
  const auto before = other_lines();
  const auto earlier = cancelled();
  fake_corosync::hang(GetParam());
  ASSERT_TRUE(run_until([&] { return cancelled() >= earlier + 3; }));
  EXPECT_TRUE(is_any_interrupted());
  for (const auto& [source, status] : state_.sources) {
    EXPECT_TRUE(status.up) << name_of(source);
    EXPECT_EQ(status.failure, std::nullopt);
  }
  EXPECT_TRUE(is_up(state_, now()));
  EXPECT_EQ(timeline_->entries().size(), entries);
  EXPECT_EQ(begun(), ended() + 1);
  fake_corosync::release(GetParam());
  ASSERT_TRUE(run_until([&] { return !is_any_interrupted() && begun() == ended(); }));
  EXPECT_EQ(other_lines(), before);
  EXPECT_EQ(state_.connects, 1U);
  EXPECT_TRUE(state_.connect_errors.empty());
}

TEST_P(CancelledCallTest, CorosyncIsUpWhileItAnswersOnNewConnections) {
  Timing timing = busy();
  timing.stale_after = 1s;
  start(timing);
  run_until_settled();
  fake_corosync::hang(GetParam());
  ASSERT_TRUE(run_until([&] { return cancelled() >= 1; }));
  SteadyTime begin = now();
  SteadyTime last = begin;
  bool has_stalled = false;
  ASSERT_TRUE(run_until([&] {
    // If this thread did not run, the one that tests whether corosync is alive did not, either.
    has_stalled = has_stalled || now() - last > timing.stale_after / 4;
    last = now();
    if (has_stalled) {
      has_stalled = !is_up(state_, now());
      begin = now();
    }
    EXPECT_TRUE(has_stalled || is_up(state_, now()));
    return HasFailure() || now() - begin > 2 * timing.stale_after;
  }));
  fake_corosync::release(GetParam());
}

INSTANTIATE_TEST_SUITE_P(Calls, CancelledCallTest,
                         ::testing::Values("votequorum_getinfo", "cmap_get",
                                           "corosync_cfg_node_status_get"),
                         [](const auto& row) { return row.param; });

TEST_F(HangTest, CorosyncIsSilentIfItAnswersOnNoConnection) {
  Timing timing = impatient();
  timing.stale_after = 500ms;
  start(timing);
  run_until_settled();
  fake_corosync::hang("votequorum_getinfo");
  fake_corosync::hang("votequorum_initialize");
  fake_corosync::hang("corosync_cfg_initialize");
  ASSERT_TRUE(run_until([&] { return is_silent(state_, now()); }));
  ASSERT_TRUE(run_until([&] { return tells(*timeline_, ChangeKind::fell_silent); }));
  EXPECT_EQ(state_.connects, 1U);
  fake_corosync::release("corosync_cfg_initialize");
  ASSERT_TRUE(run_until([&] { return is_up(state_, now()); }));
  EXPECT_TRUE(fake_corosync::wait_until_hanging("votequorum_initialize", 10s));
  fake_corosync::release("votequorum_getinfo");
  fake_corosync::release("votequorum_initialize");
}

TEST_F(HangTest, ACancelledCallIsNotFollowedByAnother) {
  Timing timing = impatient();
  timing.stale_after = never;
  start(timing);
  run_until_settled();
  fake_corosync::hang("cmap_get");
  ASSERT_TRUE(run_until([] { return fake_corosync::wait_until_hanging("cmap_get", 0ms); }));
  // On a busy machine, calls may have been cancelled before.
  const auto of_cmap = state_.cancelled_calls["cmap_get"];
  ASSERT_TRUE(run_until([&] { return state_.cancelled_calls["cmap_get"] > of_cmap; }));
  const auto of_cfg = state_.cancelled_calls["corosync_cfg_node_status_get"];
  fake_corosync::hang("corosync_cfg_node_status_get");
  run_rounds(100);
  EXPECT_EQ(state_.cancelled_calls["corosync_cfg_node_status_get"], of_cfg);
  fake_corosync::release("cmap_get");
  fake_corosync::release("corosync_cfg_node_status_get");
}

// For example during a sync that does not end: corosync reads no requests on existing connections.
// A request that it does not read would wait forever.
TEST_F(HangTest, DuringFlowControlReadingsUseNewConnections) {
  start();
  run_until_settled();
  fake_corosync::control_flow();
  fake_corosync::change(
      [](Cluster& cluster) { cluster.statistics["stats.srp.mcast_retx"] = std::uint64_t{77}; });
  ASSERT_TRUE(run_until([&] { return state_.present->totem->retransmits == 77U; }));
  for (const auto& [source, status] : state_.sources) {
    EXPECT_TRUE(status.up && !status.interrupted && !status.failure) << name_of(source);
  }
  EXPECT_EQ(log_lines(), 1U) << "connected";
}

TEST_F(WatcherTest, ACallbackShortensThePauseOfASourceThatFailed) {
  Timing timing = quick();
  timing.reading_retry = never;
  timing.longest_pause = never;
  start(timing);
  run_until_settled();
  fake_corosync::fail_next("cmap_get", CS_ERR_MESSAGE_ERROR);
  ASSERT_TRUE(run_until([&] { return !state_.sources.at(Source::cmap).up; }));
  run_rounds(30);
  EXPECT_FALSE(state_.sources.at(Source::cmap).up) << "polls alone must not shorten it";
  fake_corosync::send_quorum_quorum();
  EXPECT_TRUE(run_until([&] { return state_.sources.at(Source::cmap).up; }));
}

class CancelledConnectTest : public HangTest, public ::testing::WithParamInterface<std::string> {};

TEST_P(CancelledConnectTest, ATrackstartThatHangsIsRetriedAndIsNotAnError) {
  fake_corosync::hang(GetParam());
  start(impatient());
  ASSERT_TRUE(run_until([&] { return state_.cancelled_calls[GetParam()] >= 3; }));
  EXPECT_TRUE(state_.connect_errors.empty());
  EXPECT_EQ(state_.disconnected_by, std::nullopt);
  EXPECT_TRUE(timeline_->entries().empty());
  fake_corosync::release(GetParam());
  run_until_settled();
  EXPECT_EQ(state_.connects, 1U);
}

INSTANTIATE_TEST_SUITE_P(Calls, CancelledConnectTest,
                         ::testing::Values("quorum_trackstart", "votequorum_trackstart"),
                         [](const auto& row) { return row.param; });

class ConnectHangTest : public HangTest, public ::testing::WithParamInterface<std::string> {};

TEST_P(ConnectHangTest, IsWaitedForBecauseItCannotBeCancelled) {
  fake_corosync::hang(GetParam());
  start(impatient());
  ASSERT_TRUE(run_until([] { return fake_corosync::wait_until_hanging(GetParam(), 0ms); }));
  EXPECT_EQ(watcher_->waiting()->call, GetParam());
  EXPECT_FALSE(is_up(state_, now()));
  fake_corosync::release(GetParam());
  run_until_settled();
  EXPECT_TRUE(state_.connect_errors.empty());
}

TEST_P(ConnectHangTest, EndsWhenCorosyncIsKilled) {
  fake_corosync::hang(GetParam());
  start(impatient());
  ASSERT_TRUE(run_until([] { return fake_corosync::wait_until_hanging(GetParam(), 0ms); }));
  fake_corosync::kill();
  fake_corosync::release(GetParam());
  fake_corosync::start();
  run_until_settled();
  EXPECT_FALSE(state_.connect_errors.empty());
}

INSTANTIATE_TEST_SUITE_P(Calls, ConnectHangTest,
                         ::testing::Values("quorum_model_initialize", "votequorum_initialize"),
                         [](const auto& row) { return row.param; });

TEST_F(HangTest, AFrozenCorosyncThatIsKilledAndRestartedIsFoundAgain) {
  start(impatient());
  run_until_settled();
  fake_corosync::freeze();
  ASSERT_TRUE(run_until([&] { return watcher_->waiting().has_value(); }));
  fake_corosync::kill();
  fake_corosync::thaw();
  fake_corosync::start();
  ASSERT_TRUE(run_until([&] { return state_.connects >= 2; }));
  run_until_settled();
}

TEST_F(HangTest, AThawedCorosyncKeepsItsConnection) {
  Timing timing = impatient();
  timing.stale_after = 500ms;
  start(timing);
  run_until_settled();
  fake_corosync::freeze();
  ASSERT_TRUE(run_until([&] { return is_silent(state_, now()); }));
  run_rounds(500);
  EXPECT_FALSE(is_up(state_, now()));
  fake_corosync::thaw();
  ASSERT_TRUE(run_until([&] { return is_up(state_, now()); }));
  EXPECT_EQ(state_.connects, 1U);
}

// ---- The end -----------------------------------------------------------------------------------

TEST_F(WatcherTest, StopsCleanly) {
  start();
  run_until_settled();
  EXPECT_TRUE(watcher_->stop(10s));
  EXPECT_EQ(fake_corosync::calls("quorum_trackstop"), 1U);
  EXPECT_EQ(fake_corosync::calls("votequorum_trackstop"), 1U);
  EXPECT_EQ(fake_corosync::open_handles(), 0U);
  watcher_.reset();
}

TEST_F(WatcherTest, StopsWithoutHavingStarted) {
  watcher_.emplace(loop_, quick(), Groups{}, log_, [](const Snapshot& /*snapshot*/) {});
  EXPECT_TRUE(watcher_->stop(10s));
  watcher_.reset();
}

TEST_F(WatcherTest, StopsWhileCorosyncDoesNotRun) {
  fake_corosync::kill();
  start();
  ASSERT_TRUE(run_until([&] { return !state_.connect_errors.empty(); }));
  EXPECT_TRUE(watcher_->stop(10s));
  watcher_.reset();
}

TEST_F(WatcherTest, DoesNothingOnceStopped) {
  start();
  run_until_settled();
  EXPECT_TRUE(watcher_->stop(10s));
  const std::size_t reads = fake_corosync::calls("votequorum_getinfo");
  run_rounds(30);
  EXPECT_EQ(fake_corosync::calls("votequorum_getinfo"), reads);
  watcher_.reset();
}

TEST_F(WatcherTest, DoesNotWaitForACorosyncThatHangs) {
  start();
  run_until_settled();
  fake_corosync::freeze();
  const auto start = std::chrono::steady_clock::now();
  EXPECT_FALSE(watcher_->stop(50ms));
  EXPECT_LT(std::chrono::steady_clock::now() - start, 5s);
  fake_corosync::thaw();
  watcher_.reset();
}

// ---- Log lines ---------------------------------------------------------------------------------

TEST_F(WatcherTest, LogsOneLineForEachChangeAndNothingElse) {
  start();
  run_until_settled();
  EXPECT_EQ(log_lines(), 1U);  // connected
  const std::size_t reads = fake_corosync::calls("votequorum_trackstart");
  ASSERT_TRUE(
      run_until([&] { return fake_corosync::calls("votequorum_trackstart") > reads + 10; }));
  EXPECT_EQ(log_lines(), 1U);

  fake_corosync::form({.nodeid = 1, .seq = 12}, {1}, false);
  ASSERT_TRUE(run_until([&] { return state_.quorum.losses == 1; }));
  EXPECT_EQ(log_lines(), 3U);  // nodes left, quorum lost

  fake_corosync::form({.nodeid = 1, .seq = 16}, {1, 2, 3}, true);
  ASSERT_TRUE(run_until([&] { return state_.quorum.changes == 2; }));
  EXPECT_EQ(log_lines(), 5U);  // nodes joined, quorum regained

  // A reading may notice the end first.
  const auto other_lines = [&] {
    const std::string text = log_file_.text();
    std::size_t readings = 0;
    for (auto at = text.find("reading failed"); at != std::string::npos;
         at = text.find("reading failed", at + 1)) {
      ++readings;
    }
    return log_lines() - readings;
  };
  fake_corosync::kill();
  run_until_disconnected();
  EXPECT_GE(other_lines(), 6U);  // lost
  ASSERT_TRUE(run_until([&] { return !state_.connect_errors.empty(); }));
  EXPECT_EQ(other_lines(), 7U);  // cannot connect, which is another reason
  fake_corosync::start();
  run_until_settled();
  EXPECT_EQ(other_lines(), 8U);  // connected
}

}  // namespace
}  // namespace corosync_exporter::watch
