// SPDX-License-Identifier: Apache-2.0
// The values that corosync reports, from which events and the state are made. An unknown
// value is an empty optional, never 0 and never the last known value.
//
// A new value gets a field here, which its reader in watch/ fills:
//
// - Votes: votequorum_reader.cpp.
// - Settings: ConfigurationReader::read, which rereads only after a change below its
//   `tracked_prefixes`. A setting of totem needs a row in config/known_keys.cpp.
// - LinkStatistics: StatisticsReader::link. The key needs a row in pace.h, and a counter needs a
//   total in cleared_counters.cpp.
// - Reachability: cfg_reader.cpp.
//
// What corosync announces is an event in events.h, from subscription.cpp. `apply` stores each
// struct as a whole. A new kind of value also needs a field in ClusterState, and code in `apply`
// and tests/unit/reference_model.h for when it becomes known and unknown.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/time.h"

namespace corosync_exporter::model {

enum class NodeId : std::uint32_t {};
// In decimal, like corosync's tools.
[[nodiscard]] std::string to_string(NodeId id);

// Identifies one formation of the membership (struct quorum_ring_id in quorum.h). Compare both
// parts: the sides of a partition may have the same sequence, but never the same leader.
struct RingId {
  NodeId leader{};
  std::uint64_t sequence = 0;
  bool operator==(const RingId&) const = default;
};

// A failed call to corosync's libraries. `error` is spelled as in corotypes.h (CS_ERR_LIBRARY).
// `detail` is the text for errno, if errno means anything.
struct Failure {
  std::string call{};
  std::string error{};
  std::string detail{};
  int system_error = 0;  // errno, or 0 if it means nothing
  // The exporter runs in a container, and has not reached corosync from there yet.
  bool may_be_isolated = false;
  bool operator==(const Failure&) const = default;
};

// Where readings come from: corosync's services, and the kernel.
enum class Source { votequorum, cmap, cfg, kernel };
inline constexpr std::array all_sources{Source::votequorum, Source::cmap, Source::cfg,
                                        Source::kernel};
[[nodiscard]] std::string_view name_of(Source source);

// ---- votequorum ----

struct Qdevice {
  bool registered = false;
  bool alive = false;
  bool casting_vote = false;
  bool master_wins = false;
  bool operator==(const Qdevice&) const = default;
};
struct NodeVotes {
  std::uint32_t votes = 0;
  // Only for members: corosync keeps the last values of a dead node forever.
  std::optional<std::uint32_t> expected{};
  std::optional<Qdevice> qdevice{};
  bool operator==(const NodeVotes&) const = default;
};
struct Votes {  // struct votequorum_info in votequorum.h
  std::uint32_t expected = 0;
  std::uint32_t highest_expected = 0;
  std::uint32_t present = 0;   // total_votes
  std::uint32_t required = 0;  // quorum
  // The votes of the quorum device, whether it casts them or not. Empty if corosync.conf has no
  // quorum device.
  std::optional<std::uint32_t> qdevice{};
  bool two_node = false;
  bool wait_for_all = false;
  bool last_man_standing = false;
  bool auto_tie_breaker = false;
  bool allow_downscale = false;
  std::map<NodeId, NodeVotes> nodes{};
  bool operator==(const Votes&) const = default;
};

// votequorum's options, with their names in corosync.conf.
inline constexpr std::array<std::pair<std::string_view, bool Votes::*>, 5> votequorum_flags{{
    {"two_node", &Votes::two_node},
    {"wait_for_all", &Votes::wait_for_all},
    {"last_man_standing", &Votes::last_man_standing},
    {"auto_tie_breaker", &Votes::auto_tie_breaker},
    {"allow_downscale", &Votes::allow_downscale},
}};

// Which node breaks a tie (quorum.auto_tie_breaker_node in votequorum(5)).
struct TieBreaker {
  enum class Kind { lowest, highest, list, unknown };
  Kind kind = Kind::lowest;
  std::vector<NodeId> list{};  // the first one that was a member before the tie decides it
  bool operator==(const TieBreaker&) const = default;
};
// The rules of votequorum that its own answers do not contain. They come from cmap.
struct QuorumRules {
  TieBreaker tie_breaker{};
  // runtime.votequorum.ev_barrier: allow_downscale does not lower the expected votes below this.
  std::optional<std::uint32_t> least_expected{};
  // runtime.votequorum.ev_tracking_barrier: the most votes since the start, which a reload expects
  // again. Only with allow_downscale or expected_votes_tracking.
  std::optional<std::uint32_t> tracked_expected{};
  bool operator==(const QuorumRules&) const = default;
};

// ---- The configuration ----

struct ClusterInfo {
  std::string cluster_name{};
  std::string transport{};
  std::string provider{};  // empty if none is configured
  bool operator==(const ClusterInfo&) const = default;
};
// The quorum device in corosync.conf (quorum.device), whether or not corosync-qdevice runs.
struct DeviceConfiguration {
  std::string model{};
  std::string host{};                    // of corosync-qnetd; only with model net
  std::string algorithm{};               // empty if not configured, which means ffsplit
  bool is_this_machine = false;          // `host` is a name or an address of the exporter's machine
  std::vector<std::string> addresses{};  // of `host`; none if it cannot be resolved
  bool is_lookup_pending = false;
  // How long votequorum waits for the device's vote, normally and in a membership sync.
  std::chrono::milliseconds timeout = std::chrono::seconds{10};
  std::chrono::milliseconds sync_timeout = std::chrono::seconds{30};
  // How long heuristics may delay the vote in a sync. Empty if they are off.
  std::optional<std::chrono::milliseconds> heuristics_timeout{};
  bool operator==(const DeviceConfiguration&) const = default;
};
struct NodeConfiguration {
  std::string name{};       // nodelist.node.N.name, else the address of link 0, else the node id
  bool configured = false;  // in the nodelist; if not, only a callback has named it
  std::uint32_t votes = 1;  // nodelist.node.N.quorum_votes
  std::vector<std::string> addresses{};    // of its links, as configured: they may be names
  std::optional<std::uint64_t> version{};  // the totem.config_version that it last announced
  bool operator==(const NodeConfiguration&) const = default;
};

// ---- Links ----

// The number of a knet link to another node, from 0 to 7.
using LinkNumber = std::uint8_t;
struct LinkStatus {  // struct corosync_knet_link_status_v1 in cfg.h
  bool enabled = false;
  bool connected = false;
  std::uint32_t mtu_bytes = 0;  // see found_mtu
  // Set by apply(): the highest MTU since the link appeared or since a low one was accepted, and
  // the start of the present low one.
  std::uint32_t most_mtu_bytes = 0;
  std::optional<SteadyTime> low_mtu_since{};
  std::string transport{};  // totem.interface.N.knet_transport: "udp" or "sctp"
  std::string local_address{};
  std::string remote_address{};
  bool operator==(const LinkStatus&) const = default;
};
// The MTU that knet has measured. Empty before the first measurement: knet begins with at most 522
// bytes, or 1206 with IPv6, which is less than any network carries (calc_min_mtu in libknet).
[[nodiscard]] std::optional<std::uint32_t> found_mtu(const LinkStatus& link);
// Whether the MTU fell by more than a tenth. Encryption reduces it by less.
[[nodiscard]] bool is_fall(std::uint32_t old_mtu, std::uint32_t mtu);
// Whether the MTU is more than a tenth below the highest one measured.
[[nodiscard]] bool has_low_mtu(const LinkStatus& link);
struct Reachability {  // struct corosync_cfg_node_status_v1 in cfg.h
  bool reachable = false;
  std::map<LinkNumber, LinkStatus> links{};
  bool operator==(const Reachability&) const = default;
};

// The kinds of traffic on a link. knet counts its own probes separately from corosync's data.
enum class Traffic { data, ping, pong, pmtu };
struct TrafficCounters {
  std::uint64_t receive_bytes = 0;
  std::uint64_t receive_packets = 0;
  std::uint64_t transmit_bytes = 0;
  std::uint64_t transmit_packets = 0;
  std::uint64_t transmit_errors = 0;
  std::uint64_t transmit_retries = 0;
  bool operator==(const TrafficCounters&) const = default;
};
struct LinkStatistics {  // cmap's stats.knet.nodeN.linkL
  // knet's moving average, and the maximum of that average. The average does not change while the
  // link is down (View::latency_of). Both are empty before the first sample.
  std::optional<std::chrono::microseconds> latency{};
  std::optional<std::chrono::microseconds> latency_max{};
  std::uint64_t downs = 0;
  std::uint64_t ups = 0;
  bool counts_its_start = true;  // as a down; false if that was cleared before the first reading
  std::map<Traffic, TrafficCounters> traffic{};
  bool operator==(const LinkStatistics&) const = default;
};
// How often the link went down after it was up.
[[nodiscard]] std::uint64_t failures_of(const LinkStatistics& link);
using LinkId = std::pair<NodeId, LinkNumber>;

// Corosync 2 has no links to single nodes, but up to two rings through all of them (rrp_mode).
struct RedundantRing {
  std::uint32_t number = 0;
  bool faulty = false;
  bool operator==(const RedundantRing&) const = default;
};
using RedundantRings = std::vector<RedundantRing>;  // by number

// ---- Totem ----

// The totem protocol (cmap's stats.srp) and the corosync daemon.
enum class TotemMessage { token, multicast, join, merge_detect, commit_token, token_hold_cancel };
enum class TotemPhase { operational, gather, commit, recovery };
// The counters of totem that show whether its ring works.
struct RingActivity {
  std::uint64_t tokens = 0;    // received
  std::uint64_t joins = 0;     // sent: all the time while totem looks for a new ring, and only then
  std::uint64_t rings = 0;     // formed
  bool network_fault = false;  // corosync suspects one, also if only its multicasts fail
  std::chrono::milliseconds lag{};  // how old they may be when they are read
  // A recovery is the last phase before a new ring. These have begun, and totem has counted no end:
  // the present one, and each that it has given up ("FAILED TO RECEIVE").
  std::int64_t open_recoveries = 0;
  // The leader of an idle ring announces it to all nodes, but not during a recovery.
  std::uint64_t merge_detects_sent = 0;
  std::uint64_t merge_detects_received = 0;
  // Empty if they were not read. Each node also receives what it sends, and sends again.
  std::optional<std::uint64_t> messages_received{};
  std::uint64_t retransmits = 0;
  bool operator==(const RingActivity&) const = default;
};
struct SchedulingPause {  // corosync did not run for about half of the token timeout, or longer
  SystemTime at{};
  Duration lasted{};
  bool operator==(const SchedulingPause&) const = default;
};
// How knet protects the traffic between the nodes. Each value is "none" if it is not used. The
// cipher may be "unknown".
struct Crypto {
  std::string model{};  // the library: "nss" or "openssl"
  std::string cipher{};
  std::string hash{};
  bool operator==(const Crypto&) const = default;
};
struct Settings {  // the settings in force: from corosync.conf, or corosync's defaults
  std::optional<std::chrono::milliseconds> token_timeout{};
  std::optional<std::chrono::milliseconds> consensus_timeout{};
  std::optional<std::uint64_t> version{};  // totem.config_version
  std::optional<Crypto> crypto{};
  std::optional<std::uint64_t> checksum{};      // of the settings that all nodes should share
  std::optional<bool> last_reload_succeeded{};  // of corosync.conf
  std::optional<std::uint64_t> reloads{};       // since corosync started, successful or not
  bool operator==(const Settings&) const = default;
};
struct Totem {
  std::map<TotemMessage, std::uint64_t> transmitted{};
  std::map<TotemMessage, std::uint64_t> received{};
  std::map<TotemPhase, std::uint64_t> entered{};
  std::map<TotemPhase, std::uint64_t> token_losses{};
  std::optional<std::uint64_t> retransmits{};
  std::optional<std::uint64_t> consensus_timeouts{};
  std::optional<std::uint64_t> dropped_messages{};
  std::optional<std::chrono::milliseconds> token_interval{};
  std::optional<std::chrono::milliseconds> token_hold{};
  std::optional<std::uint64_t> backlog_messages{};
  std::optional<bool> network_fault{};
  std::vector<SchedulingPause> pauses{};  // newest first; corosync keeps ten
  bool records_pauses = true;             // false if this corosync may be too old for that
  std::optional<std::uint64_t> ipc_connections{};
  std::optional<std::uint64_t> ipc_closed{};
  Settings settings{};
  std::chrono::milliseconds lag{};  // how old the counters may be when they are read
  bool operator==(const Totem&) const = default;
};
// Empty if one of its counters is unknown.
[[nodiscard]] std::optional<RingActivity> activity_of(const Totem& totem);

// ---- Clients ----

// The connections of other programs to corosync, as the kernel shows them. Only those of CPG can be
// stuck or behind, because only they make peers wait. The inode of its socket identifies each.
struct Clients {
  static constexpr const char* watched_service = "cpg";

  std::map<std::string, std::uint64_t> connections{};  // by service
  // The longest time for which one has read none of what waits for it. Unknown with
  // `qb_ipc_type: socket`.
  std::optional<Duration> unread_for{};
  std::map<std::uint32_t, Duration> stuck{};  // that time
  // The unread messages of all whose queues do not get empty, as far as the kernel shows them.
  // Corosync may hold many more.
  std::optional<std::uint64_t> queued{};
  std::map<std::uint32_t, std::uint64_t> behind{};  // the same for each, unless it is only stuck
  bool operator==(const Clients&) const = default;
};

}  // namespace corosync_exporter::model
