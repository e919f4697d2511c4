// SPDX-License-Identifier: Apache-2.0
// corosync.conf as corosync last loaded it, and what votequorum makes of it at its next start.
//
// A reload applies only some options, and at a conflict turns one of them or the device off. A
// start applies all options, and ends corosync at most conflicts. The functions follow
// votequorum_readconfig in exec/votequorum.c, whose rules are the same from 2.4.6 to 3.2.0.
//
// Pure functions on plain values.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/facts.h"

namespace corosync_exporter::model {

// The options of votequorum as they are configured. `Votes` has those that are in force.
struct QuorumOptions {
  std::vector<std::uint32_t> node_votes{};  // one for each entry of the node list
  bool lists_this_node = false;             // if not, votequorum ignores the node list
  std::optional<std::uint32_t> expected_votes{};
  bool expected_votes_tracking = false;
  bool two_node = false;
  std::optional<bool> wait_for_all{};  // if empty, it follows two_node
  bool last_man_standing = false;
  bool auto_tie_breaker = false;
  bool has_invalid_tie_breaker_node = false;
  bool lists_tie_breakers = false;  // by their ids, and not as the lowest or the highest
  // The entries of the node list that auto_tie_breaker would choose from, as positions.
  std::vector<std::size_t> tie_breakers{};
  bool allow_downscale = false;
  bool has_device = false;
  std::optional<std::uint32_t> device_votes{};
  bool operator==(const QuorumOptions&) const = default;
};

struct ListedLink {
  LinkNumber number = 0;
  std::string configured{};  // an address or a host name
  std::string resolved{};    // the address that corosync got for a host name; empty if unknown
  bool operator==(const ListedLink&) const = default;
};
// An entry of the node list, as it is written.
struct ListedNode {
  std::optional<NodeId> id{};
  std::string name{};
  std::vector<ListedLink> links{};
  bool operator==(const ListedNode&) const = default;
};
// What two entries share, although it must be unique. No reload checks that.
struct ListedTwice {
  enum class Kind {
    id,       // no node starts (check_for_duplicate_nodeids in totemconfig.c)
    name,     // that node may start with the id and the addresses of the other entry
    address,  // the same
  };
  Kind kind{};
  std::string value{};
  std::optional<std::pair<NodeId, NodeId>> ids{};  // of both entries, if they differ
  bool operator==(const ListedTwice&) const = default;
};

// Unlike `Settings`, these values are also read if the totem collector is off.
struct RunningConfiguration {
  // These six are empty after corosync has rejected a reload: it removes the keys of deleted
  // lines before it checks the new ones, so cmap then has neither the old file nor the new one.
  std::optional<QuorumOptions> quorum{};
  std::vector<ListedNode> nodes{};
  std::optional<ListedTwice> listed_twice{};  // see node_list.h
  std::optional<std::uint32_t> links{};       // knet's links, or the rings of corosync 2
  std::optional<std::chrono::milliseconds> configured_token{};  // without token_coefficient
  std::optional<Crypto> crypto{};  // also empty unless corosync.conf configures it

  // As in `Settings`.
  std::optional<std::chrono::milliseconds> token_timeout{};
  std::optional<std::chrono::milliseconds> consensus_timeout{};
  std::optional<bool> last_reload_succeeded{};
  bool may_reload_have_failed = false;  // before 3.1, after several that the exporter has not seen
  std::optional<std::uint64_t> fail_recv_const{};            // in force
  std::optional<std::chrono::milliseconds> merge_timeout{};  // the same
  bool operator==(const RunningConfiguration&) const = default;
};

// The sum of the votes in the node list.
[[nodiscard]] std::uint64_t listed_votes(const QuorumOptions& options);

// For QuorumOptions::tie_breakers.
[[nodiscard]] std::vector<std::size_t> tie_breakers_among(const std::vector<ListedNode>& nodes,
                                                          const TieBreaker& breaker);

// Whether wait_for_all, two_node and auto_tie_breaker are in force after a start.
[[nodiscard]] bool waits_for_all(const QuorumOptions& options);
[[nodiscard]] bool starts_with_two_node(const QuorumOptions& options);
[[nodiscard]] bool starts_with_tie_breaker(const QuorumOptions& options);

// Why corosync refuses to start, in the order in which votequorum checks.
enum class Refusal {
  no_expected_votes,
  device_with_two_node,
  tie_breaker_with_last_man_standing,
  device_with_last_man_standing,
  device_with_tie_breaker,
  device_with_allow_downscale,
  expected_votes_without_device_votes,
  weighted_nodes_without_device_votes,
  too_many_device_votes,
};
// Empty if votequorum accepts the options.
[[nodiscard]] std::optional<Refusal> refusal_at_start(const QuorumOptions& options);
// Only the last three of them, for which a reload turns the device off.
[[nodiscard]] std::optional<Refusal> refusal_of_device_votes(const QuorumOptions& options);
// A clause that can follow "because", such as "two_node and a quorum device are both configured".
[[nodiscard]] std::string_view reason_of(Refusal refusal);

// The first configured option that votequorum turns off when it starts, and why.
enum class DisabledOption {
  tie_breaker_for_its_node,   // auto_tie_breaker_node is not valid
  two_node_for_tie_breaker,   // both are configured
  tie_breaker_for_odd_votes,  // without wait_for_all
};
[[nodiscard]] std::optional<DisabledOption> disabled_at_start(const QuorumOptions& options);

// Totem's default: 1.2 times the token timeout, rounded down as in totemconfig.c.
[[nodiscard]] constexpr std::chrono::milliseconds usual_consensus(std::chrono::milliseconds token) {
  constexpr int fifth = 5;
  return token + token / fifth;
}

}  // namespace corosync_exporter::model
