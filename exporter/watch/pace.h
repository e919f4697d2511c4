// SPDX-License-Identifier: Apache-2.0
// How often each key of the statistics is read. Each poll reads what the verdict, an event, the
// record or may-stop needs. What only the metrics show has the slow pace.
//
// Constant. The names are those of corosync's exec/stats.c.
#pragma once

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "base/time.h"
#include "watch/timing.h"

namespace corosync_exporter::watch {

enum class Pace {
  first,  // at each poll, before the others, whose pace depends on it
  each_poll,
  in_trouble,     // at each poll while the samples of the record have values, otherwise slow
  slow,           // at every third poll, and whenever a ring forms or the link fails
  while_forming,  // it moves only between memb_state_gather_enter and memb_state_operational_enter
};

inline constexpr int slow_every = 3;

// The age from which a poll reads a slow key.
[[nodiscard]] inline Duration slow_after(const Timing& timing) {
  return timing.has_slow_pace ? timing.poll_interval * slow_every - timing.poll_interval / 2
                              : Duration::zero();
}

struct When {
  SteadyTime now{};
  bool is_in_trouble = false;

  [[nodiscard]] bool is_due(Pace pace, bool is_slow_due) const {
    return pace == Pace::each_poll || (pace == Pace::in_trouble && is_in_trouble) ||
           ((pace == Pace::in_trouble || pace == Pace::slow) && is_slow_due);
  }
};

using KeyPace = std::pair<std::string_view, Pace>;

inline constexpr auto totem_paces = std::to_array<KeyPace>({
    {"operational_entered", Pace::first},
    {"memb_join_tx", Pace::first},
    {"orf_token_rx", Pace::first},
    {"firewall_enabled_or_nic_failure", Pace::each_poll},
    {"mcast_tx", Pace::each_poll},
    {"mcast_rx", Pace::each_poll},
    {"mcast_retx", Pace::each_poll},
    {"mtt_rx_token", Pace::in_trouble},
    {"closed", Pace::each_poll},  // connections of clients
    {"active", Pace::slow},       // the same
    {"orf_token_tx", Pace::slow},
    {"memb_merge_detect_tx", Pace::slow},
    {"memb_merge_detect_rx", Pace::slow},
    {"memb_join_rx", Pace::slow},
    {"memb_commit_token_rx", Pace::slow},
    {"token_hold_cancel_tx", Pace::slow},
    {"token_hold_cancel_rx", Pace::slow},
    {"rx_msg_dropped", Pace::slow},
    {"avg_token_workload", Pace::slow},
    {"avg_backlog_calc", Pace::slow},
    {"memb_commit_token_tx", Pace::while_forming},
    {"gather_entered", Pace::while_forming},
    {"commit_entered", Pace::while_forming},
    {"operational_token_lost", Pace::while_forming},
    {"gather_token_lost", Pace::while_forming},
    {"commit_token_lost", Pace::while_forming},
    {"recovery_token_lost", Pace::while_forming},
    {"consensus_timeouts", Pace::while_forming},
    // After the counters of its ends, so that a recovery that is going on never seems to be over.
    {"recovery_entered", Pace::while_forming},
});

inline constexpr auto link_paces = std::to_array<KeyPace>({
    {"down_count", Pace::first},
    {"latency_ave", Pace::in_trouble},
    {"up_count", Pace::slow},  // at each poll while the link may be down
    {"latency_max", Pace::slow},
    {"traffic", Pace::slow},  // all keys of link_traffic.h
});

[[nodiscard]] inline Pace pace_of(std::string_view key_of_a_link) {
  return std::ranges::find(link_paces, key_of_a_link, &KeyPace::first)->second;
}

}  // namespace corosync_exporter::watch
