// SPDX-License-Identifier: Apache-2.0
// Compares the predictions with a second implementation of qnetd's algorithms, for every small
// cluster with a quorum device, and for everything about it that the exporter cannot see.
#include <gtest/gtest.h>

#include <algorithm>
#include <bit>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/foretell.h"

namespace corosync_exporter::model {
namespace {

using NodeSet = unsigned;  // bit 0 is node 1
using Algorithm = DeviceRules::Algorithm;

std::uint32_t size_of(NodeSet nodes) { return static_cast<std::uint32_t>(std::popcount(nodes)); }

// Without the empty one.
std::vector<NodeSet> subsets_of(NodeSet nodes) {
  std::vector<NodeSet> subsets;
  for (NodeSet subset = nodes; subset != 0; subset = (subset - 1) & nodes) {
    subsets.push_back(subset);
  }
  return subsets;
}

std::vector<NodeId> ids_in(NodeSet nodes) {
  std::vector<NodeId> ids;
  for (std::uint32_t id = 1; nodes != 0; ++id, nodes >>= 1U) {
    if ((nodes & 1U) != 0) {
      ids.push_back(NodeId{id});
    }
  }
  return ids;
}

// What the exporter sees. Each node has one vote.
struct DeviceCluster {
  Algorithm algorithm{};
  bool wait_for_all = false;
  std::uint32_t nodes = 0;
  std::uint32_t device_votes = 0;
  std::uint32_t required = 0;
  NodeSet members = 0;
  NodeSet voting = 0;
  NodeSet qnetd_host = 0;

  [[nodiscard]] NodeSet absent() const { return ((1U << nodes) - 1) & ~members; }
};

// What it does not see.
struct Unseen {
  bool qnetd_runs = true;
  NodeSet rival = 0;       // absent nodes that form a partition, and reach qnetd
  int own_heuristics = 0;  // of each node: 1 pass, -1 fail, 0 none
  int rival_heuristics = 0;
  bool wins_ties = false;  // by the tie breaker, or as the active partition
};

struct Side {
  std::uint32_t members = 0;
  int clients = 0;
  int score = 0;
  bool wins_ties = false;
};

bool has_better_score(const Side& one, const Side& other) {
  if (one.score != other.score) {
    return one.score > other.score;
  }
  return one.clients != other.clients ? one.clients > other.clients : one.wins_ties;
}

// qnetd_algo_ffsplit_partition_cmp
bool ffsplit_prefers(const Side& one, const Side& best, std::uint32_t nodes) {
  if (nodes % 2 != 0 || one.members != nodes / 2) {
    return one.members > nodes / 2;
  }
  return has_better_score(one, best);
}

bool qnetd_votes_for(NodeSet rest, const DeviceCluster& cluster, const Unseen& unseen) {
  const auto side = [](NodeSet members, NodeSet connected, int heuristics, bool wins_ties) {
    const auto clients = static_cast<int>(size_of(connected));
    return Side{size_of(members), clients, clients + clients * heuristics, wins_ties};
  };
  const Side own = side(rest, rest & cluster.voting, unseen.own_heuristics, unseen.wins_ties);
  const Side rival = side(unseen.rival, unseen.rival, unseen.rival_heuristics, !unseen.wins_ties);
  if (cluster.algorithm == Algorithm::lms) {  // do_lms_algorithm
    return unseen.rival == 0 || has_better_score(own, rival);
  }
  // qnetd_algo_ffsplit_select_partition, with the rival as the first client.
  const bool rival_leads = unseen.rival != 0 && ffsplit_prefers(rival, Side{}, cluster.nodes);
  return ffsplit_prefers(own, rival_leads ? rival : Side{}, cluster.nodes);
}

std::vector<Unseen> all_unseen(const DeviceCluster& cluster) {
  std::vector<NodeSet> rivals = subsets_of(cluster.absent());
  rivals.push_back(0);
  std::vector<Unseen> all;
  if (cluster.algorithm == Algorithm::lms && cluster.wait_for_all) {
    all.push_back({.qnetd_runs = false});
  }
  for (const NodeSet rival : rivals) {
    for (const int own : {-1, 0, 1}) {
      for (const int other : {-1, 0, 1}) {
        all.push_back({true, rival, own, other, false});
        all.push_back({true, rival, own, other, true});
      }
    }
  }
  return all;
}

// Whether a remaining node is quorate: one result for each of them, in each case.
std::set<bool> results_without(NodeSet leaving, const DeviceCluster& cluster) {
  const NodeSet rest = cluster.members & ~leaving;
  std::set<bool> results;
  for (const Unseen& unseen : all_unseen(cluster)) {
    const bool has_vote = unseen.qnetd_runs && (cluster.qnetd_host & leaving) == 0 &&
                          qnetd_votes_for(rest, cluster, unseen);
    if ((rest & cluster.voting) != 0) {
      results.insert(size_of(rest) + (has_vote ? cluster.device_votes : 0) >= cluster.required);
    }
    if ((rest & ~cluster.voting) != 0) {
      results.insert(size_of(rest) >= cluster.required);
    }
  }
  return results;
}

Partition seen_of(const DeviceCluster& cluster) {
  Partition partition{.expected = cluster.nodes + cluster.device_votes,
                      .required = cluster.required};
  for (const NodeId id : ids_in(cluster.members)) {
    partition.members[id] = 1;
  }
  DeviceRules rules{
      .algorithm = cluster.algorithm,
      .configured_nodes = cluster.nodes,
      .absent_nodes = size_of(cluster.absent()),
      .is_vote_unproven = cluster.algorithm == Algorithm::lms && cluster.wait_for_all};
  if (cluster.qnetd_host != 0) {
    rules.qnetd_node = ids_in(cluster.qnetd_host).front();
  }
  partition.device = {.votes = cluster.device_votes,
                      .cast = cluster.device_votes,
                      .voting_on = ids_in(cluster.voting),
                      .rules = rules};
  return partition;
}

std::string describe_stop(const DeviceCluster& cluster, NodeSet leaving) {
  using std::to_string;
  return to_string(cluster.nodes) + " nodes, device " + to_string(cluster.device_votes) +
         ", required " + to_string(cluster.required) + "; as bits: members " +
         to_string(cluster.members) + ", voting " + to_string(cluster.voting) + ", qnetd " +
         to_string(cluster.qnetd_host) + ", leaving " + to_string(leaving);
}

using Causes = std::map<Cause, int>;

void ask_about_each_stop(const DeviceCluster& cluster, Causes& causes) {
  const Partition partition = seen_of(cluster);
  for (const NodeSet leaving : subsets_of(cluster.members)) {
    const Foretold foretold = foretell(partition, ids_in(leaving), Stop::clean);
    const std::set<bool> results = results_without(leaving, cluster);
    ++causes[foretold.cause];
    const bool is_yes = foretold.outlook == Outlook::quorate;
    ASSERT_TRUE(!is_yes || results == std::set{true}) << describe_stop(cluster, leaving);
    ASSERT_TRUE(foretold.outlook != Outlook::lost || !results.contains(true))
        << describe_stop(cluster, leaving);
    ASSERT_TRUE(is_yes || foretold.cause != Cause::device) << describe_stop(cluster, leaving);
    // With lms, the exporter does not compare the sizes of the partitions.
    const bool may_have_rival = cluster.algorithm == Algorithm::lms && cluster.absent() != 0;
    ASSERT_TRUE(is_yes || may_have_rival || results != std::set{true})
        << "no yes, although it is certain: " << describe_stop(cluster, leaving);
  }
}

void ask_about_each_membership(DeviceCluster cluster, Causes& causes) {
  for (const NodeSet members : subsets_of((1U << cluster.nodes) - 1)) {
    for (const NodeSet voting : subsets_of(members)) {
      for (const NodeSet qnetd_host : {0U, 1U}) {
        cluster.members = members;
        cluster.voting = voting;
        cluster.qnetd_host = qnetd_host;
        if (size_of(members) + cluster.device_votes >= cluster.required &&
            !::testing::Test::HasFatalFailure()) {
          ask_about_each_stop(cluster, causes);
        }
      }
    }
  }
}

// Two to five nodes, also with expected votes that were lowered by hand.
Causes ask_about_all_devices(Algorithm algorithm, bool wait_for_all) {
  Causes causes;
  for (std::uint32_t nodes = 2; nodes <= 5; ++nodes) {
    const std::uint32_t most_votes = algorithm == Algorithm::ffsplit ? 1 : nodes - 1;
    for (const std::uint32_t votes : std::set{1U, most_votes}) {
      for (const std::uint32_t required : std::set{2U, (nodes + votes) / 2 + 1}) {
        ask_about_each_membership({algorithm, wait_for_all, nodes, votes, required}, causes);
      }
    }
  }
  return causes;
}

TEST(EveryDeviceTest, Ffsplit) {
  Causes causes = ask_about_all_devices(Algorithm::ffsplit, false);
  EXPECT_GT(causes[Cause::device], 100);
  EXPECT_GT(causes[Cause::qnetd_stops], 100);
  EXPECT_GT(causes[Cause::vote_missing], 100);
}

TEST(EveryDeviceTest, Lms) {
  Causes causes = ask_about_all_devices(Algorithm::lms, false);
  EXPECT_GT(causes[Cause::device], 100);
  EXPECT_GT(causes[Cause::vote_contested], 100);
}

TEST(EveryDeviceTest, LmsWithWaitForAll) {
  Causes causes = ask_about_all_devices(Algorithm::lms, true);
  EXPECT_EQ(causes[Cause::device], 0);
  EXPECT_GT(causes[Cause::vote_unproven], 100);
}

}  // namespace
}  // namespace corosync_exporter::model
