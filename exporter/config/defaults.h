// SPDX-License-Identifier: Apache-2.0
// What corosync uses for a setting that is not written, and which settings it never uses. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "config/keys.h"

namespace corosync_exporter::config {

// Empty if the key has no default, or an unknown one. It may follow from other keys.
[[nodiscard]] std::optional<std::string> default_of(const Keys& keys, std::string_view key,
                                                    Dialect dialect);
// The written value, or else the default.
[[nodiscard]] std::optional<std::string> value_of(const Keys& keys, std::string_view key,
                                                  Dialect dialect);

// Whether one of the links up to this one has `broadcast: yes`. That holds for the ports of all
// later links, and for the addresses of all.
[[nodiscard]] bool broadcasts(const Keys& keys, int last_link = most_links - 1);

// The two defaults of a link's mcastaddr: for IPv4, which default_of gives, and for IPv6.
[[nodiscard]] std::vector<std::string> default_groups(const Keys& keys, int link);

// Whether the key has no effect with this version, transport and node list.
[[nodiscard]] bool is_unused(const Keys& keys, std::string_view key, Dialect dialect);

// The milliseconds that corosync adds to the token timeout for the nodes after the second.
[[nodiscard]] std::uint64_t added_to_token(const Keys& keys);
// The milliseconds or the count of a setting below totem. As in corosync, 0 selects the default.
// For `token`, it is without added_to_token.
[[nodiscard]] std::uint64_t totem_number(const Keys& keys, std::string_view name, Dialect dialect);

}  // namespace corosync_exporter::config
