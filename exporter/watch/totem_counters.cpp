// SPDX-License-Identifier: Apache-2.0
#include "watch/totem_counters.h"

#include <utility>

#include "model/settlement.h"

namespace corosync_exporter::watch {
namespace {

// Beside those with Pace::first.
bool is_of_the_ring(const TotemStatistic& row) {
  const auto is = [&](TotemKey key) { return &key.row() == &row; };
  return is("firewall_enabled_or_nic_failure") || is("recovery_entered") ||
         is("recovery_token_lost");
}

// Where the token does not prove that messages arrive, these do.
bool is_of_the_messages(const TotemStatistic& row) {
  const auto is = [&](TotemKey key) { return &key.row() == &row; };
  return is("mcast_rx") || is("mcast_retx") || is("memb_merge_detect_rx");
}

}  // namespace

void TotemCounters::refresh(const Read& read, When when, Scope scope) {
  const SteadyTime now = when.now;
  // If a call fails, the next reading is a whole one.
  const bool was_forming = std::exchange(may_be_forming_, true);
  // In this order, a ring that is counted has all of its joins counted, too.
  const bool has_formed = update("operational_entered", read);
  const bool has_joined = update("memb_join_tx", read);
  const auto tokens = at("orf_token_rx");
  const bool has_token = update("orf_token_rx", read);
  const bool was_cleared = at("orf_token_rx") < tokens;
  const bool is_whole =
      whole_.is_due(now) || was_cleared || was_forming || has_formed || has_joined;
  const bool is_slow_due = is_whole || now - slow_read_ >= slow_after_;
  bool has_moved = false;
  for (const TotemStatistic& row : totem_statistics) {
    const bool is_proof = when.has_token_apart && is_of_the_messages(row);
    if (scope == Scope::of_the_ring && !is_of_the_ring(row) && !is_proof) {
      continue;
    }
    if (row.pace == Pace::while_forming && is_whole) {
      has_moved = update(row, read) || has_moved;
    } else if (is_proof || when.is_due(row.pace, is_slow_due)) {
      update(row, read);
    }
  }
  const bool has_merge_detects = is_slow_due && scope == Scope::all;
  if (!has_merge_detects && has_open_recovery()) {  // they show soon whether it is over
    update("memb_merge_detect_tx", read);
    update("memb_merge_detect_rx", read);
  }
  slow_read_ = is_slow_due ? now : slow_read_;
  // After a ring, the joins may belong to the next one. One more reading shows that.
  is_unfinished_ = model::is_forming(is_unfinished_, has_joined, has_formed);
  // Between the last join and the recovery, nothing moves, not even the token.
  may_be_forming_ = is_unfinished_ || has_joined || has_moved || (was_forming && !has_token);
}

bool TotemCounters::has_open_recovery() const {
  return at("recovery_entered") >
         at("operational_entered").value_or(0) + at("recovery_token_lost").value_or(0);
}

bool TotemCounters::update(const TotemStatistic& row, const Read& read) {
  const auto value = read(row);
  return std::exchange(values_[row.key], value) != value || !value;
}

}  // namespace corosync_exporter::watch
