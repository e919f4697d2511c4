// SPDX-License-Identifier: Apache-2.0
#include "config/keys.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "base/parse_number.h"

namespace corosync_exporter::config {
namespace {

constexpr std::string_view interfaces = "totem.interface.";

// From corosync.conf(5) and votequorum(5), by the end of the key.
constexpr auto defaults = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"totem.link_mode", "passive"},
    {"totem.rrp_mode", "none"},
    {"totem.threads", "0"},
    {"totem.crypto_model", "nss"},
    {"totem.clear_node_high_bit", "no"},
    {".knet_transport", "udp"},
    {".broadcast", "no"},
    {".ttl", "1"},
    {"quorum_votes", "1"},
    {"quorum.two_node", "0"},
    {"quorum.last_man_standing", "0"},
    {"quorum.last_man_standing_window", "10000"},
    {"quorum.auto_tie_breaker", "0"},
    {"quorum.auto_tie_breaker_node", "lowest"},
    {"quorum.allow_downscale", "0"},
    {"quorum.expected_votes_tracking", "0"},
});

// get_cluster_mcast_addr in corosync's exec/totemconfig.c.
std::string multicast_address(const Keys& keys, std::uint32_t link) {
  constexpr std::uint32_t byte = 256;
  std::uint32_t id = 0;
  for (const char character : text_in(keys, "totem.cluster_name").value_or("")) {
    id = id * 2 + static_cast<std::uint32_t>(character);
  }
  id = (id + link) % (byte * byte);
  return text_in(keys, "totem.ip_version") == "ipv6"
             ? fmt::format("ff15::{:x}", id)
             : fmt::format("239.192.{}.{}", id / byte, id % (byte - 1));
}

std::optional<std::string> default_of_link(const Keys& keys, std::string_view key,
                                           Dialect dialect) {
  constexpr std::uint32_t first_port = 5405;
  const auto link = parse_number<std::uint32_t>(key.substr(interfaces.size(), 1)).value_or(0);
  const bool broadcasts = text_in(keys, link_prefix(static_cast<int>(link)) + "broadcast") == "yes";
  if (key.ends_with(".mcastport")) {
    const std::uint32_t step = dialect == Dialect::v2 ? 0 : 1;
    return std::to_string(first_port + link * (broadcasts ? 2 : step));
  }
  if (key.ends_with(".mcastaddr")) {
    return broadcasts ? "255.255.255.255" : multicast_address(keys, link);
  }
  return std::nullopt;
}

}  // namespace

std::optional<std::string> text_in(const Keys& keys, std::string_view key) {
  const auto found = keys.find(key);
  return found != keys.end() ? std::optional{found->second} : std::nullopt;
}

std::optional<std::uint64_t> number_in(const Keys& keys, std::string_view key) {
  return parse_number<std::uint64_t>(text_in(keys, key).value_or(""));
}

// The commands of a quorum device's heuristics may contain passwords.
bool is_secret(std::string_view key) {
  const auto has = [&](std::string_view word) { return key.find(word) != std::string_view::npos; };
  return key.ends_with("key") || has("secret") || has("passw") || has(".exec_");
}

std::string concealed(std::string_view key, std::string value) {
  return is_secret(key) ? std::to_string(std::hash<std::string>{}(value)) : std::move(value);
}

std::string node_prefix(std::size_t position) { return fmt::format("nodelist.node.{}.", position); }
std::string link_prefix(int link) { return fmt::format("{}{}.", interfaces, link); }
std::string address_field(int link) { return fmt::format("ring{}_addr", link); }

Keys keys_below(const Keys& keys, std::string_view prefix) {
  Keys below;
  for (auto key = keys.lower_bound(prefix); key != keys.end() && key->first.starts_with(prefix);
       ++key) {
    below.emplace(key->first.substr(prefix.size()), key->second);
  }
  return below;
}

std::vector<Keys> nodes_in(const Keys& keys) {
  std::vector<Keys> nodes;
  for (Keys node; !(node = keys_below(keys, node_prefix(nodes.size()))).empty();) {
    nodes.push_back(node);
  }
  return nodes;
}

bool has_link(const Keys& keys, int link) {
  return keys.contains(node_prefix(0) + address_field(link)) ||
         (link < 2 && keys.contains(link_prefix(link) + "bindnetaddr"));
}

std::uint64_t added_to_token(const Keys& keys, std::size_t nodes) {
  constexpr std::uint64_t usual = 650;
  return nodes > 2 ? (nodes - 2) * number_in(keys, "totem.token_coefficient").value_or(usual) : 0;
}

std::optional<std::string> value_of(const Keys& keys, std::string_view key, Dialect dialect) {
  if (auto value = text_in(keys, key)) {
    return value;
  }
  const bool is_v2 = dialect == Dialect::v2;
  const auto secauth = text_in(keys, "totem.secauth");
  const bool is_secure = is_v2 ? secauth != "off" : secauth == "on";
  if (key == "totem.crypto_cipher") {
    return is_secure ? "aes256" : "none";
  }
  if (key == "totem.crypto_hash") {
    const char* const hash = is_v2 ? "sha1" : "sha256";
    return is_secure ? hash : "none";
  }
  if (key == "totem.transport") {
    return is_v2 ? "udp" : "knet";
  }
  if (key == "quorum.wait_for_all") {
    return text_in(keys, "quorum.two_node").value_or("0");
  }
  const auto* const known =
      std::ranges::find_if(defaults, [&](const auto& one) { return key.ends_with(one.first); });
  if (known != defaults.end()) {
    return std::string{known->second};
  }
  return key.starts_with(interfaces) ? default_of_link(keys, key, dialect) : std::nullopt;
}

}  // namespace corosync_exporter::config
