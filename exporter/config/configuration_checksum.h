// SPDX-License-Identifier: Apache-2.0
// A checksum of the configuration, to compare it between nodes. The order of the lines makes no
// difference, nor does a setting that only repeats corosync's default, or one that has no effect.
//
// Pure.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "config/in_force.h"

namespace corosync_exporter::config {

// The keys to compare: those that begin with one of these, if is_compared() is true for them, each
// node's compared_node_fields, and compared_quorum_keys.
inline constexpr std::array compared_prefixes{"totem.", "runtime.config.totem."};

// Votequorum's keys are not listed, but read by name. If a cmap iterator stands on a key while a
// reload deletes it, the key seems to exist for as long (libqb's trie.c). Votequorum would keep the
// old two_node or votes, and an isolated node its quorum. From corosync.conf(5), votequorum(5) and
// corosync-qdevice(8).
inline constexpr std::array compared_node_fields{
    "nodeid",     "name",       "quorum_votes", "ring0_addr", "ring1_addr", "ring2_addr",
    "ring3_addr", "ring4_addr", "ring5_addr",   "ring6_addr", "ring7_addr"};
inline constexpr std::array compared_quorum_keys{"quorum.provider",
                                                 "quorum.expected_votes",
                                                 "quorum.expected_votes_tracking",
                                                 "quorum.two_node",
                                                 "quorum.wait_for_all",
                                                 "quorum.last_man_standing",
                                                 "quorum.last_man_standing_window",
                                                 "quorum.auto_tie_breaker",
                                                 "quorum.auto_tie_breaker_node",
                                                 "quorum.allow_downscale",
                                                 "quorum.device.model",
                                                 "quorum.device.votes",
                                                 "quorum.device.timeout",
                                                 "quorum.device.sync_timeout",
                                                 "quorum.device.master_wins",
                                                 "quorum.device.net.host",
                                                 "quorum.device.net.port",
                                                 "quorum.device.net.algorithm",
                                                 "quorum.device.net.tie_breaker",
                                                 "quorum.device.net.tls",
                                                 "quorum.device.heuristics.mode"};

// False for keys that belong to a single node, that corosync sets itself or that older versions
// lack, and for secrets.
[[nodiscard]] bool is_compared(std::string_view key);

// The result has at most 48 bits, so that it fits a double.
[[nodiscard]] std::uint64_t checksum_of(const Keys& keys, Dialect dialect);

// Of what is in force. Two exporters with the same corosync and the same file never have different
// ones. So it is empty if a value is unknown, and also if `unremembered`, the result without
// memory, would have another one.
[[nodiscard]] std::optional<std::uint64_t> agreed_checksum(const InForce& state,
                                                           const InForce& unremembered);

}  // namespace corosync_exporter::config
