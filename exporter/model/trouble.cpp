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

// Removes those of `gone` from `subjects`, and their names.
template <class Subject>
void remove_subjects(std::vector<Subject>& subjects, std::vector<std::string>& names,
                     const std::vector<Subject>& gone) {
  for (std::size_t i = subjects.size(); i-- > 0;) {
    if (std::ranges::contains(gone, subjects[i])) {
      subjects.erase(subjects.begin() + static_cast<std::ptrdiff_t>(i));
      names.erase(names.begin() + static_cast<std::ptrdiff_t>(i));
    }
  }
}

// What remains of `trouble` after `end`. A new connection has not seen what healed before it.
std::optional<Told> rest_of(Told trouble, const Change& end) {
  if (end.kind == ChangeKind::connected) {
    return std::nullopt;
  }
  if (end.kind != end_of(trouble.change.kind)) {
    return trouble;
  }
  remove_subjects(trouble.change.nodes, trouble.names, end.nodes);
  remove_subjects(trouble.change.links, trouble.names, end.links);
  const bool is_of_several = !end.nodes.empty() || !end.links.empty();
  const bool is_over = is_of_several ? trouble.names.empty() : has_subject_of(end, trouble.change);
  return is_over ? std::nullopt : std::optional{std::move(trouble)};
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
    return old.change.kind == change.kind && has_subject_of(old.change, change);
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

Trouble::Account Trouble::before(SteadyTime end) const {
  std::vector<Told> shown = open_within(just_before, end);
  if (std::ranges::none_of(shown, [&](const Told& told) { return end - told.at <= calm; })) {
    return {.signs = open_within(std::nullopt, end), .was_calm = true};
  }
  return {.signs = std::move(shown)};
}

std::vector<Told> Trouble::open_within(std::optional<Duration> time, SteadyTime end) const {
  const auto age_of = [&](const Told& told) { return std::chrono::abs(end - told.at); };
  std::vector<Told> shown;
  for (const Told& told : newest_) {
    const auto is_ended = [&](const Told& old) {
      return is_trouble(old.change) && rest_of(old, told.change) != old;
    };
    if (!is_trouble(told.change) && age_of(told) > time) {
      shown = rest_of(shown, told.change);
    } else if (is_trouble(told.change) || std::ranges::any_of(shown, is_ended)) {
      shown.push_back(told);
    }
  }
  // A stuck client does its harm at the next change of the membership, however late that comes.
  std::erase_if(shown, [&](const Told& told) {
    return age_of(told) > shortly_before && told.change.kind != ChangeKind::client_stuck;
  });
  // What is over at once, such as a pause, may still explain a trouble that followed it.
  std::erase_if(shown, [&, all = shown](const Told& told) {
    const auto follows = [&](const Told& other) {
      return time && end_of(other.change.kind) && other.at >= told.at && other.at - told.at <= calm;
    };
    return !end_of(told.change.kind) && age_of(told) > time && std::ranges::none_of(all, follows);
  });
  shown.erase(shown.begin(),
              shown.end() - static_cast<std::ptrdiff_t>(std::min(shown.size(), most_shown)));
  return shown;
}

}  // namespace corosync_exporter::model
