// SPDX-License-Identifier: Apache-2.0
#include "watch/totem_counters.h"

#include <array>
#include <utility>

namespace corosync_exporter::watch {
namespace {

// The names in corosync's exec/stats.c; exec/totemsrp.c says when each moves.
constexpr auto independent_keys = std::to_array<std::string_view>(
    {"orf_token_tx", "orf_token_rx", "memb_merge_detect_tx", "memb_merge_detect_rx",
     "rx_msg_dropped", "mtt_rx_token", "avg_token_workload", "firewall_enabled_or_nic_failure"});

// Each new ring begins with join messages, and ends in the operational state.
constexpr auto signs_of_forming =
    std::to_array<std::string_view>({"memb_join_rx", "operational_entered"});
constexpr auto keys_of_forming = std::to_array<std::string_view>(
    {"memb_join_tx", "memb_commit_token_tx", "memb_commit_token_rx", "gather_entered",
     "commit_entered", "recovery_entered", "operational_token_lost", "gather_token_lost",
     "commit_token_lost", "recovery_token_lost", "consensus_timeouts"});

constexpr auto signs_of_sending =
    std::to_array<std::string_view>({"mcast_rx", "token_hold_cancel_rx"});
constexpr auto keys_of_sending = std::to_array<std::string_view>(
    {"mcast_tx", "mcast_retx", "token_hold_cancel_tx", "avg_backlog_calc"});

}  // namespace

void TotemCounters::refresh(const Read& read) {
  // If a call fails, the next reading is a whole one.
  const bool was_forming = std::exchange(was_forming_, true);
  const bool was_sending = std::exchange(was_sending_, true);
  update(independent_keys, read);
  bool is_forming = update(signs_of_forming, read);
  if (is_forming || was_forming) {
    is_forming = update(keys_of_forming, read) || is_forming;
  }
  bool is_sending = update(signs_of_sending, read) || is_forming;
  if (is_sending || was_sending) {
    // The backlog is an average, which falls after the last message.
    is_sending = update(keys_of_sending, read) || is_sending || at("avg_backlog_calc") != 0U;
  }
  was_forming_ = is_forming;
  was_sending_ = is_sending;
}

bool TotemCounters::update(std::span<const std::string_view> keys, const Read& read) {
  bool has_moved = false;
  for (const std::string_view key : keys) {
    const auto value = read(key);
    has_moved = std::exchange(values_[key], value) != value || !value || has_moved;
  }
  return has_moved;
}

}  // namespace corosync_exporter::watch
