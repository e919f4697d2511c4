// SPDX-License-Identifier: Apache-2.0
// The entries of the record, which outlives the exporter and the machine, and how a state yields
// them. record/ stores them; docs/record-format.md describes them. Plain values, pure functions.
#pragma once

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "base/time.h"
#include "model/cluster_state.h"
#include "model/timeline.h"

namespace corosync_exporter::model {

// The steady clock of an earlier run means nothing now. So a Told of the record has its time on the
// wall clock, and this is the moment to show it with: on_clock(record_clock, told.at).
inline constexpr Moment record_clock{};
[[nodiscard]] SteadyTime on_record_clock(SystemTime time);

enum class QuorumState { lost, held, unknown };
inline constexpr std::array quorum_states{QuorumState::lost, QuorumState::held,
                                          QuorumState::unknown};
[[nodiscard]] std::string_view name_of(QuorumState state);

// When an entry was made, and how quorum stood then.
struct Stamp {
  SystemTime at{};
  QuorumState quorum = QuorumState::unknown;
  std::optional<Duration> lost_for{};  // while it is lost (loss.h)
  bool is_lost_at_least = false;
  std::optional<RingId> lost_in{};      // see ring_of_loss
  std::optional<SteadyTime> lost_at{};  // with `lost_in`; the runs of one boot share this clock
  // From a second on. Quorum then does not count as held, whatever corosync last said.
  std::optional<Duration> unsettled_for{};
  bool operator==(const Stamp&) const = default;
};
[[nodiscard]] Stamp stamp_of(const ClusterState& state, SteadyTime now);
[[nodiscard]] std::optional<bool> quorate_at(const Stamp& stamp);

// One change of the timeline.
struct Happened {
  Told told{};
  Timeline::Place place = Timeline::Place::new_entry;
  bool operator==(const Happened&) const = default;
};

// The values of a moment. In calm it is empty, and only shows that the machine still ran. Members,
// votes and the token's interval need a settled membership.
struct Sample {
  struct Link {
    NodeId node{};
    LinkNumber number = 0;
    bool connected = false;
    std::optional<Duration> latency{};
    bool operator==(const Link&) const = default;
  };
  std::optional<std::uint64_t> members{};
  std::optional<std::uint64_t> votes_present{};
  std::optional<std::uint64_t> votes_required{};
  std::optional<std::uint64_t> votes_expected{};
  std::optional<Duration> token_interval{};
  std::optional<std::uint64_t> retransmits{};  // since corosync started
  bool syncing = false;
  bool busy = false;  // corosync did not answer the last reading, so the values may be old
  std::vector<Link>
      links{};  // at most Timeline::most_subjects: those that are down, then the slowest
  bool operator==(const Sample&) const = default;
};
// Samples have values while something is wrong, and for this long after a warning.
[[nodiscard]] bool is_wrong(const ClusterState& state, SteadyTime now);
inline constexpr std::chrono::seconds sampled_after_warning{60};
inline constexpr std::chrono::seconds sample_in_trouble{3};
inline constexpr std::chrono::seconds sample_in_calm{60};
// Trouble in which nothing happens for this long, such as a node under repair, gets the pace of
// calm again. Otherwise it would wear the disk and push out all other entries.
inline constexpr std::chrono::hours trouble_is_sampled_for{1};
// If the exporter and the disk work, another entry follows within this time.
[[nodiscard]] Duration next_entry_within(const Stamp& last);
[[nodiscard]] Sample sample_of(const ClusterState& state, SteadyTime now);

// What the reader of a report needs to know about the node. Unknown texts are empty.
struct Setup {
  std::string exporter{};  // its version
  std::string kernel{};
  std::string host{};
  std::optional<NodeId> node_id{};
  std::string node{};
  std::string cluster{};
  std::string transport{};
  std::optional<std::uint64_t> nodes{};  // in the node list
  std::optional<Duration> token_timeout{};
  std::optional<Duration> consensus_timeout{};
  std::map<LinkNumber, std::string> links{};  // this node's address on each
  Names names{};                              // of the first `most_names` nodes
  static constexpr std::size_t most_names = 64;
  bool operator==(const Setup&) const = default;
};
// `setup` with all that the state knows now.
[[nodiscard]] Setup updated(Setup setup, const ClusterState& state, SteadyTime now);

// The machine has booted again, and the record of the boot before has no clean end.
struct Reset {
  Stamp last_entry{};
  SystemTime detected{};
  bool by_watchdog = false;  // a watchdog says so; false proves nothing
  bool operator==(const Reset&) const = default;
};
// Several resets in a row (incident.h).
struct Incident {
  std::uint64_t resets = 0;
  Reset first{};
  bool operator==(const Incident&) const = default;
};
// All resets since the record began. Each file repeats them, so they outlive the oldest files.
struct Resets {
  std::map<QuorumState, std::uint64_t> counts{};  // by quorum at the last entry; absent: 0
  std::optional<Reset> newest{};
  std::optional<Incident> incident{};  // that ends with `newest`; empty if that stands alone
  bool operator==(const Resets&) const = default;
};
[[nodiscard]] std::uint64_t count_of(const Resets& resets, QuorumState state);
[[nodiscard]] std::uint64_t total_of(const Resets& resets);
// A start has just found `resets.newest`, which is never empty.
struct ResetFound {
  Resets resets{};
  bool operator==(const ResetFound&) const = default;
};

// A start could not read all of a file. Without `lines` and `version`, it could read nothing.
struct Unreadable {
  std::string file{};
  std::uint64_t lines = 0;                 // that are damaged
  std::optional<std::uint64_t> version{};  // of the file, if that is a later one
  bool operator==(const Unreadable&) const = default;
};

// An entry of a kind that a later release has added.
struct UnknownKind {
  std::string kind{};
  bool operator==(const UnknownKind&) const = default;
};

struct RecordEntry {
  Stamp stamp{};
  std::variant<Happened, Sample, Setup, Resets, ResetFound, Unreadable, UnknownKind> what{};
  std::string boot{};                // the kernel's boot id; empty if it is unknown
  std::optional<Duration> uptime{};  // of the machine; only at the start of a run
  bool operator==(const RecordEntry&) const = default;
};

// `change` led to the state `after`.
[[nodiscard]] RecordEntry entry_of(const Change& change, Timeline::Place place,
                                   const ClusterState& after, SteadyTime now);
// For a change that names no nodes.
[[nodiscard]] RecordEntry entry_of(Change change, Stamp stamp);

// The entry's change if it has one, otherwise null.
[[nodiscard]] const Change* change_in(const RecordEntry& entry);
[[nodiscard]] bool is_about(const RecordEntry& entry, ChangeKind kind);

}  // namespace corosync_exporter::model
