// SPDX-License-Identifier: Apache-2.0
#include "watch/votequorum_reader.h"

namespace corosync_exporter::watch {

using namespace model;

namespace {

constexpr NodeId own_node{0};  // votequorum_getinfo(3): 0 asks about the node itself
// Two, and from 3.2 on one for the quorum device of each node (PROCESSOR_COUNT_MAX).
constexpr int most_callbacks = 400;

NodeVotes node_votes(const votequorum_info& info) {
  const auto has = [&](unsigned int flag) { return (info.flags & flag) != 0; };
  NodeVotes node{.votes = info.node_votes};
  if (info.node_state == VOTEQUORUM_NODESTATE_MEMBER) {
    node.expected = info.node_expected_votes;
    node.qdevice = Qdevice{.registered = has(VOTEQUORUM_INFO_QDEVICE_REGISTERED),
                           .alive = has(VOTEQUORUM_INFO_QDEVICE_ALIVE),
                           .casting_vote = has(VOTEQUORUM_INFO_QDEVICE_CAST_VOTE),
                           .master_wins = has(VOTEQUORUM_INFO_QDEVICE_MASTER_WINS)};
  }
  return node;
}

// The values of the whole cluster. Only the info about this node has them right, because
// votequorum.c counts the quorum device's votes for the node that casts them.
Votes cluster_votes(const votequorum_info& own) {
  const auto has = [&](unsigned int flag) { return (own.flags & flag) != 0; };
  Votes votes{.expected = own.node_expected_votes,
              .highest_expected = own.highest_expected,
              .present = own.total_votes,
              .required = own.quorum,
              .two_node = has(VOTEQUORUM_INFO_TWONODE),
              .wait_for_all = has(VOTEQUORUM_INFO_WAIT_FOR_ALL),
              .last_man_standing = has(VOTEQUORUM_INFO_LAST_MAN_STANDING),
              .auto_tie_breaker = has(VOTEQUORUM_INFO_AUTO_TIE_BREAKER),
              .allow_downscale = has(VOTEQUORUM_INFO_ALLOW_DOWNSCALE)};
  // Not VOTEQUORUM_INFO_QDEVICE_REGISTERED: a device counts as soon as it is in corosync.conf. And
  // it stays registered if its process dies, even after it was removed from corosync.conf.
  if (own.qdevice_votes != 0) {
    votes.qdevice = own.qdevice_votes;
  }
  return votes;
}

// `context`: the address of an optional<RingId>.
void take_ring(votequorum_handle_t /*handle*/, std::uint64_t context, votequorum_ring_id_t ring,
               std::uint32_t /*count*/, std::uint32_t* /*nodes*/) noexcept {
  *reinterpret_cast<std::optional<RingId>*>(context) =  // NOLINT(performance-no-int-to-ptr)
      RingId{.leader = NodeId{ring.nodeid}, .sequence = ring.seq};
}

}  // namespace

VotequorumReader::VotequorumReader(Calls& calls)
    : calls_{calls},
      connection_{connect<votequorum_finalize>(
          calls, "votequorum_initialize",
          [](auto* handle) {
            votequorum_callbacks_t callbacks{};
            callbacks.votequorum_nodelist_notify_fn = take_ring;
            return votequorum_initialize(handle, &callbacks);
          },
          "votequorum_fd_get", votequorum_fd_get)} {}

VotesRead VotequorumReader::votes(const std::vector<NodeId>& voters) {
  const auto own = info(own_node);
  if (!own) {
    throw CorosyncError{"votequorum_getinfo", CS_ERR_NOT_EXIST};
  }
  VotesRead reading{.votes = cluster_votes(*own)};
  for (const NodeId id : voters) {
    if (const auto found = id == NodeId{own->node_id} ? own : info(id)) {
      reading.votes.nodes[id] = node_votes(*found);
    }
  }
  return reading;
}

// CS_TRACK_CURRENT subscribes to nothing. Corosync queues the callbacks before it answers, with the
// ring of votequorum_sync_init (votequorum.c).
RingId VotequorumReader::newest_ring() {
  ring_.reset();
  calls_.make("votequorum_trackstart", descriptor(), [&] {
    return votequorum_trackstart(connection_.handle(), reinterpret_cast<std::uintptr_t>(&ring_),
                                 CS_TRACK_CURRENT);
  });
  // A newer corosync may add callbacks that the library does not know, which ends a dispatch.
  cs_error_t code = CS_OK;
  for (int i = 0; i < most_callbacks && code != CS_ERR_TRY_AGAIN; ++i) {
    code = votequorum_dispatch(connection_.handle(), CS_DISPATCH_ONE_NONBLOCKING);
  }
  if (!ring_) {
    throw CorosyncError{"votequorum_dispatch", CS_ERR_LIBRARY};
  }
  return *ring_;
}

std::optional<votequorum_info> VotequorumReader::info(NodeId id) {
  votequorum_info info{};
  const cs_error_t code = calls_.attempt("votequorum_getinfo", descriptor(), [&] {
    return votequorum_getinfo(connection_.handle(), static_cast<std::uint32_t>(id), &info);
  });
  if (code == CS_ERR_NOT_EXIST) {
    return std::nullopt;  // and `info` holds garbage
  }
  check(code, "votequorum_getinfo");
  return info;
}

}  // namespace corosync_exporter::watch
