// SPDX-License-Identifier: Apache-2.0
#include "watch/change_log.h"

#include <unistd.h>

#include <string>
#include <string_view>

#include "model/connect_block.h"

namespace corosync_exporter::watch {

using namespace model;

namespace {

// "2 (node2)", or "2" if the node has no name.
std::string name_of(NodeId id, const std::string& name) {
  return to_string(id) + (name.empty() ? "" : " (" + name + ")");
}

// "2 (node2), 3 (node3)"
std::string names(const std::vector<NodeId>& ids, const ClusterState& state) {
  std::string text;
  for (const NodeId id : ids) {
    const auto node = state.nodes.find(id);
    const bool is_named = node != state.nodes.end() && node->second.name;
    text += (text.empty() ? "" : ", ") + name_of(id, is_named ? *node->second.name : "");
  }
  return text;
}

// The same for nodes that may no longer be in the state.
std::string names_then(const Change& change) {
  std::string text;
  for (std::size_t i = 0; i < change.nodes.size(); ++i) {
    text += (text.empty() ? "" : ", ") + name_of(change.nodes[i], change.names[i]);
  }
  return text;
}

// "0 to 2 (node2), 1 to 2 (node2)"
std::string names(const std::vector<LinkId>& links, const ClusterState& state) {
  std::string text;
  for (const auto& [id, number] : links) {
    text += (text.empty() ? "" : ", ") + std::to_string(number) + " to " + names({id}, state);
  }
  return text;
}

std::size_t member_count(const ClusterState& state) {
  return state.present && state.present->membership ? state.present->membership->members.size() : 0;
}

void log_connected(const Logger& log, const ClusterState& now) {
  if (now.present->has_provider) {
    log.info("connected to corosync",
             {{"quorate", now.present->verdict->quorate}, {"members", member_count(now)}});
  } else {
    log.info("connected to corosync, which has no quorum provider",
             {{"members", member_count(now)}});
  }
}

// Corosync grants access by numeric user id, in files in uidgid.d (corosync.conf(5)). The advice is
// a command, because corosync does not start if such a file has a wrong line. It writes a new
// file, because the package's file is for the package's own user. corosync-cmapctl then admits the
// user at once. corosync-cfgtool -R would too, but makes all nodes reread corosync.conf.
std::string advice_on_access() {
  const std::string uid = std::to_string(geteuid());
  return "to grant it, run as root: (echo uidgid {; echo uid: " + uid +
         "; echo }) >/etc/corosync/uidgid.d/uid-" + uid + " && corosync-cmapctl -s uidgid.uid." +
         uid + " u8 1";
}

void log_connection_failed(const Logger& log, const Failure& failure) {
  if (failure.error == "CS_ERR_ACCESS") {
    log.warn("corosync refuses access",
             {{"call", failure.call}, {"error", failure.error}, {"advice", advice_on_access()}});
  } else if (const std::string_view advice = isolation_in_words(failure); !advice.empty()) {
    log.warn("cannot connect to corosync", {{"call", failure.call},
                                            {"error", failure.error},
                                            {"reason", failure.detail},
                                            {"advice", advice}});
  } else {
    log.warn("cannot connect to corosync",
             {{"call", failure.call}, {"error", failure.error}, {"reason", failure.detail}});
  }
}

void log_mtu(const Logger& log, std::string_view message, const Change& change,
             const ClusterState& now) {
  log.info(message, {{"links", names(change.links, now)},
                     {"from_bytes", change.mtu_bytes->first},
                     {"to_bytes", change.mtu_bytes->second}});
}

void log_client(const Logger& log, const Change& change) {
  const Client& client = change.client;
  if (change.kind == ChangeKind::client_stuck) {
    log.warn(client.is_behind ? "a client falls behind with its messages"
                              : "a client does not read its messages",
             {{"service", client.service}, {"socket", client.socket}});
  } else {
    log.info(client.is_behind ? "a client has caught up, or has gone"
                              : "a client reads its messages again, or has gone",
             {{"service", client.service}, {"socket", client.socket}});
  }
}

void log_departure(const Logger& log, const Change& change, const ClusterState& now) {
  const Signs& signs = *change.signs;
  const std::string_view links = !signs.links_down ? "unknown" : *signs.links_down ? "down" : "up";
  log.info("observed before nodes left", {{"nodes", names(change.nodes, now)},
                                          {"links", links},
                                          {"token_lost", signs.token_lost},
                                          {"consensus_timed_out", signs.consensus_timed_out}});
}

}  // namespace

void log_change(const Logger& log, const Change& change, const ClusterState& now) {
  switch (change.kind) {
    case ChangeKind::connected:
      return log_connected(log, now);
    case ChangeKind::connection_failed:
      return log_connection_failed(log, *change.failure);
    case ChangeKind::disconnected:
      return log.warn("connection to corosync lost",
                      {{"call", change.failure->call}, {"error", change.failure->error}});
    case ChangeKind::fell_silent:
      return log.warn("corosync does not answer: its state counts as unknown",
                      {{"seconds", in_seconds(now.stale_after)}});
    case ChangeKind::answers_again:
      return log.info("corosync answers again");
    case ChangeKind::nodes_left:
      return log.warn("nodes left",
                      {{"nodes", names(change.nodes, now)}, {"members", member_count(now)}});
    case ChangeKind::nodes_joined:
      return log.info("nodes joined",
                      {{"nodes", names(change.nodes, now)}, {"members", member_count(now)}});
    case ChangeKind::nodes_added:
      return log.info("nodes added to the configuration", {{"nodes", names(change.nodes, now)}});
    case ChangeKind::nodes_removed:
      return log.info("nodes removed from the configuration", {{"nodes", names_then(change)}});
    case ChangeKind::quorum_lost:
      return log.warn("quorum lost", {{"members", member_count(now)}});
    case ChangeKind::quorum_regained:
      return log.info("quorum regained",
                      {{"members", member_count(now)},
                       {change.is_at_least ? "lost_at_least_seconds" : "lost_seconds",
                        in_seconds(*change.lasted)}});
    case ChangeKind::source_failed:
      return log.warn("reading failed", {{"source", name_of(*change.source)},
                                         {"call", change.failure->call},
                                         {"error", change.failure->error}});
    case ChangeKind::source_recovered:
      return log.info("reading works again", {{"source", name_of(*change.source)}});
    case ChangeKind::links_down:
      return log.warn("links down", {{"links", names(change.links, now)}});
    case ChangeKind::links_up:
      return log.info("links up", {{"links", names(change.links, now)}});
    case ChangeKind::mtu_fell:
      return log_mtu(log, "MTU of links fell", change, now);
    case ChangeKind::mtu_rose:
      return log_mtu(log, "MTU of links rose", change, now);
    case ChangeKind::device_silent:
      return log.warn("quorum device casts no vote", {{"nodes", names(change.nodes, now)}});
    case ChangeKind::device_votes:
      return log.info("quorum device casts its vote", {{"nodes", names(change.nodes, now)}});
    case ChangeKind::expected_votes:
      return log.info("expected votes changed",
                      {{"from", change.votes->first}, {"to", change.votes->second}});
    case ChangeKind::clock_put_forward:
      return log.info("the system clock was set forward",
                      {{"seconds", in_seconds(*change.lasted)}});
    case ChangeKind::clock_put_back:
      return log.info("the system clock was set back", {{"seconds", in_seconds(*change.lasted)}});
    case ChangeKind::token_lost:
      return log.warn("token lost", {{"times", *change.times}});
    case ChangeKind::consensus_timed_out:
      return log.warn("consensus timed out", {{"times", *change.times}});
    case ChangeKind::departure_observed:
      return log_departure(log, change, now);
    case ChangeKind::scheduling_pause:
      return log.warn("corosync did not run",
                      {{"times", *change.times}, {"seconds", in_seconds(*change.lasted)}});
    case ChangeKind::links_flapped:
      return log.warn("links went down and up again",
                      {{"links", names(change.links, now)}, {"times", *change.times}});
    case ChangeKind::retransmits:
      return log.warn(
          "this node sent messages again; the node that missed them does not count them",
          {{"retransmits", *change.times},
           {"new_messages", *change.sent},
           {"seconds", in_seconds(*change.lasted)}});
    case ChangeKind::slow_sync:
      return log.warn("the sync of the new membership was slow",
                      {{"seconds", in_seconds(*change.lasted)}});
    case ChangeKind::sync_stuck:
      return log.warn("a new ring has formed, but its sync does not end",
                      {{"seconds", in_seconds(*change.lasted)}});
    case ChangeKind::membership_unsettled:
      return log.warn(
          "corosync does not complete a change of the membership, so its quorum is in doubt",
          {{"seconds", in_seconds(*change.lasted)}});
    case ChangeKind::membership_settled:
      return log.info(
          "the membership has settled",
          {{change.is_at_least ? "at_least_seconds" : "seconds", in_seconds(*change.lasted)}});
    case ChangeKind::network_fault:
      return log.warn("corosync suspects a firewall or the network interface");
    case ChangeKind::network_fault_over:
      return log.info("corosync no longer suspects the network");
    case ChangeKind::client_stuck:
    case ChangeKind::client_stuck_over:
      return log_client(log, change);
    case ChangeKind::ring_faulty:
      return log.warn("a redundant ring is faulty", {{"ring", *change.ring}});
    case ChangeKind::ring_recovered:
      return log.info("a redundant ring works again", {{"ring", *change.ring}});
    case ChangeKind::reloaded:
      return log.info("corosync reloaded its configuration");
    case ChangeKind::reload_failed:
      return log.warn("corosync could not apply the new corosync.conf");
    case ChangeKind::exporter_started:
    case ChangeKind::exporter_stopped:
    case ChangeKind::exporter_killed:
    case ChangeKind::host_reset:
    case ChangeKind::entries_dropped:
      return;  // not changes of corosync; the recorder has its own lines
  }
}

}  // namespace corosync_exporter::watch
