// SPDX-License-Identifier: Apache-2.0
#include "model/trouble.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "model/boot_clock.h"

namespace corosync_exporter::model {
namespace {

constexpr std::size_t most_remembered = 64;

// A lost token that was read only after the departure that it explains would seem to follow it. The
// signs of that departure say it in the right order.
bool is_said_by_departure(const Happened& happened) {
  const ChangeKind kind = happened.told.change.kind;
  return (kind == ChangeKind::token_lost || kind == ChangeKind::consensus_timed_out) &&
         happened.place != Timeline::Place::new_entry;
}

bool is_trouble(const Change& change) {
  return change.kind == ChangeKind::departure_observed || weight_of(change) >= Weight::warning;
}

bool may_end_trouble(const Change& change) {
  return weight_of(change) == Weight::good || change.kind == ChangeKind::reloaded;
}

bool is_end_of(const Change& end, const Change& trouble) {
  using enum ChangeKind;
  static constexpr auto ends = std::to_array<std::pair<ChangeKind, ChangeKind>>({
      {answers_again, fell_silent},
      {nodes_joined, nodes_left},
      {nodes_joined, departure_observed},
      {nodes_joined, token_lost},
      {nodes_joined, consensus_timed_out},
      {source_recovered, source_failed},
      {links_up, links_down},
      {mtu_rose, mtu_fell},
      {device_votes, device_silent},
      {membership_settled, membership_unsettled},
      {membership_settled, sync_stuck},
      {network_fault_over, network_fault},
      {client_stuck_over, client_stuck},
      {ring_recovered, ring_faulty},
      {reloaded, reload_failed},
  });
  return std::ranges::find(ends, std::pair{end.kind, trouble.kind}) != ends.end() &&
         end.source == trouble.source && end.ring == trouble.ring && end.process == trouble.process;
}

// Removes those of `gone` from `subjects`, and their names.
template <class Subject>
void remove_subjects(std::vector<Subject>& subjects, std::vector<std::string>& names,
                     const std::vector<Subject>& gone) {
  for (std::size_t i = subjects.size(); i-- > 0;) {
    if (std::ranges::find(gone, subjects[i]) != gone.end()) {
      subjects.erase(subjects.begin() + static_cast<std::ptrdiff_t>(i));
      names.erase(names.begin() + static_cast<std::ptrdiff_t>(i));
    }
  }
}

// What remains of `trouble` after `end`. A new connection has not seen what healed before it.
std::optional<Told> rest_of(Told trouble, const Change& end) {
  if (end.kind == ChangeKind::connected || end.kind == ChangeKind::quorum_regained) {
    return std::nullopt;
  }
  if (!is_end_of(end, trouble.change)) {
    return trouble;
  }
  remove_subjects(trouble.change.nodes, trouble.names, end.nodes);
  remove_subjects(trouble.change.links, trouble.names, end.links);
  return trouble.names.empty() ? std::nullopt : std::optional{std::move(trouble)};
}

std::vector<Told> rest_of(const std::vector<Told>& troubles, const Change& end) {
  std::vector<Told> rests;
  for (const Told& trouble : troubles) {
    if (auto rest = rest_of(trouble, end)) {
      rests.push_back(*std::move(rest));
    }
  }
  return rests;
}

}  // namespace

void Trouble::take(const Happened& happened) {
  const Change& change = happened.told.change;
  if (is_said_by_departure(happened) || !(is_trouble(change) || may_end_trouble(change))) {
    return;
  }
  // A link that flaps must not displace all else.
  std::erase_if(newest_, [&](const Told& old) {
    return old.change.kind == change.kind && old.change.nodes == change.nodes &&
           old.change.links == change.links && old.change.source == change.source &&
           old.change.ring == change.ring;
  });
  newest_.push_back(happened.told);
  if (newest_.size() > most_remembered) {
    newest_.pop_front();
  }
}

void Trouble::move(Duration step) {
  for (Told& told : newest_) {
    told = moved(told, step);
  }
}

std::vector<Told> Trouble::before(SteadyTime end) const {
  std::vector<Told> shown;
  for (const Told& told : newest_) {
    const Duration age = std::chrono::abs(end - told.at);
    if (age > shortly_before) {
      continue;
    }
    const auto is_ended = [&](const Told& old) {
      return is_trouble(old.change) && rest_of(old, told.change) != old;
    };
    if (!is_trouble(told.change) && age > just_before) {
      shown = rest_of(shown, told.change);
    } else if (is_trouble(told.change) || std::ranges::any_of(shown, is_ended)) {
      shown.push_back(told);
    }
  }
  shown.erase(shown.begin(),
              shown.end() - static_cast<std::ptrdiff_t>(std::min(shown.size(), most_shown)));
  return shown;
}

}  // namespace corosync_exporter::model
