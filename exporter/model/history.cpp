// SPDX-License-Identifier: Apache-2.0
#include "model/history.h"

#include <algorithm>
#include <iterator>
#include <variant>

#include "model/incident.h"

namespace corosync_exporter::model {
namespace {

bool is_about(const RecordEntry& entry, ChangeKind kind) {
  const Change* const change = change_in(entry);
  return change != nullptr && change->kind == kind;
}

// Each file begins with these, even before the start of a run.
bool is_head(const RecordEntry& entry) {
  return std::holds_alternative<Resets>(entry.what) || std::holds_alternative<Setup>(entry.what);
}

// A lost token that was read only after the departure that it explains would seem to follow it. The
// signs of that departure say it in the right order.
bool is_trouble(const Happened& happened) {
  const Change& change = happened.told.change;
  if (change.kind == ChangeKind::token_lost || change.kind == ChangeKind::consensus_timed_out) {
    return happened.place == Timeline::Place::new_entry;
  }
  return change.kind == ChangeKind::departure_observed || weight_of(change.kind) >= Weight::warning;
}

// The newest entries of both, within the limits of one timeline.
Timeline::Entries joined(Timeline::Entries entries, const Timeline::Entries& newer) {
  entries.insert(entries.end(), newer.begin(), newer.end());
  std::size_t subjects = 0;
  std::size_t count = 0;
  const auto too_old = std::find_if(entries.rbegin(), entries.rend(), [&](const auto& entry) {
    for (const Told& told : entry->told) {
      subjects += told.names.size();
    }
    return ++count > Timeline::most_entries || subjects > Timeline::most_subjects_in_all;
  });
  entries.erase(entries.begin(), too_old.base());
  return entries;
}

}  // namespace

std::optional<Told> Replay::take(const RecordEntry& entry) {
  auto end = end_before(entry);
  if (end) {
    run_.add(*end, Timeline::Place::new_entry);
  }
  if (const auto* const happened = std::get_if<Happened>(&entry.what)) {
    if (is_about(entry, ChangeKind::exporter_started)) {
      begin_run();
    }
    run_.add(happened->told, happened->place);
    follow_trouble(*happened);
  } else if (const auto* const resets = std::get_if<Resets>(&entry.what)) {
    count(*resets);
  } else if (const auto* const setup = std::get_if<Setup>(&entry.what)) {
    if (setup->node_id && !setup->node.empty()) {
      identity_ = {.cluster = setup->cluster,
                   .node_id = *setup->node_id,
                   .node = setup->node,
                   .nodes = setup->nodes.value_or(0)};
    }
  } else if (const auto* const found = std::get_if<ResetFound>(&entry.what)) {
    resets_ = with_incident(found->resets, resets_);
    boot_after_reset_ = entry.boot;
    before_reset_.clear();
    std::ranges::copy_if(trouble_, std::back_inserter(before_reset_), [&](const Told& told) {
      return std::chrono::abs(end->at - told.at) <= shortly_before;
    });
    trouble_.clear();
  }
  if (is_about(entry, ChangeKind::exporter_stopped) ||
      std::holds_alternative<ResetFound>(entry.what)) {
    last_.reset();
  } else if (!is_head(entry)) {
    last_ = {.stamp = entry.stamp, .boot = entry.boot};
  }
  return end;
}

std::optional<Told> Replay::end_before(const RecordEntry& entry) const {
  if (const auto* const found = std::get_if<ResetFound>(&entry.what)) {
    return Told{.at = on_record_clock(found->resets.newest->last_entry.at),
                .change = {.kind = ChangeKind::host_reset}};
  }
  if (is_about(entry, ChangeKind::exporter_started) && last_ && !entry.boot.empty() &&
      last_->boot == entry.boot) {
    return Told{.at = on_record_clock(last_->stamp.at),
                .change = {.kind = ChangeKind::exporter_killed}};
  }
  return std::nullopt;
}

std::optional<ResetFound> Replay::reset_before(const std::string& boot, SystemTime now) const {
  if (!last_ || last_->boot.empty() || boot.empty() || last_->boot == boot) {
    return std::nullopt;
  }
  Resets after{.counts = resets_.counts,
               .newest = Reset{.last_entry = last_->stamp, .detected = now}};
  ++after.counts[last_->stamp.quorum];
  return ResetFound{.resets = with_incident(std::move(after), resets_)};
}

History Replay::history() const {
  return {.resets = resets_,
          .identity = identity_,
          .before_reset = before_reset_,
          .earlier = joined(earlier_runs_, run_.entries())};
}

void Replay::count(const Resets& resets) {
  if (resets.counts != resets_.counts || !resets.newest || !resets_.newest) {
    resets_ = with_incident(resets, resets_);
    boot_after_reset_.clear();
    before_reset_.clear();
  } else if (resets.newest->by_watchdog) {
    resets_.newest->by_watchdog = true;
  }
}

// Each run has a timeline of its own, so that no entry combines changes of several runs.
void Replay::begin_run() {
  earlier_runs_ = joined(std::move(earlier_runs_), run_.entries());
  run_ = Timeline{SteadyTime{}};
}

// Trouble that ended with the return of quorum did not lead to a later reset.
void Replay::follow_trouble(const Happened& happened) {
  const Told& told = happened.told;
  if (told.change.kind == ChangeKind::quorum_regained) {
    trouble_.clear();
  } else if (is_trouble(happened)) {
    // A link that flaps must not displace all else.
    std::erase_if(trouble_, [&](const Told& old) {
      return old.change.kind == told.change.kind && old.change.nodes == told.change.nodes &&
             old.change.links == told.change.links;
    });
    trouble_.push_back(told);
    if (trouble_.size() > most_before_reset) {
      trouble_.pop_front();
    }
  }
}

}  // namespace corosync_exporter::model
