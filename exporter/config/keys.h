// SPDX-License-Identifier: Apache-2.0
// The settings below totem, nodelist and quorum, named as in cmap (cmap_keys(7)), whether they come
// from there or from a file. Numbers are decimal texts. Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace corosync_exporter::config {

using Keys = std::map<std::string, std::string, std::less<>>;

// The major version of corosync.
enum class Dialect { v2, v3 };

inline constexpr int most_links = 8;

[[nodiscard]] std::optional<std::string> text_in(const Keys& keys, std::string_view key);
// Empty above 32 bits, so that no calculation overflows. Under a dotted name such as `totem.token`,
// corosync takes any text, and stores it in cmap.
[[nodiscard]] std::optional<std::uint64_t> number_in(const Keys& keys, std::string_view key);
// The only setting with 64 bits.
[[nodiscard]] std::optional<std::uint64_t> config_version_in(const Keys& keys);

// "nodelist.node.2."
[[nodiscard]] std::string node_prefix(std::size_t position);
// "totem.interface.1."
[[nodiscard]] std::string link_prefix(int link);
// "totem.interface.1.member.", which a count from 0 follows
[[nodiscard]] std::string member_prefix(int link);
// "ring1_addr"
[[nodiscard]] std::string address_field(int link);

// "mcastport" and 1, of "totem.interface.1.mcastport"
[[nodiscard]] std::string_view name_in(std::string_view key);
[[nodiscard]] std::optional<int> link_of(std::string_view key);

// The keys with this prefix, without it.
[[nodiscard]] Keys keys_below(const Keys& keys, std::string_view prefix);
// The fields of each entry of the node list, by its position. An empty `node { }` is no entry, but
// takes a position.
[[nodiscard]] std::map<std::size_t, Keys> nodes_in(const Keys& keys);

// The order of the deprecated sections `member` has no effect, and corosync reverses it.
void sort_members(Keys& keys);

// A ringN_addr of the node list.
struct Address {
  std::string key{};
  std::size_t position = 0;
  int link = 0;
  std::string host{};
};
[[nodiscard]] std::vector<Address> addresses_in(const Keys& keys);
[[nodiscard]] std::size_t addresses_on(const Keys& keys, int link);
// Whether the node list has addresses for the link. Corosync 2 may have only its network.
[[nodiscard]] bool has_link(const Keys& keys, int link);

}  // namespace corosync_exporter::config
