// SPDX-License-Identifier: Apache-2.0
#include "model/timeline.h"

#include <algorithm>
#include <iterator>
#include <limits>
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

// ---- Repetition --------------------------------------------------------------------------------

// One round of a crash loop may consist of several entries, and some rounds lack some of them. So
// the search for a repetition covers this number of entries.
constexpr std::size_t most_alternating = 32;
// A change that repeats after a longer time gets its own entry.
constexpr std::chrono::hours repeats_within{1};

// The time of the entry; if it combines several, the time of the last one.
SteadyTime last_begun(const TimelineEntry& entry) {
  return entry.count > 1 ? entry.told.front().last : entry.told.front().at;
}

bool are_alike(const Told& one, const Told& other) {
  if (one.change.kind != other.change.kind) {
    return false;
  }
  Change change = other.change;
  change.lasted = one.change.lasted;
  change.times = one.change.times;
  change.sent = one.change.sent;
  return one.change == change && one.names == other.names && one.more == other.more;
}

bool are_alike(const TimelineEntry& one, const TimelineEntry& other) {
  return std::ranges::equal(one.told, other.told,
                            [](const Told& a, const Told& b) { return are_alike(a, b); });
}

bool repeats(const TimelineEntry& earlier, const TimelineEntry& later) {
  return are_alike(earlier, later) && last_begun(later) - last_begun(earlier) <= repeats_within;
}

// A damaged record may have any amounts, so the total has a limit.
template <class Amount>
void add_to(std::optional<Amount>& total, std::optional<Amount> amount, Amount most) {
  if (amount) {
    total = std::min(total.value_or(Amount{}), most - *amount) + *amount;
  }
}

// Combines two entries that differ only in their times.
TimelineEntry merged(TimelineEntry earlier, const TimelineEntry& later) {
  for (std::size_t i = 0; i < earlier.told.size(); ++i) {
    Told& into = earlier.told[i];
    const Told& from = later.told[i];
    into.last = later.count > 1 ? from.last : from.at;
    add_to(into.change.lasted, from.change.lasted, Timeline::longest);
    add_to(into.change.times, from.change.times, std::numeric_limits<std::uint64_t>::max());
    add_to(into.change.sent, from.change.sent, std::numeric_limits<std::uint64_t>::max());
  }
  earlier.count += later.count;
  return earlier;
}

// ---- Losses of quorum --------------------------------------------------------------------------

// The changes of quorum in the entry, in their order.
std::vector<ChangeKind> verdicts_in(const TimelineEntry& entry) {
  std::vector<ChangeKind> kinds;
  for (const Told& told : entry.told) {
    if (is_verdict(told.change.kind)) {
      kinds.push_back(told.change.kind);
    }
  }
  return kinds;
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

Told told_of(const Change& change, const ClusterState& after, SteadyTime now) {
  Told fresh{.at = now, .change = change};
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

Weight weight_of(const Told& told) {
  return told.is_of_shutdown ? Weight::info : weight_of(told.change);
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
  follow_verdict(changes, after, now);
  follow_silence(after, now);
  for (const Change& change : changes) {
    add(told_of(change, after, now), std::exchange(place, Place::newest_entry));
  }
}

void Timeline::add(Told told, Place place) {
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
    fold_repetition();
    newest.number = ++made_;
  }
  subjects_ += told.names.size();
  newest.told.push_back(std::move(told));
  entries_.push_back(std::make_shared<const TimelineEntry>(std::move(newest)));
  drop_oldest();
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

// Called when a new entry begins, so the newest entry is complete. If the same entry already exists
// twice, at intervals of less than `repeats_within`, these two become one.
void Timeline::fold_repetition() {
  if (entries_.empty()) {
    return;
  }
  if (!verdicts_in(*entries_.back()).empty()) {
    fold_losses();
    return;
  }
  const auto end =
      entries_.rbegin() + static_cast<std::ptrdiff_t>(std::min(entries_.size(), most_alternating));
  const auto before = [end](Entries::reverse_iterator later) {
    const auto found = std::find_if(
        std::next(later), end, [&](const auto& earlier) { return are_alike(*earlier, **later); });
    return found != end && repeats(**found, **later) ? found : end;
  };
  const auto second = before(entries_.rbegin());
  const auto first = second != end ? before(second) : end;
  if (first != end) {
    fold(static_cast<std::size_t>(entries_.rend() - first) - 1,
         static_cast<std::size_t>(entries_.rend() - second) - 1);
  }
}

// The same for a round of entries from a loss to its end. No other change of quorum may lie between
// the three rounds, or an end would stand before its loss.
void Timeline::fold_losses() {
  if (verdicts_in(*entries_.back()).back() != ChangeKind::quorum_regained) {
    return;
  }
  std::vector<std::size_t> found;  // the entries with a change of quorum, newest first
  std::size_t round = 0;           // how many of them belong to the newest round
  for (std::size_t back = 1; back <= std::min(entries_.size(), most_alternating); ++back) {
    if (const auto verdicts = verdicts_in(*entries_[entries_.size() - back]); !verdicts.empty()) {
      found.push_back(entries_.size() - back);
      round = round == 0 && verdicts.front() == ChangeKind::quorum_lost ? found.size() : round;
    }
  }
  if (found.size() < 3 * round) {
    return;
  }
  for (std::size_t i = 0; i < 2 * round; ++i) {
    if (!repeats(*entries_[found[i + round]], *entries_[found[i]])) {
      return;
    }
  }
  for (std::size_t i = round; i < 2 * round; ++i) {
    fold(found[i + round], found[i]);
  }
}

void Timeline::fold(std::size_t earlier, std::size_t later) {
  entries_[earlier] =
      std::make_shared<const TimelineEntry>(merged(*entries_[earlier], *entries_[later]));
  subjects_ -= subjects_of(*entries_[later]);
  entries_.erase(entries_.begin() + static_cast<std::ptrdiff_t>(later));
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

void Timeline::follow_verdict(const std::vector<Change>& changes, const ClusterState& after,
                              SteadyTime now) {
  bool follows_gap = was_alone(changes, after);
  bool flips = false;
  for (const Change& change : changes) {
    follows_gap |= change.kind == ChangeKind::connected || change.kind == ChangeKind::answers_again;
    flips |= is_verdict(change.kind);
  }
  // If the verdict differs after a gap, it changed at an unknown time in between.
  if (follows_gap || flips) {
    verdict_since_ = Since{.at = now, .exact = !follows_gap};
  }
}

void Timeline::follow_silence(const ClusterState& after, SteadyTime now) {
  if (is_up(after, now)) {
    unknown_since_.reset();
  } else if (!unknown_since_ && !is_silence_unconfirmed(after, now)) {
    // An earlier time stays, for example if the connection is lost after a silence.
    unknown_since_ = is_silent(after, now) ? silent_since(after) : now;
  }
}

}  // namespace corosync_exporter::model
