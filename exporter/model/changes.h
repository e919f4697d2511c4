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

// changes.cpp has a row for each: its name, weight, subject and fields, and what ends it.
enum class ChangeKind {
  connected,          // and knows membership and verdict
  connection_failed,  // for another reason than the attempt before
  disconnected,
  fell_silent,  // corosync has sent nothing for `lasted`, which is more than `stale_after`
  answers_again,
  nodes_left,
  nodes_joined,
  nodes_added,    // to the configuration
  nodes_removed,  // from it; with `names`
  quorum_lost,
  quorum_regained,  // `lasted`: how long it was lost (loss.h)
  source_failed,
  source_recovered,
  links_down,  // they are part of both readings
  links_up,
  mtu_fell,  // it is low now (has_low_mtu)
  mtu_rose,
  device_votes,  // the quorum device of these nodes
  device_silent,
  expected_votes,
  clock_put_forward,  // `lasted`: by how much
  clock_put_back,
  sync_stuck,            // corosync has not announced totem's new ring
  membership_unsettled,  // for longer than an ordinary change
  membership_settled,    // only after membership_unsettled
  // What readings reveal (symptoms.h):
  token_lost,
  consensus_timed_out,
  departure_observed,  // `signs`: what this node saw before they left
  scheduling_pause,    // `lasted`: in total
  links_flapped,       // down and up again between two readings
  retransmits,         // `times`: messages sent again; `sent`: new ones; within `lasted`
  slow_sync,           // `lasted`: from a new ring to its verdict
  reloaded,            // corosync.conf
  reload_failed,
  network_fault,  // corosync suspects a firewall or the network interface
  network_fault_over,
  client_stuck,
  client_stuck_over,  // it has read its messages, or has gone
  ring_faulty,        // a redundant ring of corosync 2
  ring_recovered,
  // Only in the record:
  exporter_started,
  exporter_stopped,
  exporter_killed,  // the last entry of a run without a clean end; the machine kept running
  host_reset,       // the same, but the machine booted afterwards
  entries_dropped   // the disk did not take them
};

// How serious a change is, from good to critical.
enum class Weight { good, info, warning, critical };
[[nodiscard]] std::string_view name_of(Weight weight);
[[nodiscard]] Weight weight_of(ChangeKind kind);

// Empty if a change of this kind is over at once.
[[nodiscard]] std::optional<ChangeKind> end_of(ChangeKind kind);
// The names are stable: the JSON and stored records have them.
[[nodiscard]] std::string_view name_of(ChangeKind kind);
[[nodiscard]] std::optional<ChangeKind> change_kind_from(std::string_view name);

// Whether nodes left or joined.
[[nodiscard]] constexpr bool is_membership(ChangeKind kind) {
  return kind == ChangeKind::nodes_left || kind == ChangeKind::nodes_joined;
}

[[nodiscard]] constexpr bool is_verdict(ChangeKind kind) {
  return kind == ChangeKind::quorum_lost || kind == ChangeKind::quorum_regained;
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

// A client of corosync. A stored record may have only its `process`, or another service than cpg.
struct Client {
  std::string process{};
  std::string service{};
  std::uint32_t socket = 0;
  bool is_behind = false;  // it may read, but too slowly
  bool operator==(const Client&) const = default;
};

struct Change {
  ChangeKind kind{};
  std::vector<NodeId> nodes{};
  // The names of `nodes`, in the same order. Set only if the change itself removes the nodes from
  // the state.
  std::vector<std::string> names{};
  std::optional<Duration> lasted{};
  // `lasted` leaves out a time in which the state was unknown. Without `lasted`: the change follows
  // such a time, and may have happened in it.
  bool is_at_least = false;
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
  Client client{};
  bool operator==(const Change&) const = default;
};

// Whether it has the fields that its kind needs.
[[nodiscard]] bool is_whole(const Change& change);
// Whether it is about the same nodes, links, source, ring or client.
[[nodiscard]] bool has_subject_of(const Change& change, const Change& other);

// Like that of its kind, but it is ordinary that corosync does not run yet, as at each boot. If it
// has ended, that is a change of its own.
[[nodiscard]] Weight weight_of(const Change& change);

}  // namespace corosync_exporter::model
