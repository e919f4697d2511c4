// SPDX-License-Identifier: Apache-2.0
#include "config/key_values.h"

#include <iterator>
#include <string>
#include <utility>

#include "config/cmap_keys.h"
#include "config/defaults.h"
#include "config/node_ids.h"

namespace corosync_exporter::config {

using namespace model;

namespace {

std::optional<std::uint32_t> votes_in(const Keys& keys, std::string_view key) {
  const auto number = number_in(keys, key);
  return number ? std::optional{static_cast<std::uint32_t>(*number)} : std::nullopt;
}

// Corosync 3 writes the ids that it makes into cmap itself.
std::optional<NodeId> id_of(const Keys& node, const Keys& keys, Dialect dialect) {
  if (const auto number = number_in(node, "nodeid")) {
    return NodeId{static_cast<std::uint32_t>(*number)};
  }
  return dialect == Dialect::v2 ? made_id(node, keys, dialect) : std::nullopt;
}

}  // namespace

std::vector<ListedNode> listed_nodes(const Keys& keys, Dialect dialect) {
  std::vector<ListedNode> nodes;
  for (const auto& [position, fields] : nodes_in(keys)) {
    ListedNode node{.id = id_of(fields, keys, dialect),
                    .name = text_in(fields, "name").value_or("")};
    for (LinkNumber link = 0; link < most_links; ++link) {
      if (auto address = text_in(fields, address_field(link))) {
        node.links.push_back({.number = link, .configured = *std::move(address)});
      }
    }
    nodes.push_back(std::move(node));
  }
  return nodes;
}

std::map<NodeId, NodeConfiguration> configured_nodes(const Keys& keys, Dialect dialect) {
  std::map<NodeId, NodeConfiguration> nodes;
  const auto entries = nodes_in(keys);
  for (auto entry = entries.begin(); const ListedNode& listed : listed_nodes(keys, dialect)) {
    const Keys& fields = (entry++)->second;
    if (!listed.id && dialect == Dialect::v2) {
      return {};
    }
    if (listed.id) {
      NodeConfiguration& node = nodes[*listed.id];
      // Prometheus would drop an empty label.
      node = {.name = listed.name.empty()
                          ? text_in(fields, "ring0_addr").value_or(to_string(*listed.id))
                          : listed.name,
              .configured = true,
              .votes = votes_in(fields, "quorum_votes").value_or(1)};
      for (const ListedLink& link : listed.links) {
        node.addresses.push_back(link.configured);
      }
    }
  }
  return nodes;
}

std::optional<std::size_t> own_entry(const Keys& keys) {
  const auto entries = nodes_in(keys);
  const auto position = number_in(keys, "nodelist.local_node_pos");
  const auto own = position ? entries.find(*position) : entries.end();
  return own != entries.end()
             ? std::optional{static_cast<std::size_t>(std::distance(entries.begin(), own))}
             : std::nullopt;
}

// All nodes have the same links (totem_config_validate). Only knet has several in corosync 3.
std::optional<std::uint32_t> link_count(const Keys& keys, bool is_one_at_most) {
  std::uint32_t links = 0;
  for (int link = 0; link < most_links; ++link) {
    links += has_link(keys, link) ? 1 : 0;
  }
  return links > 0 ? std::optional{is_one_at_most ? 1 : links} : std::nullopt;
}

// The keys and defaults of votequorum_readconfig in votequorum.c.
QuorumOptions quorum_options(const Keys& keys, const std::vector<ListedNode>& nodes) {
  const auto is_on = [&](const char* key) { return number_in(keys, key) > 0U; };
  QuorumOptions options{.lists_this_node = keys.contains("nodelist.local_node_pos"),
                        .expected_votes_tracking = is_on("quorum.expected_votes_tracking"),
                        .two_node = is_on("quorum.two_node"),
                        .last_man_standing = is_on("quorum.last_man_standing"),
                        .auto_tie_breaker = is_on("quorum.auto_tie_breaker"),
                        .allow_downscale = is_on("quorum.allow_downscale"),
                        .has_device = device_in(keys).has_value(),
                        .device_votes = votes_in(keys, "quorum.device.votes")};
  for (const auto& [position, fields] : nodes_in(keys)) {
    options.node_votes.push_back(votes_in(fields, "quorum_votes").value_or(1));
  }
  if (is_on("quorum.expected_votes")) {
    options.expected_votes = votes_in(keys, "quorum.expected_votes");
  }
  if (keys.contains("quorum.wait_for_all")) {
    options.wait_for_all = is_on("quorum.wait_for_all");
  }
  const TieBreaker breaker =
      parse_tie_breaker(text_in(keys, "quorum.auto_tie_breaker_node").value_or("lowest"));
  options.has_invalid_tie_breaker_node =
      breaker == TieBreaker{.kind = TieBreaker::Kind::list, .list = {}};
  options.lists_tie_breakers = !breaker.list.empty();
  options.tie_breakers = tie_breakers_among(nodes, breaker);
  return options;
}

// Like votequorum, takes a quorum device as configured if it has a model (votequorum.c).
std::optional<DeviceConfiguration> device_in(const Keys& keys) {
  const Keys fields = keys_below(keys, "quorum.device.");
  DeviceConfiguration device{.model = text_in(fields, "model").value_or(""),
                             .host = text_in(fields, "net.host").value_or(""),
                             .algorithm = text_in(fields, "net.algorithm").value_or("")};
  const auto timeout = [&](const char* key, std::chrono::milliseconds by_default) {
    const auto count = number_in(fields, key);
    return count ? std::chrono::milliseconds{static_cast<std::uint32_t>(*count)} : by_default;
  };
  device.timeout = timeout("timeout", device.timeout);
  device.sync_timeout = timeout("sync_timeout", device.sync_timeout);
  if (text_in(fields, "heuristics.mode").value_or("off") != "off") {
    device.heuristics_timeout = timeout("heuristics.sync_timeout", device.sync_timeout / 2);
  }
  return device.model.empty() ? std::nullopt : std::optional{std::move(device)};
}

// totem_get_crypto in totemconfig.c.
std::optional<Crypto> crypto_in(const Keys& keys, Dialect dialect, bool may_lack_keys) {
  const auto value = [&](const char* key) { return value_of(keys, key, dialect).value_or(""); };
  const bool has_cipher = keys.contains("totem.crypto_cipher");
  const bool has_hash = keys.contains("totem.crypto_hash");
  Crypto crypto{.model = dialect == Dialect::v2 ? "nss" : value("totem.crypto_model"),
                .cipher = value("totem.crypto_cipher"),
                .hash = value("totem.crypto_hash")};
  if (dialect == Dialect::v2) {
    if (may_lack_keys && !(has_cipher && has_hash)) {
      return std::nullopt;
    }
  } else if (value("totem.transport") == "knet" && !has_cipher && !keys.contains("totem.secauth")) {
    // Versions differ in their default. knet counts signed packets as encrypted ones, so its
    // statistics do not show the cipher.
    crypto.cipher = "unknown";
    return crypto.hash == "none" ? std::nullopt : std::optional{crypto};
  } else if (!has_hash && crypto.cipher != "none") {
    crypto.hash = "sha256";
  }
  if (crypto.cipher == "none" && crypto.hash == "none") {
    crypto.model = "none";
  }
  return crypto;
}

}  // namespace corosync_exporter::config
