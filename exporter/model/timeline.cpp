// SPDX-License-Identifier: Apache-2.0
#include "model/timeline.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/utf8.h"

namespace corosync_exporter::model {
namespace {

std::string name_of(NodeId id, const ClusterState& state) {
  const auto node = state.nodes.find(id);
  return node != state.nodes.end() && node->second.name
             ? shortened(*node->second.name, Timeline::most_name_bytes)
             : "";
}

// Shortens the list to the length that a change may have, and returns the number of removed
// elements.
template <class Subject>
std::size_t cut(std::vector<Subject>& subjects) {
  const std::size_t kept = std::min(subjects.size(), Timeline::most_subjects);
  const std::size_t gone = subjects.size() - kept;
  subjects.resize(kept);
  subjects.shrink_to_fit();
  return gone;
}

std::size_t subjects_of(const TimelineEntry& entry) {
  std::size_t count = 0;
  for (const Told& told : entry.told) {
    count += told.names.size();
  }
  return count;
}

// Lets `revise` change the newest loss, and keeps that if it returns true.
template <class Revise>
bool revise_newest_loss(Timeline::Entries& entries, Revise revise) {
  const auto entry = std::find_if(entries.rbegin(), entries.rend(), [](const auto& candidate) {
    return find_told(*candidate, ChangeKind::quorum_lost) != nullptr;
  });
  if (entry == entries.rend()) {
    return false;
  }
  TimelineEntry revised = **entry;
  if (!revise(*std::ranges::find(revised.told, ChangeKind::quorum_lost,
                                 [](const Told& said) { return said.change.kind; }))) {
    return false;
  }
  *entry = std::make_shared<const TimelineEntry>(std::move(revised));
  return true;
}

// Whether all other members have left and joined in one step, as they do for a node that was
// paused.
bool was_alone(const std::vector<Change>& changes, const ClusterState& after) {
  const auto left = std::ranges::find(changes, ChangeKind::nodes_left, &Change::kind);
  const auto joined = std::ranges::find(changes, ChangeKind::nodes_joined, &Change::kind);
  return left != changes.end() && joined != changes.end() && after.present &&
         after.present->membership &&
         joined->nodes.size() + 1 == after.present->membership->members.size();
}

}  // namespace

Duration dated_back_by(const Change& change) {
  return change.kind == ChangeKind::fell_silent ? change.lasted.value_or(Duration{}) : Duration{};
}

Told told_of(const Change& change, const ClusterState& after, SteadyTime now) {
  Told fresh{.at = now - dated_back_by(change), .change = change};
  if (const SteadyTime seen = seen_until(after, now);
      seen < now && change.kind != ChangeKind::fell_silent) {
    fresh.late_by = now - seen;
  }
  if (change.kind == ChangeKind::connected && after.present && after.present->verdict) {
    fresh.quorate = after.present->verdict->quorate;
  }
  fresh.more = cut(fresh.change.nodes) + cut(fresh.change.links);
  const auto its_own = std::exchange(fresh.change.names, {});
  for (std::size_t i = 0; i < fresh.change.nodes.size(); ++i) {
    fresh.names.push_back(i < its_own.size() ? shortened(its_own[i], Timeline::most_name_bytes)
                                             : name_of(fresh.change.nodes[i], after));
  }
  for (const auto& [id, number] : fresh.change.links) {
    fresh.names.push_back(name_of(id, after));
  }
  return fresh;
}

bool may_be_older(const Told& told) {
  return told.is_first_verdict || (told.change.is_at_least && !told.change.lasted);
}

// Each corosync starts without quorum, so that is neither good nor a warning.
Weight weight_of(const Told& told) {
  return told.is_of_shutdown || told.quorate == false ? Weight::info : weight_of(told.change);
}

Names names_of(const ClusterState& state) {
  Names names;
  for (const auto& [id, node] : state.nodes) {
    if (node.name) {
      names[id] = name_of(id, state);
    }
  }
  return names;
}

bool lacks_names(const Told& told) { return std::ranges::any_of(told.names, &std::string::empty); }

NodeId node_at(const Told& told, std::size_t index) {
  return told.change.links.empty() ? told.change.nodes[index] : told.change.links[index].first;
}

Told named(Told told, const Names& names) {
  for (std::size_t i = 0; i < told.names.size(); ++i) {
    if (const auto name = names.find(node_at(told, i));
        told.names[i].empty() && name != names.end()) {
      told.names[i] = name->second;
    }
  }
  return told;
}

const Told* find_told(const TimelineEntry& entry, ChangeKind kind) {
  const auto found =
      std::ranges::find(entry.told, kind, [](const Told& said) { return said.change.kind; });
  return found != entry.told.end() ? &*found : nullptr;
}

void Timeline::note(const std::vector<Change>& changes, const ClusterState& after, SteadyTime now,
                    Place place) {
  if (changes.empty()) {
    return;
  }
  now = std::max(now, newest_word_);
  newest_word_ = now;
  follow_gaps(changes, after, now);
  follow_silence(after, now);
  for (const Change& change : changes) {
    add(told_of(change, after, now), std::exchange(place, Place::newest_entry));
  }
}

Told Timeline::add(Told told, Place place) {
  if (told.change.kind == ChangeKind::quorum_regained) {
    end_loss({.lasted = told.change.lasted.value_or(Duration{}),
              .is_at_least = told.change.is_at_least});
  }
  TimelineEntry newest;
  if (place == Place::newest_entry && !entries_.empty() &&
      find_told(*entries_.back(), told.change.kind) == nullptr) {
    newest = *entries_.back();
    entries_.pop_back();
  } else {
    newest.number = ++made_;
  }
  // Corosync sends its first verdict after its first node list, so that verdict ends the
  // connecting.
  told.is_first_verdict =
      is_verdict(told.change.kind) && find_told(newest, ChangeKind::connected) != nullptr;
  subjects_ += told.names.size();
  auto later = entries_.end();
  while (dated_back_by(told.change) > Duration::zero() && later != entries_.begin() &&
         (*std::prev(later))->told.front().at > told.at) {
    --later;
  }
  newest.told.push_back(told);
  entries_.insert(later, std::make_shared<const TimelineEntry>(std::move(newest)));
  drop_oldest();
  return told;
}

void Timeline::revise(Entries& entries, const Revision& revision) {
  for (auto& entry : entries) {
    TimelineEntry revised = *entry;
    for (Told& told : revised.told) {
      told = revision(std::move(told));
    }
    if (revised != *entry) {
      entry = std::make_shared<const TimelineEntry>(std::move(revised));
    }
  }
}

bool Timeline::lacks_names() const {
  return std::ranges::any_of(entries_, [](const auto& entry) {
    return std::ranges::any_of(entry->told, model::lacks_names);
  });
}

void Timeline::drop_oldest() {
  while (entries_.size() > most_entries || subjects_ > most_subjects_in_all) {
    subjects_ -= subjects_of(*entries_.front());
    entries_.pop_front();
  }
}

void Timeline::end_loss(Length length) {
  revise_newest_loss(entries_, [&](Told& loss) {
    loss.change.is_at_least = length.is_at_least;
    return !std::exchange(loss.change.lasted, length.lasted);
  });
}

bool Timeline::continue_loss(Entries& entries, SteadyTime began, std::optional<Duration> lasted) {
  constexpr std::chrono::seconds inaccuracy{1};  // of times from two clocks
  return revise_newest_loss(entries, [&](Told& loss) {
    loss.change.lasted = lasted;
    loss.change.is_at_least = false;
    return loss.at >= began - inaccuracy && loss.at <= began + inaccuracy;
  });
}

void Timeline::follow_gaps(const std::vector<Change>& changes, const ClusterState& after,
                           SteadyTime now) {
  bool follows_gap = was_alone(changes, after);
  bool flips = false;
  for (const Change& change : changes) {
    follows_gap |= change.kind == ChangeKind::connected || change.kind == ChangeKind::answers_again;
    flips |= is_verdict(change.kind);
  }
  // If the verdict differs after a gap, it changed at an unknown time in between.
  const bool is_late = seen_until(after, now) < now;
  if (follows_gap || flips) {
    verdict_since_ = Since{.at = now, .exact = !follows_gap && !is_late};
  }
  if (is_late && std::ranges::any_of(changes, is_membership, &Change::kind)) {
    membership_exact_from_ = now + Duration{1};
  } else if (follows_gap) {
    membership_exact_from_ = now;
  }
}

void Timeline::follow_silence(const ClusterState& after, SteadyTime now) {
  if (is_up(after, now)) {
    unknown_since_.reset();
  } else if (!unknown_since_ && !is_silence_unconfirmed(after, now)) {
    // An earlier time stays, for example if the connection is lost after a silence.
    unknown_since_ = is_silent(after, now) ? after.present->last_word : now;
  }
}

}  // namespace corosync_exporter::model
