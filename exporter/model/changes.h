// SPDX-License-Identifier: Apache-2.0
// The differences between two states that people want to see in the log, the timeline and the
// record. Values without behaviour.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/time.h"
#include "model/facts.h"

namespace corosync_exporter::model {

enum class ChangeKind {
  connected,          // and knows membership and verdict
  connection_failed,  // `failure`: an attempt failed for another reason than the one before
  disconnected,       // `failure`
  fell_silent,        // corosync has sent nothing for `stale_after`
  answers_again,
  nodes_left,     // `nodes`
  nodes_joined,   // `nodes`
  nodes_added,    // `nodes`: to the configuration
  nodes_removed,  // `nodes`, `names`: from the configuration
  quorum_lost,
  quorum_regained,    // `lasted`: how long it was lost, as far as observed
  source_failed,      // `source`, `failure`
  source_recovered,   // `source`
  links_down,         // `links`: no longer connected, and part of both readings
  links_up,           // `links`
  mtu_fell,           // `links`, `mtu_bytes`: it is low now (has_low_mtu)
  mtu_rose,           // `links`, `mtu_bytes`: it no longer is
  device_votes,       // `nodes`: their quorum device casts its vote again
  device_silent,      // `nodes`: their quorum device no longer casts its vote
  expected_votes,     // `votes`: from, to
  clock_put_forward,  // `lasted`: by how much
  clock_put_back,     // `lasted`: by how much
  sync_stuck,  // `lasted`: for at least this long, corosync has not announced totem's new ring
  membership_unsettled,  // `lasted`: so far, which is longer than an ordinary change
  membership_settled,    // `lasted`: in all; only after membership_unsettled
  // What corosync's counters reveal (symptoms.h):
  token_lost,           // `times`
  consensus_timed_out,  // `times`
  departure_observed,   // `nodes`, `signs`: what this node saw before they left
  scheduling_pause,     // `times`, `lasted`: in total
  links_flapped,        // `links`: down and up again between two readings; `times`: in total
  retransmits,          // `times`: messages sent again; `sent`: new ones; within `lasted`
  slow_sync,            // `lasted`: from a new ring to its verdict
  reloaded,             // corosync.conf
  reload_failed,
  network_fault,  // corosync suspects a firewall or the network interface
  network_fault_over,
  client_stuck,       // `process`: corosync holds messages that it does not read
  client_stuck_over,  // `process`: it has read them, or has gone
  ring_faulty,        // `ring`: a redundant ring of corosync 2
  ring_recovered,     // `ring`
  // Only in the record:
  exporter_started,
  exporter_stopped,
  exporter_killed,  // the last entry of a run without a clean end; the machine kept running
  host_reset,       // the same, but the machine booted afterwards
  entries_dropped   // `times`: the disk did not take them
};

// A sync usually takes milliseconds.
inline constexpr std::chrono::seconds slow_sync_from{2};

// How serious a change is, from good to critical.
enum class Weight { good, info, warning, critical };
[[nodiscard]] std::string_view name_of(Weight weight);
[[nodiscard]] Weight weight_of(ChangeKind kind);

// The names are stable: the JSON and stored records have them.
[[nodiscard]] std::string_view name_of(ChangeKind kind);
[[nodiscard]] std::optional<ChangeKind> change_kind_from(std::string_view name);

// Whether nodes left or joined.
[[nodiscard]] constexpr bool is_membership(ChangeKind kind) {
  return kind == ChangeKind::nodes_left || kind == ChangeKind::nodes_joined;
}

[[nodiscard]] constexpr bool is_clock_step(ChangeKind kind) {
  return kind == ChangeKind::clock_put_forward || kind == ChangeKind::clock_put_back;
}

// What this node observed before others left. A crash or a broken network shows some of these signs
// on some of the remaining nodes, and a clean stop none. So their absence proves nothing.
struct Signs {
  std::optional<bool> links_down{};  // all links to these nodes; empty if links are unknown
  bool token_lost = false;
  bool consensus_timed_out = false;
  bool operator==(const Signs&) const = default;
};

struct Change {
  ChangeKind kind{};
  std::vector<NodeId> nodes{};
  // The names of `nodes`, in the same order. Set only if the change itself removes the nodes from
  // the state.
  std::vector<std::string> names{};
  std::optional<Duration> lasted{};
  std::optional<Source> source{};
  std::optional<Failure> failure{};
  std::vector<LinkId> links{};
  std::optional<std::pair<std::uint32_t, std::uint32_t>> votes{};
  // From, to: of the link among `links` that changed most.
  std::optional<std::pair<std::uint32_t, std::uint32_t>> mtu_bytes{};
  std::optional<std::uint64_t> times{};
  std::optional<std::uint64_t> sent{};
  std::optional<Signs> signs{};
  std::optional<std::uint32_t> ring{};
  std::string process{};
  bool operator==(const Change&) const = default;
};

// Like that of its kind, but it is ordinary that corosync does not run yet, as at each boot. If it
// has ended, that is a change of its own.
[[nodiscard]] Weight weight_of(const Change& change);

}  // namespace corosync_exporter::model
