// SPDX-License-Identifier: Apache-2.0
#include "model/history.h"

#include <algorithm>
#include <chrono>
#include <ranges>
#include <utility>
#include <variant>

#include "model/incident.h"

namespace corosync_exporter::model {
namespace {

constexpr std::size_t most_names = 1024;
// The exporter stops right after corosync.
constexpr std::chrono::minutes shutdown_lasts{1};

// Each file begins with these, even before the start of a run.
bool is_head(const RecordEntry& entry) {
  return std::holds_alternative<Resets>(entry.what) || std::holds_alternative<Setup>(entry.what);
}

// What a stop of corosync and of its quorum device looks like on their own node.
bool is_sign_of_stop(const Change& change, const std::optional<Identity>& self) {
  return change.kind == ChangeKind::disconnected || change.kind == ChangeKind::connection_failed ||
         change.kind == ChangeKind::source_failed ||
         (change.kind == ChangeKind::device_silent && self &&
          change.nodes == std::vector{self->node_id});
}

// The newest entries of both, within the limits of one timeline.
Timeline::Entries joined(Timeline::Entries entries, const Timeline::Entries& newer) {
  entries.insert(entries.end(), newer.begin(), newer.end());
  std::size_t subjects = 0;
  std::size_t count = 0;
  const auto too_old = std::ranges::find_if(entries | std::views::reverse, [&](const auto& entry) {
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
  // A loss that its run has not ended has lasted at least until that run last saw it.
  if (lost_for_ && (is_about(entry, ChangeKind::exporter_started) || entry.boot != boot_)) {
    run_.end_loss({.lasted = std::exchange(lost_for_, std::nullopt).value(), .is_at_least = true});
  }
  follow_clock(entry);
  follow_loss(entry);
  auto end = end_before(entry);
  if (const auto* const happened = std::get_if<Happened>(&entry.what)) {
    const Told& told = happened->told;
    if (end) {
      run_.add(*end, Timeline::Place::new_entry);
    }
    if (told.change.kind == ChangeKind::exporter_started) {
      begin_run();
    }
    newest_change_ = run_.add(told, happened->place);
    trouble_.take({.told = newest_change_, .place = happened->place});
    stopped_ =
        told.change.kind == ChangeKind::exporter_stopped ? std::optional{told.at} : std::nullopt;
    for (std::size_t i = 0; i < told.names.size(); ++i) {
      learn_name(node_at(told, i), told.names[i]);
    }
  } else if (const auto* const resets = std::get_if<Resets>(&entry.what)) {
    take_head(*resets);
  } else if (const auto* const setup = std::get_if<Setup>(&entry.what)) {
    take_setup(*setup);
  } else if (const auto* const found = std::get_if<ResetFound>(&entry.what);
             found != nullptr && end) {
    // It belongs to the boot before.
    const std::uint64_t number = final_.empty() ? 1 : final_.back()->number + 1;
    final_ = joined(
        std::move(final_),
        {std::make_shared<const TimelineEntry>(TimelineEntry{.number = number, .told = {*end}})});
    take_reset(found->resets, std::exchange(trouble_, {}).before(end->at));
    boot_after_reset_ = entry.boot;
    is_detected_final_ = false;
  }
  if (is_about(entry, ChangeKind::exporter_stopped) ||
      std::holds_alternative<ResetFound>(entry.what)) {
    last_.reset();
  } else if (!is_head(entry)) {
    last_ = {.stamp = entry.stamp, .boot = entry.boot};
  }
  return end;
}

void Replay::skip() {
  clock_.skip();
  last_.reset();
  stopped_.reset();
  open_loss_.reset();
  follows_gap_ = true;
}

void Replay::follow_clock(const RecordEntry& entry) {
  const BootClock::News& news = clock_news_ = clock_.take(entry);
  if (news.is_new_boot) {
    end_boot();
  }
  if (news.are_final) {
    begin_run();
    final_ = joined(std::move(final_), std::exchange(earlier_runs_, {}));
    is_detected_final_ = true;
  }
  if (news.correction == Duration::zero()) {
    return;
  }
  const auto move = [&](Told told) { return moved(std::move(told), news.correction); };
  Timeline::revise(earlier_runs_, move);
  run_.revise(move);
  trouble_.move(news.correction);
  if (last_) {
    last_->stamp.at = moved(last_->stamp.at, news.correction);
  }
  if (resets_.newest && !is_detected_final_) {
    resets_.newest->detected = moved(resets_.newest->detected, news.correction);
  }
}

void Replay::follow_loss(const RecordEntry& entry) {
  if (std::exchange(boot_, entry.boot) != entry.boot || entry.boot.empty()) {
    open_loss_.reset();
  }
  // A start writes these before it has asked corosync.
  if (is_head(entry) || is_about(entry, ChangeKind::exporter_started) ||
      std::holds_alternative<Unreadable>(entry.what)) {
    return;
  }
  const Stamp& stamp = entry.stamp;
  lost_for_ = stamp.lost_for ? stamp.lost_for : lost_for_;
  open_loss_.reset();
  if (stamp.lost_in && stamp.lost_for && stamp.lost_at) {
    open_loss_ = {.since = {.steady = *stamp.lost_at, .system = moved(stamp.at, -*stamp.lost_for)},
                  .ring = *stamp.lost_in};
  }
  if (const Change* const change = change_in(entry);
      change != nullptr && change->kind == ChangeKind::quorum_regained) {
    lost_for_.reset();
    if (change->lasted && !change->is_at_least) {
      const SteadyTime began = on_record_clock(moved(stamp.at, -*change->lasted));
      if (!Timeline::continue_loss(earlier_runs_, began, change->lasted)) {
        Timeline::continue_loss(final_, began, change->lasted);
      }
    }
  }
}

std::optional<Told> Replay::end_before(const RecordEntry& entry) const {
  if (const auto* const found = std::get_if<ResetFound>(&entry.what)) {
    return Told{.at = on_record_clock(found->resets.newest.value().last_entry.at),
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
  History history{.resets = resets_,
                  .identity = identity_,
                  .incident = incident_,
                  .earlier = joined(joined(final_, earlier_runs_), run_.entries()),
                  .open_loss = open_loss_};
  if (resets_.newest) {
    history.incident.back().reset = *resets_.newest;
  }
  const auto name = [this](Told told) { return named(std::move(told), names_); };
  Timeline::revise(history.earlier, name);
  for (ResetStory& story : history.incident) {
    std::ranges::transform(story.before, story.before.begin(), name);
  }
  return history;
}

// A head of format 1 may have times that no step of the clock has corrected. So the steps say more
// about `detected`, unless some are missing.
void Replay::take_head(const Resets& resets) {
  if (resets.counts != resets_.counts || !resets.newest || !resets_.newest) {
    take_reset(resets, {});
    boot_after_reset_.clear();
    is_detected_final_ = true;
    follows_gap_ = true;
  } else if (follows_gap_) {
    resets_.newest = resets.newest;
  } else if (resets.newest->by_watchdog) {
    resets_.newest->by_watchdog = true;
  }
}

void Replay::take_setup(const Setup& setup) {
  if (setup.node_id && !setup.node.empty()) {
    identity_ = {.cluster = setup.cluster,
                 .node_id = *setup.node_id,
                 .node = setup.node,
                 .nodes = setup.nodes.value_or(0)};
    learn_name(*setup.node_id, setup.node);
  }
  for (const auto& [id, name] : setup.names) {
    learn_name(id, name);
  }
}

void Replay::take_reset(const Resets& resets, Trouble::Account before) {
  if (resets_.newest) {
    incident_.back().reset = *resets_.newest;
  }
  resets_ = with_incident(resets, resets_);
  follows_gap_ = false;
  if (!resets_.incident) {
    incident_.clear();
  } else if (const Reset& first = resets_.incident->first;
             incident_.empty() || incident_.front().reset.last_entry != first.last_entry) {
    incident_ = {{.reset = first}};  // the files about it are gone
  }
  if (resets_.newest) {
    incident_.push_back({.number = in_a_row(resets_),
                         .before = std::move(before.signs),
                         .was_calm = before.was_calm});
  }
  if (incident_.size() > most_stories) {
    incident_.erase(incident_.begin() + 1);
  }
}

void Replay::learn_name(NodeId id, const std::string& name) {
  if (!name.empty() && (names_.size() < most_names || names_.contains(id))) {
    names_[id] = name;
  }
}

// Only the next boot shows that corosync ended because the machine was shut down.
void Replay::end_boot() {
  const auto stopped = std::exchange(stopped_, std::nullopt);
  if (!stopped) {
    return;
  }
  trouble_ = {};
  run_.revise([&](Told told) {
    told.is_of_shutdown = is_sign_of_stop(told.change, identity_) &&
                          std::chrono::abs(*stopped - told.at) <= shutdown_lasts;
    return told;
  });
}

// Each run has a timeline of its own, so that its entries have their own numbers.
void Replay::begin_run() {
  earlier_runs_ = joined(std::move(earlier_runs_), run_.entries());
  run_ = Timeline{SteadyTime{}};
}

}  // namespace corosync_exporter::model
