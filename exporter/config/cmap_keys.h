// SPDX-License-Identifier: Apache-2.0
// Parses names of cmap keys, and some of cmap's texts (cmap_keys(7)). Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/facts.h"

namespace corosync_exporter::config {

// "nodelist.node.2.ring0_addr" -> {2, "ring0_addr"}. The position does not identify a node: it
// shifts when the nodelist changes.
struct NodelistKey {
  std::uint32_t position = 0;
  std::string_view field;
  bool operator==(const NodelistKey&) const = default;
};
[[nodiscard]] std::optional<NodelistKey> parse_nodelist_key(std::string_view key);

// The node in a key that ends with ".ID.join_count".
[[nodiscard]] std::optional<model::NodeId> parse_join_count_key(std::string_view key);

// The address of link 0 in runtime.members.ID.ip: "r(0) ip(10.0.0.1) r(1) ip(10.1.0.1) " ->
// "10.0.0.1".
[[nodiscard]] std::optional<std::string_view> first_address(std::string_view member_ip);
// All of its addresses, in the order of their links.
[[nodiscard]] std::vector<std::string> all_addresses(std::string_view member_ip);

// Whether a ringN_addr is a name that corosync must resolve.
[[nodiscard]] bool is_host_name(std::string_view text);

// quorum.auto_tie_breaker_node (votequorum(5)): "lowest", "highest", or node ids, separated by
// spaces. The list ends at the first word that is not an id. If there is no id, corosync has no tie
// breaker.
[[nodiscard]] model::TieBreaker parse_tie_breaker(std::string_view text);

}  // namespace corosync_exporter::config
