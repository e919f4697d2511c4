// SPDX-License-Identifier: Apache-2.0
// A state, evaluated at a given time: the values that are valid then, and values that follow from
// them. Metrics, page and JSON all use this class, so they agree with each other.
//
// Pure. A view refers to its state, which must outlive it. An unknown value is empty or null.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>

#include "model/cluster_state.h"

namespace corosync_exporter::model {

class View {
 public:
  View(const ClusterState& state, SteadyTime now) : View{state, known_at(state, now)} {}
  // `known` may come from an earlier time if it is still the same.
  View(const ClusterState& state, Known known)
      : state_{state}, known_{known}, listed_{listed_count(state.nodes.map())} {}

  [[nodiscard]] const ClusterState& state() const { return state_; }

  // ---- Values from callbacks ----
  [[nodiscard]] bool is_up() const { return known_.present; }
  [[nodiscard]] bool has_provider() const { return is_up() && state_.present->has_provider; }
  // Also empty without a quorum provider.
  [[nodiscard]] std::optional<bool> quorate() const;
  [[nodiscard]] std::optional<bool> syncing() const;
  [[nodiscard]] const Membership* membership() const;
  // Whether the node is a member of the current ring.
  [[nodiscard]] std::optional<bool> member(NodeId id) const;

  // It should be a member and is not. Without a node list, each node should that ever was one.
  [[nodiscard]] bool is_missing(NodeId id) const {
    return member(id) == false && (listed_ == 0 || state_.nodes.at(id).configured);
  }
  // Whether it is a member that the node list lacks. Unknown for a member without a name, which has
  // joined since the node list was read.
  [[nodiscard]] std::optional<bool> unlisted(NodeId id) const {
    if (member(id) != true || listed_ == 0) {
      return false;
    }
    const Node& node = state_.nodes.at(id);
    return node.name ? std::optional{!node.configured} : std::nullopt;
  }
  [[nodiscard]] std::size_t listed() const { return listed_; }

  // ---- Whether these still hold (settlement.h) ----
  // Both are false while that is unknown.
  [[nodiscard]] bool is_settled() const { return known_.settled; }
  [[nodiscard]] bool is_unsettled() const {
    return is_up() && state_.present->settlement.unsettled_since();
  }
  // Empty unless it is unsettled.
  [[nodiscard]] std::optional<Duration> unsettled_for(SteadyTime now) const;
  // Whether that is longer than an ordinary change can take.
  [[nodiscard]] bool is_overdue(SteadyTime now) const;

  // ---- Values from readings ----
  [[nodiscard]] std::optional<NodeId> local_node() const { return state_.local_node; }
  // There are enough votes for quorum, but wait_for_all withholds it.
  [[nodiscard]] std::optional<bool> waiting_for_all() const;
  [[nodiscard]] std::optional<QuorumRules> quorum_rules() const;
  // Also null if none is configured.
  [[nodiscard]] const DeviceConfiguration* configured_device() const;
  [[nodiscard]] const RunningConfiguration* running_configuration() const;
  [[nodiscard]] const NextStart* next_start() const;
  // Why votequorum will refuse the file, or else what was loaded. Also empty if it won't.
  [[nodiscard]] std::optional<Refusal> refusal_at_start() const;
  // Whether the node last announced a lower config_version than a member. Corosync then exits when
  // it joins, unless it has none (exec/cmap.c). Returns the highest one.
  [[nodiscard]] std::optional<std::uint64_t> newer_version_than(NodeId id) const;
  [[nodiscard]] const Votes* votes() const;
  // Whether they were read before the last change of quorum or membership.
  [[nodiscard]] bool are_votes_outdated() const;
  // The votes that the quorum device casts on this node; they are part of the present votes.
  [[nodiscard]] std::optional<std::uint32_t> device_cast() const;
  // According to votequorum, or else to the node list, if corosync has not seen the node since its
  // start.
  [[nodiscard]] std::optional<std::uint32_t> votes_of(NodeId id) const;
  [[nodiscard]] const Qdevice* qdevice_of(NodeId id) const;
  // The text that the quorum device publishes on a member; empty if there is none.
  [[nodiscard]] std::string device_info_of(NodeId id) const;
  // For each node except this one.
  [[nodiscard]] const std::map<NodeId, Reachability>& reachability() const;
  // Whether any link to the node is up. Always empty for this node.
  [[nodiscard]] std::optional<bool> reachable(NodeId id) const;
  // The connected link to a node, if all its other links are down. Empty if it has only one link.
  [[nodiscard]] std::optional<LinkNumber> last_link_to(NodeId id) const;
  [[nodiscard]] const std::map<LinkId, LinkStatistics>& link_statistics() const;
  // Also empty while the link is not connected.
  [[nodiscard]] std::optional<std::chrono::microseconds> latency_of(LinkId id) const;
  // Only corosync 2 has them.
  [[nodiscard]] const RedundantRings& redundant_rings() const;
  [[nodiscard]] const Totem* totem() const;
  // In force. Only the collector `totem` shows what corosync does by default.
  [[nodiscard]] std::optional<Crypto> crypto() const;
  [[nodiscard]] bool has_many_retransmits() const;
  [[nodiscard]] const Clients* clients() const;

 private:
  const ClusterState& state_;
  const Known known_;
  const std::size_t listed_;
};

// Present minus required votes: the number of votes to spare.
[[nodiscard]] std::int64_t margin_of(const Votes& votes);

}  // namespace corosync_exporter::model
