// SPDX-License-Identifier: Apache-2.0
// The newest changes in their order, with their times and the names that the nodes had then.
//
// The size is limited, whatever corosync announces: entries, nodes and links, and bytes of a name.
//
// Pure: the time is an argument. Threads: a plain value; the loop thread owns the current one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/changes.h"
#include "model/cluster_state.h"
#include "model/loss.h"

namespace corosync_exporter::model {

// A change and its time. `change` contains at most the first `Timeline::most_subjects` nodes or
// links; `more` is the number of the others. `names` has the names of these nodes, or of the nodes
// of these links, in the same order; a name is empty if the node has none. The names in `change`
// itself are moved here.
struct Told {
  SteadyTime at{};
  Change change{};
  std::vector<std::string> names{};
  std::size_t more = 0;
  // It was noticed after a pause of the exporter, so it may be this much older than `at`.
  std::optional<Duration> late_by{};
  std::optional<bool> quorate{};  // only of `connected`
  bool is_of_shutdown = false;    // the record shows that a clean shutdown of the machine caused it
  bool is_first_verdict = false;  // of a connection; Timeline::add sets it
  bool operator==(const Told&) const = default;
};
// Whether the exporter found it only when it could ask again, so it may be much older than `at`.
[[nodiscard]] bool may_be_older(const Told& told);
[[nodiscard]] Weight weight_of(const Told& told);

// Nodes may join before the exporter can read their names.
using Names = std::map<NodeId, std::string>;
[[nodiscard]] Names names_of(const ClusterState& state);
[[nodiscard]] bool lacks_names(const Told& told);
// The node of each element of `told.names`.
[[nodiscard]] NodeId node_at(const Told& told, std::size_t index);
[[nodiscard]] Told named(Told told, const Names& names);

// How much earlier than it was noticed the change stands: a silence begins with the last answer.
[[nodiscard]] Duration dated_back_by(const Change& change);

// `change`, which led to the state `after`, within the limits of a Told.
[[nodiscard]] Told told_of(const Change& change, const ClusterState& after, SteadyTime now);

// Related changes that happened together.
struct TimelineEntry {
  std::uint64_t number = 0;  // in the order in which they were noticed, from 1
  // Never empty, and contains each kind at most once. After a loss of quorum is over, `lasted` in
  // its change is its duration.
  std::vector<Told> told{};
  bool operator==(const TimelineEntry&) const = default;
};

// The change of this kind in the entry, or null.
[[nodiscard]] const Told* find_told(const TimelineEntry& entry, ChangeKind kind);

// Since when something is true. If `exact` is false, it may have begun earlier.
struct Since {
  SteadyTime at{};
  bool exact = false;
  bool operator==(const Since&) const = default;
};

class Timeline {
 public:
  static constexpr std::size_t most_entries = 256;
  static constexpr std::size_t most_subjects = 16;           // nodes or links of a change
  static constexpr std::size_t most_subjects_in_all = 1024;  // beyond, the oldest entries go
  static constexpr std::size_t most_name_bytes = 96;         // what is longer is cut

  explicit Timeline(SteadyTime begun) : begun_{begun}, unknown_since_{begun} {}

  // Adds `changes`, which one event caused and which led to the state `after`. REQUIRES for
  // `Place::newest_entry`: the newest entry has no change of the same kind.
  enum class Place { new_entry, newest_entry };
  void note(const std::vector<Change>& changes, const ClusterState& after, SteadyTime now,
            Place place);
  // Adds one change as it is, for example from the record. It begins a new entry if the newest one
  // already has a change of its kind. Returns it as the entry has it.
  Told add(Told told, Place place);

  // The entries, oldest first; no pointer is null. Copies of the timeline share them, because each
  // event makes a copy.
  using Entries = std::deque<std::shared_ptr<const TimelineEntry>>;
  [[nodiscard]] const Entries& entries() const { return entries_; }
  // Replaces each change by what `revision` makes of it. That must keep its nodes and links.
  using Revision = std::function<Told(Told)>;
  static void revise(Entries& entries, const Revision& revision);
  void revise(const Revision& revision) { revise(entries_, revision); }
  [[nodiscard]] bool lacks_names() const;
  [[nodiscard]] bool has_dropped() const { return made_ > entries_.size(); }  // its oldest entries

  // Gives the newest loss of quorum this length, unless it has one.
  void end_loss(Length length);
  // For a loss that a later run has continued. If the newest loss in `entries` is the one that
  // began at `began`, it gets the length `lasted`, or none while it lasts. Returns whether it is.
  static bool continue_loss(Entries& entries, SteadyTime began, std::optional<Duration> lasted);

  [[nodiscard]] SteadyTime begun() const { return begun_; }

  // Since when the current quorum verdict is true. It begins again after a time in which the state
  // was unknown. Valid while corosync is up; empty before the first verdict.
  [[nodiscard]] std::optional<Since> verdict_since() const { return verdict_since_; }
  // Before this time, nodes may have joined or left unseen, or at another time than was noted.
  [[nodiscard]] SteadyTime membership_exact_from() const { return membership_exact_from_; }
  // Since when corosync has been silent or not connected; if one followed the other, since the
  // first. Empty while corosync is up, and until the silence has been noted.
  [[nodiscard]] std::optional<SteadyTime> unknown_since() const { return unknown_since_; }

 private:
  void follow_gaps(const std::vector<Change>& changes, const ClusterState& after, SteadyTime now);
  void follow_silence(const ClusterState& after, SteadyTime now);
  void drop_oldest();

  SteadyTime begun_;
  Entries entries_;
  std::uint64_t made_ = 0;
  std::size_t subjects_ = 0;  // of all entries
  SteadyTime newest_word_;    // events may arrive in another order than that of their times
  std::optional<Since> verdict_since_;
  SteadyTime membership_exact_from_;
  std::optional<SteadyTime> unknown_since_;
};

}  // namespace corosync_exporter::model
