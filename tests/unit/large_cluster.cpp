// SPDX-License-Identifier: Apache-2.0
#include "large_cluster.h"

#include <cstring>
#include <string>

#include "watch/totem_statistics.h"

namespace corosync_exporter {
namespace {

void add_link(fake_corosync::Cluster& cluster, std::uint32_t node, std::uint32_t link) {
  std::uint64_t value = 1'000'000 + node * 1'000 + link * 100;
  const std::string prefix =
      "stats.knet.node" + std::to_string(node) + ".link" + std::to_string(link) + ".";
  for (const char* name :
       {"down_count", "up_count", "latency_samples", "latency_ave", "latency_max"}) {
    cluster.statistics[prefix + name] = static_cast<std::uint32_t>(++value);
  }
  cluster.statistics[prefix + "connected"] = std::uint8_t{1};
  for (const char* kind : {"data", "ping", "pong", "pmtu"}) {
    for (const char* what : {"rx_%_bytes", "rx_%_packets", "tx_%_bytes", "tx_%_packets",
                             "tx_%_errors", "tx_%_retries"}) {
      std::string name = what;
      cluster.statistics[prefix + name.replace(name.find('%'), 1, kind)] = ++value;
    }
  }
}

void add_totem(fake_corosync::Cluster& cluster) {
  for (const watch::TotemStatistic& row : watch::totem_statistics) {
    if (row.group == watch::TotemStatistic::Group::srp) {
      cluster.statistics["stats.srp." + std::string{row.key}] = std::uint64_t{12'345};
    }
  }
  cluster.statistics["stats.ipcs.global.active"] = std::uint64_t{6};
  cluster.statistics["stats.ipcs.global.closed"] = std::uint64_t{7};
  cluster.cmap["runtime.config.totem.token"] = std::uint32_t{3'000};
  cluster.cmap["runtime.config.totem.consensus"] = std::uint32_t{3'600};
}

void add_node(fake_corosync::Cluster& cluster, std::uint32_t node, std::uint32_t nodes,
              std::uint32_t links) {
  cluster.members.push_back(node);
  cluster.voters.push_back({.nodeid = node, .state = VOTEQUORUM_NODESTATE_MEMBER});
  cluster.infos[node] = {.node_id = node,
                         .node_state = VOTEQUORUM_NODESTATE_MEMBER,
                         .node_votes = 1,
                         .node_expected_votes = nodes,
                         .highest_expected = nodes,
                         .total_votes = nodes,
                         .quorum = nodes / 2 + 1,
                         .flags = VOTEQUORUM_INFO_QUORATE,
                         .qdevice_votes = 0,
                         .qdevice_name = {}};
  const std::string prefix = "nodelist.node." + std::to_string(node - 1) + ".";
  cluster.cmap[prefix + "nodeid"] = node;
  cluster.cmap[prefix + "name"] = "node" + std::to_string(node);
  corosync_cfg_node_status_v1 status{};
  status.version = CFG_NODE_STATUS_V1;
  status.nodeid = node;
  status.reachable = 1;
  for (std::uint32_t link = 0; link < links; ++link) {
    cluster.cmap[prefix + "ring" + std::to_string(link) + "_addr"] =
        "10." + std::to_string(link) + ".0." + std::to_string(node);
    status.link_status[link].enabled = 1;
    status.link_status[link].connected = 1;
    status.link_status[link].mtu = 1'397;
    std::strcpy(status.link_status[link].dst_ipaddr, "10.0.0.2");
    if (node != cluster.local_node) {
      add_link(cluster, node, link);
    }
  }
  if (node != cluster.local_node) {
    cluster.statuses[node] = status;
  }
}

}  // namespace

fake_corosync::Cluster cluster_of(std::uint32_t nodes, std::uint32_t links) {
  fake_corosync::Cluster cluster{.local_node = 1,
                                 .ring = {.nodeid = 1, .seq = 4},
                                 .quorate = true,
                                 .expected_votes = nodes,
                                 .cmap = {{"totem.cluster_name", "benchmark"},
                                          {"totem.transport", "knet"},
                                          {"quorum.provider", "corosync_votequorum"},
                                          {"nodelist.local_node_pos", std::uint32_t{0}}}};
  for (std::uint32_t node = 1; node <= nodes; ++node) {
    add_node(cluster, node, nodes, links);
  }
  add_totem(cluster);
  return cluster;
}

}  // namespace corosync_exporter
