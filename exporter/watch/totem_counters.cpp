// SPDX-License-Identifier: Apache-2.0
#include "watch/totem_counters.h"

#include <array>
#include <utility>

namespace corosync_exporter::watch {
namespace {

// The names in corosync's exec/stats.c; exec/totemsrp.c says when each moves.
constexpr auto independent_keys = std::to_array<std::string_view>(
    {"orf_token_tx", "orf_token_rx", "memb_merge_detect_tx", "memb_merge_detect_rx", "memb_join_rx",
     "memb_commit_token_rx", "mcast_tx", "mcast_rx", "mcast_retx", "token_hold_cancel_tx",
     "token_hold_cancel_rx", "rx_msg_dropped", "mtt_rx_token", "avg_token_workload",
     "avg_backlog_calc", "firewall_enabled_or_nic_failure"});

// These move only between memb_state_gather_enter, which sends a join, and
// memb_state_operational_enter.
constexpr auto keys_of_forming = std::to_array<std::string_view>(
    {"memb_commit_token_tx", "gather_entered", "commit_entered", "recovery_entered",
     "operational_token_lost", "gather_token_lost", "commit_token_lost", "recovery_token_lost",
     "consensus_timeouts"});

}  // namespace

void TotemCounters::refresh(const Read& read, SteadyTime now) {
  // If a call fails, the next reading is a whole one.
  const bool was_forming = std::exchange(may_be_forming_, true);
  // In this order, a ring that is counted has all of its joins counted, too.
  const bool has_formed = update("operational_entered", read);
  const bool has_joined = update("memb_join_tx", read);
  for (const std::string_view key : independent_keys) {
    update(key, read);
  }
  bool has_moved = false;
  if (whole_.is_due(now) || was_forming || has_formed || has_joined) {
    for (const std::string_view key : keys_of_forming) {
      has_moved = update(key, read) || has_moved;
    }
  }
  // After a ring, the joins may belong to the next one. One more reading shows that.
  is_unfinished_ = !has_formed && (is_unfinished_ || has_joined);
  may_be_forming_ = is_unfinished_ || has_joined || has_moved;
}

bool TotemCounters::update(std::string_view key, const Read& read) {
  const auto value = read(key);
  return std::exchange(values_[key], value) != value || !value;
}

}  // namespace corosync_exporter::watch
