// SPDX-License-Identifier: Apache-2.0
// A summary of a snapshot at a given time, for people and for programs. The status page and the
// JSON are both made from this value, so they cannot disagree.
//
// Pure. A value that is unknown at that time is an empty optional.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checks/review.h"
#include "model/cluster_state.h"
#include "model/foretell.h"
#include "model/history.h"
#include "model/loss.h"
#include "model/snapshot.h"
#include "model/timeline.h"
#include "model/view.h"

namespace corosync_exporter::status {

enum class Standing { quorate, not_quorate, unknown };
[[nodiscard]] std::string_view name_of(Standing standing);

struct LinkView {
  model::LinkNumber number = 0;
  std::optional<bool> enabled{};
  std::optional<bool> connected{};
  std::optional<std::uint32_t> mtu_bytes{};
  std::optional<std::uint32_t> had_mtu_bytes{};  // only if the MTU is low (has_low_mtu)
  std::string transport{};                       // empty if unknown, like both addresses
  std::string local_address{};
  std::string remote_address{};
  std::optional<std::chrono::microseconds> latency{};
  std::optional<std::chrono::microseconds> latency_max{};
  std::optional<std::uint64_t> downs{};
  std::uint64_t failures = 0;
  std::optional<std::uint64_t> ups{};
};

struct NodeView {
  model::NodeId id{};
  std::string name{};  // or the id, if it has no name
  bool local = false;
  bool configured = false;
  std::optional<bool> member{};
  bool missing = false;    // not a member, but configured; without a node list: a member before
  bool unlisted = false;   // a member, but not in the node list
  std::string outdated{};  // says so if its config_version keeps it out
  std::optional<std::uint32_t> votes{};
  std::optional<bool> reachable{};  // always empty for this node
  std::optional<model::Qdevice> qdevice{};
  std::string device_info{};  // published by the quorum device; usually empty
  std::uint64_t joins = 0;
  std::uint64_t leaves = 0;
  std::optional<SteadyTime> joined_at{};  // the last time, if that is known exactly
  std::optional<SteadyTime> left_at{};
  std::vector<LinkView> links{};
  std::optional<model::LinkNumber> last_link{};  // the only working one of several
  std::optional<model::Foretold> without{};      // if it stops now; only for members, while quorate
  model::Concerns concerns{};                    // about that stop
  // If it fails now, quorum is lost. Empty if this is unknown, or if no member would remain.
  std::optional<bool> needed{};
};

// What may keep quorum if there are too few votes.
enum class Keeper {
  nobody,
  tie_breaker,  // auto_tie_breaker: with half of the expected votes
  device        // a quorum device with master_wins: on the side that gets its vote
};

struct VotesView {
  model::Votes votes{};
  std::int64_t margin = 0;  // present minus required
  Keeper keeper = Keeper::nobody;
  std::optional<std::uint32_t> device_cast{};  // the part of `present` that the quorum device casts
  bool is_outdated = false;  // read before the last change of quorum or membership
  std::optional<std::uint64_t> lowered_from{};  // the configured votes, if fewer are expected
  bool is_device_vote_unproven = false;         // the device would vote without qnetd, too
};

[[nodiscard]] VotesView view_of(const model::Votes& votes,
                                std::optional<std::uint32_t> device_cast);

// Problems that need attention, most urgent first. The names are stable.
enum class WarningKind {
  membership_unsettled,
  expected_votes_lowered,
  network_fault,
  waiting_for_all,
  sync_in_progress,
  unknown_member,
  no_vote_to_spare,
  node_missing,
  last_link,
  link_down,
  ring_faulty,
  link_mtu_low,
  qdevice_not_voting,
  expected_votes_differ,
  reload_failed,
  scheduling_pause,
  retransmits,
  client_stuck,
  storage_fails,
  source_failing
};
[[nodiscard]] std::string_view name_of(WarningKind kind);

// The alert for the same problem, which is also the heading of its section in the runbook.
[[nodiscard]] std::string_view alert_of(WarningKind kind);

struct Warning {
  WarningKind kind{};
  std::string message{};  // a sentence without its full stop
  std::optional<SystemTime> at{};
  std::optional<model::NodeId> node{};
  std::optional<model::LinkNumber> link{};
  std::optional<model::Source> source{};
};

struct SourceView {
  model::Source source{};
  bool current = false;           // the last reading succeeded, recently
  std::optional<Duration> age{};  // time since the last successful reading
  bool interrupted = false;       // corosync is busy, so the source will be read later
  std::optional<model::Failure> failure{};
};

struct Status {  // NOLINT(clang-analyzer-optin.performance.Padding): there is one for a request
  Moment now{};  // the clock for all times that are shown: on_clock(now, at)
  std::uint64_t generation = 0;
  std::shared_ptr<const model::Timeline> timeline{};

  Standing verdict = Standing::unknown;
  bool up = false;       // corosync answers; the verdict may still be unknown
  bool silent = false;   // corosync accepts connections, but does not answer
  std::string reason{};  // why the verdict is unknown, as a sentence without its full stop
  std::optional<model::Failure> failure{};  // the failed call behind the reason
  std::optional<model::Since> since{};
  std::optional<SteadyTime> confirmed_at{};  // the last time; only while it is not settled
  std::optional<bool> last_verdict{};        // whether this node was quorate at the last verdict
  std::optional<model::Length> loss_so_far{};

  std::optional<model::ClusterInfo> info{};
  std::optional<model::Crypto> crypto{};
  std::optional<model::NodeId> local_node{};
  std::optional<model::RingId> ring{};
  model::RedundantRings redundant_rings{};
  std::optional<bool> syncing{};
  bool is_settled = false;  // verdict and members are proven to hold (model/settlement.h)
  bool may_hang = false;    // corosync has missed a reading, and does not answer now; never settled
  std::optional<Duration> unsettled_for{};
  bool is_overdue = false;  // for longer than an ordinary change of the membership
  std::optional<std::size_t> members{};
  std::optional<VotesView> votes{};
  std::optional<bool> waiting_for_all{};
  std::optional<model::DeviceConfiguration> device{};  // also empty if none is configured
  std::size_t listed = 0;                              // in the node list
  std::vector<NodeView> nodes{};                       // by id
  std::vector<Warning> warnings{};
  std::optional<checks::Review> configuration{};
  std::vector<SourceView> sources{};

  std::uint64_t quorum_losses = 0;
  Duration without_quorum{};
  std::optional<model::Storage> storage{};  // empty if nothing is stored
  // The entries of earlier runs, with what this run knows of a loss that began there.
  model::Timeline::Entries earlier{};
  bool is_loss_earlier = false;  // the present one
};

// `waiting_since`: of the current call to corosync, if there is one.
// REQUIRES: `snapshot.timeline` is not null.
[[nodiscard]] Status status_of(const model::Snapshot& snapshot, Moment now,
                               std::optional<SteadyTime> waiting_since = {},
                               const checks::Policy& policy = {},
                               const model::Machine& machine = {});

// Adds the record, and a warning if it fails.
void add_storage(Status& status, model::Storage storage);

// Null if nothing is stored, or the record has not been read.
[[nodiscard]] const model::History* history_of(const Status& status);

// Calls `tell` for each entry, newest first. The second argument is the length of the loss of
// quorum in this entry, if that loss is not over yet.
template <class Tell>
void for_each_newest_first(const model::Timeline::Entries& entries,
                           std::optional<model::Length> loss_so_far, Tell tell) {
  std::for_each(entries.rbegin(), entries.rend(), [&](const auto& entry) {
    const bool lost = find_told(*entry, model::ChangeKind::quorum_lost) != nullptr;
    tell(*entry, lost ? std::exchange(loss_so_far, std::nullopt) : std::nullopt);
  });
}

// The same for the entries of this run.
template <class Tell>
void for_each_newest_first(const Status& status, Tell tell) {
  for_each_newest_first(status.timeline->entries(), status.loss_so_far, tell);
}

// The same for those of earlier runs.
template <class Tell>
void for_each_earlier(const Status& status, Tell tell) {
  for_each_newest_first(status.earlier, status.is_loss_earlier ? status.loss_so_far : std::nullopt,
                        tell);
}

// Whether quorum is lost if any member fails.
[[nodiscard]] bool needs_each_member(const Status& status);

// The node's name, or words that tell it from another node with that name.
[[nodiscard]] std::string unique_name(const Status& status, const NodeView& node);

// The name of the node, or its id if it has none.
[[nodiscard]] std::string label_of(const Status& status, model::NodeId id);

// The same for the exporter's own node, or "this node".
[[nodiscard]] std::string local_label(const Status& status);

}  // namespace corosync_exporter::status
