// SPDX-License-Identifier: Apache-2.0
#include "config/configuration_checksum.h"

#include <algorithm>
#include <array>
#include <utility>

#include "config/cmap_keys.h"
#include "config/defaults.h"
#include "config/known_keys.h"

namespace corosync_exporter::config {
namespace {

constexpr std::string_view runtime_prefix = "runtime.config.totem.";

constexpr std::array<std::string_view, 6> not_compared{
    "totem.nodeid", "totem.keyfile",
    "totem.key",                // secret: the checksum would help to guess it
    "totem.token_coefficient",  // already part of the token timeout in force
    // Corosync 3.1.1 does not have these yet, so nodes differ in them while a cluster is upgraded.
    "runtime.config.totem.cancel_token_hold_on_retransmit", "runtime.config.totem.knet_mtu"};

using Values = Keys;

Values values_to_compare(const Keys& keys, Dialect dialect) {
  Values values;
  for (const auto& [key, value] : keys) {
    if (is_compared(key) && value != default_of(keys, key, dialect) &&
        !is_unused(keys, key, dialect)) {
      values[key] = value;
    }
  }
  if (dialect == Dialect::v2) {
    values.try_emplace("totem.transport", "udp");
  }
  return values;
}

std::string_view transport_of(const Values& values) {
  const auto transport = values.find("totem.transport");
  return transport == values.end() ? "knet" : std::string_view{transport->second};
}

// With udp and udpu, corosync may have made the node ids itself.
bool may_have_made_ids(const Values& values) { return transport_of(values).starts_with("udp"); }

// Replaces a node's position by its id, because the order of the nodes in corosync.conf makes no
// difference. An id that corosync may have made is replaced by the address.
std::string name_of(const std::string& key, const Values& values) {
  const auto node = parse_nodelist_key(key);
  if (!node) {
    return key;
  }
  const std::string position = "nodelist.node." + std::to_string(node->position) + ".";
  const auto id = values.find(position + (may_have_made_ids(values) ? "ring0_addr" : "nodeid"));
  return id != values.end() ? "node " + id->second + " " + std::string{node->field} : key;
}

// Corosync sets these itself: multicast with udp, and the node ids from version 3.1.5 on.
bool is_made_by_corosync(std::string_view key, const Values& values) {
  const bool is_multicast = key.ends_with(".mcastaddr") || key.ends_with(".mcastport");
  return (is_multicast && transport_of(values) == "udp") ||
         (key.ends_with(".nodeid") && may_have_made_ids(values));
}

// Whether the value in force is known too. That one is compared instead of the configured one.
bool is_superseded(std::string_view key, const Values& values) {
  constexpr std::string_view configured = "totem.";
  return key.starts_with(configured) &&
         values.contains(std::string{runtime_prefix} + std::string{key.substr(configured.size())});
}

}  // namespace

bool is_compared(std::string_view key) {
  if (const auto node = parse_nodelist_key(key)) {
    return std::ranges::contains(compared_node_fields, node->field);
  }
  return std::ranges::contains(compared_quorum_keys, key) ||
         (is_known_in_totem(key) && !std::ranges::contains(not_compared, key) &&
          !key.ends_with(".bindnetaddr"));
}

std::uint64_t checksum_of(const Keys& keys, Dialect dialect) {
  const Values values = values_to_compare(keys, dialect);
  Values compared;
  for (const auto& [key, value] : values) {
    if (!is_superseded(key, values) && !is_made_by_corosync(key, values)) {
      compared[name_of(key, values)] = value;
    }
  }
  std::string text;
  for (const auto& [name, value] : compared) {
    text.append(name).append("=").append(value).append("\n");
  }
  // FNV-1a, folded.
  constexpr std::uint64_t begin = 0xcbf29ce484222325;
  constexpr std::uint64_t prime = 0x100000001b3;
  constexpr int bits = 48;
  std::uint64_t sum = begin;
  for (const char character : text) {
    sum = (sum ^ static_cast<unsigned char>(character)) * prime;
  }
  return (sum ^ (sum >> bits)) & ((std::uint64_t{1} << bits) - 1);
}

std::optional<std::uint64_t> agreed_checksum(const InForce& state, const InForce& unremembered) {
  const std::uint64_t checksum = checksum_of(state.keys, state.dialect);
  const bool agrees =
      !unremembered.unknown.empty() || checksum_of(unremembered.keys, state.dialect) == checksum;
  return state.unknown.empty() && agrees ? std::optional{checksum} : std::nullopt;
}

}  // namespace corosync_exporter::config
