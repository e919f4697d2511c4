// SPDX-License-Identifier: Apache-2.0
#include "model/boot_clock.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace corosync_exporter::model {
namespace {

// NTP sets the clock within minutes of a boot.
constexpr std::chrono::minutes set_within{10};
// Twice as much as NTP allows a clock to drift.
constexpr int drifts_one_in = 1000;

}  // namespace

SystemTime moved(SystemTime time, Duration step) {
  constexpr SystemTime latest{std::chrono::years{230}};
  return time + std::clamp<Duration>(step, SystemTime{} - time, latest - time);
}

Told moved(Told told, Duration step) {
  told.at = on_record_clock(moved(on_clock(record_clock, told.at), step));
  return told;
}

BootClock::News BootClock::take(const RecordEntry& entry) {
  const SystemTime at = entry.stamp.at;
  // Without its id, each run may be in another boot.
  const bool may_be_new = entry.boot.empty() && is_about(entry, ChangeKind::exporter_started);
  News news{.is_new_boot = entry.boot != boot_};
  if (std::exchange(follows_gap_, false) || news.is_new_boot || may_be_new) {
    news.are_final = true;
    boot_ = entry.boot;
    booted_.reset();
  }
  if (const auto step = step_before(entry); step && !news.are_final) {
    news.are_final = !corrects(*step, at);
    news.correction = news.are_final ? Duration::zero() : *step;
    first_ = moved(first_, news.correction);
    set_ = at;
  }
  if (news.are_final) {
    last_boot_ = news.is_new_boot ? last_ : last_boot_;
    first_ = set_ = at;
  }
  last_ = at;
  return news;
}

// A step while no exporter ran shows at the next start.
std::optional<Duration> BootClock::step_before(const RecordEntry& entry) {
  if (entry.uptime) {
    const SystemTime booted = moved(entry.stamp.at, -*entry.uptime);
    const auto before = std::exchange(booted_, booted);
    return before ? step_between({.system = *before}, {.system = booted}) : std::nullopt;
  }
  const Change* const change = change_in(entry);
  if (change == nullptr || !is_clock_step(change->kind)) {
    return std::nullopt;
  }
  const Duration size = change->lasted.value_or(Duration::zero());
  const Duration step = change->kind == ChangeKind::clock_put_forward ? size : -size;
  if (booted_) {
    booted_ = moved(*booted_, step);
  }
  return step;
}

bool BootClock::corrects(Duration step, SystemTime at) const {
  const Duration ran = moved(at, -step) - set_;
  if (std::chrono::abs(step) < ran / drifts_one_in) {
    return false;
  }
  return step < Duration::zero() || ran <= set_within || first_ < last_boot_;
}

}  // namespace corosync_exporter::model
