// SPDX-License-Identifier: Apache-2.0
// The settings that corosync knows, from 2.4 to 3.2.
//
// The exporter asks for each of them by name, and NEVER lists keys. A cmap iterator rests on a key
// between two calls (libqb's trie.c). If that key is deleted twice meanwhile, by two reloads or by
// a client that reconnects, corosync ends with SIGSEGV. If it is deleted once, it seems to stay, so
// votequorum would keep an old two_node, and an isolated node its quorum.
//
// Pure.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace corosync_exporter::config {

// The keys of totem's table, each link's included, and their copies below runtime.config.
// Without the numbered keys below member_prefix.
[[nodiscard]] const std::vector<std::string>& totem_keys();
// Whether corosync or corosync-qdevice reads the key. No other line of a file is stored.
[[nodiscard]] bool is_known(std::string_view key);
// Whether it is a command of the heuristics. The user chooses their names.
[[nodiscard]] bool is_command(std::string_view key);
// Whether the key is among totem_keys, or is the address of a `member`.
[[nodiscard]] bool is_known_in_totem(std::string_view key);
// Whether a reload applies the setting of totem or of a link with this name, such as "token".
[[nodiscard]] bool is_reloaded_in_totem(std::string_view name);

// From exec/coroparse.c and votequorum.c, and from corosync-qdevice's qdevice-instance.c and
// qdevice-net-instance.c. That program also asks for a node's datacenterid, but as a number, which
// no file can give it.
inline constexpr std::array compared_node_fields{
    "nodeid",     "name",       "quorum_votes", "ring0_addr", "ring1_addr", "ring2_addr",
    "ring3_addr", "ring4_addr", "ring5_addr",   "ring6_addr", "ring7_addr"};
inline constexpr std::array compared_quorum_keys{
    "quorum.provider",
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
    "quorum.device.net.keep_active_partition_tie_breaker",
    "quorum.device.net.tls",
    "quorum.device.heuristics.mode"};
// These do not count in the checksum.
inline constexpr std::array other_known_keys{"nodelist.local_node_pos",
                                             "quorum.votes",
                                             "quorum.leaving_timeout",
                                             "quorum.device.net.connect_timeout",
                                             "quorum.device.net.force_ip_version",
                                             "quorum.device.heuristics.interval",
                                             "quorum.device.heuristics.timeout",
                                             "quorum.device.heuristics.sync_timeout"};

}  // namespace corosync_exporter::config
