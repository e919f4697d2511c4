// SPDX-License-Identifier: Apache-2.0
// Everything that the exporter can observe: one struct for each kind of event, and `Event`, which
// holds any of them. Plain values.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "base/time.h"
#include "model/facts.h"
#include "model/next_start.h"
#include "model/running_configuration.h"
#include "model/shared.h"

namespace corosync_exporter::model {

// The connection
struct Connected {
  // Whether quorum_model_initialize returned QUORUM_SET as quorum_type, and not QUORUM_FREE.
  bool has_provider = false;
};
struct ConnectFailed {
  Failure failure{};
};
struct Disconnected {
  Failure failure{};
};

// The callbacks. quorum_model_initialize(3) and votequorum_trackstart(3) say when each one comes.
struct NodeListNotified {  // quorum_v1_nodelist_notification_fn_t
  RingId ring{};
  std::vector<NodeId> members{};
  // Both are empty in the first list of a connection. A node that came back before its absence was
  // noticed is in both.
  std::vector<NodeId> joined{};
  std::vector<NodeId> left{};
};
struct QuorumNotified {  // quorum_v1_quorum_notification_fn_t
  bool quorate = false;
  RingId ring{};
};
struct VotequorumNodeListNotified {};  // votequorum_nodelist_notification_fn_t
struct VotequorumQuorumNotified {      // votequorum_quorum_notification_fn_t
  std::vector<NodeId> voters{};        // all nodes seen since corosync started, including dead ones
};
struct ExpectedVotesNotified {};  // votequorum_expectedvotes_notification_fn_t
struct DeviceInfoNotified {       // votequorum_qdevice_extra_info_fn_t
  NodeId node{};
  std::string info{};  // empty if the quorum device on that node has withdrawn it
};

// The collector's readings. Each source reports its parts one by one, and then SourceRead,
// ReadingFailed or ReadingInterrupted.
struct VotesRead {
  Votes votes{};
};
struct NewestRingRead {  // votequorum knows a ring from the beginning of its sync
  RingId ring{};
};
struct ConfigurationRead {  // cmap's icmap
  ClusterInfo info{};
  // runtime.votequorum.wait_for_all_status. With wait_for_all, corosync sets it whenever this node
  // is not quorate, even if there are too few votes (are_we_quorate in votequorum.c).
  bool wait_for_all_status = false;
  QuorumRules rules{};
  std::optional<DeviceConfiguration> device{};  // empty if none is configured
  // All configured nodes, and the other nodes that the request named.
  std::map<NodeId, NodeConfiguration> nodes{};
  Shared<RunningConfiguration> running{};
  RedundantRings redundant_rings{};
};
struct NextStartRead {  // a part of the source cmap
  Shared<NextStart> next{};
};
struct LocalNodeRead {  // corosync_cfg_local_get
  NodeId id{};
};
struct ReachabilityRead {                  // corosync_cfg_node_status_get
  std::map<NodeId, Reachability> nodes{};  // without this node
};
struct LinkStatisticsRead {
  // If there are many links, the values of some are from an earlier reading.
  std::map<LinkId, LinkStatistics> links{};
};
struct TotemRead {
  Totem totem{};
};
struct RingActivityRead {  // also if the totem collector is off
  RingActivity activity{};
};

// A whole reading of Source::kernel. Unlike the others, it is no sign that corosync lives.
struct ClientsSeen {
  Clients clients{};
};
// The source was read completely. On a new connection and after a failure, its values count only
// after this event.
struct SourceRead {
  Source source{};
};
// The source could not be read completely. The values that it has already reported do not count
// either.
struct ReadingFailed {
  Source source{};
  Failure failure{};
};
// Corosync was too busy to answer, so the exporter did not wait for the rest. This is not a
// failure: earlier values stay valid until they are too old.
struct ReadingInterrupted {
  Source source{};
};

// A call was cancelled because corosync did not answer it in time.
struct CallCancelled {
  std::string call{};
  bool connects = false;  // the call belongs to an attempt to connect
};
// Corosync answered a call, so it is alive, even if the reading failed.
struct Answered {
  SteadyTime at{};
};

using Event = std::variant<Connected, ConnectFailed, Disconnected, NodeListNotified, QuorumNotified,
                           VotequorumNodeListNotified, VotequorumQuorumNotified,
                           ExpectedVotesNotified, DeviceInfoNotified, VotesRead, ConfigurationRead,
                           NextStartRead, LocalNodeRead, ReachabilityRead, LinkStatisticsRead,
                           TotemRead, NewestRingRead, RingActivityRead, ClientsSeen, SourceRead,
                           ReadingFailed, ReadingInterrupted, CallCancelled, Answered>;

}  // namespace corosync_exporter::model
