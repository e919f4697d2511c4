// SPDX-License-Identifier: Apache-2.0
// How often each key of the statistics is read. Each poll reads what the verdict, an event, the
// record or may-stop needs. What only the metrics show has the slow pace.
//
// Constant. The keys are those of corosync's exec/stats.c; totem's are in totem_statistics.h.
#pragma once

#include <array>
#include <string_view>

#include "base/time.h"
#include "watch/checked_key.h"
#include "watch/timing.h"

namespace corosync_exporter::watch {

enum class Pace {
  first,  // by name at each poll, before the others, whose pace depends on it
  each_poll,
  in_trouble,     // at each poll while the samples of the record have values, otherwise slow
  slow,           // at every third poll, and whenever a ring forms or the link fails
  while_forming,  // it moves only between memb_state_gather_enter and memb_state_operational_enter
  if_needed,      // only if another value is in doubt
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
  bool has_token_apart = false;  // see model/settlement.h

  [[nodiscard]] bool is_due(Pace pace, bool is_slow_due) const {
    return pace == Pace::each_poll || (pace == Pace::in_trouble && is_in_trouble) ||
           ((pace == Pace::in_trouble || pace == Pace::slow) && is_slow_due);
  }
};

struct LinkPace {
  std::string_view key;
  Pace pace;
};

inline constexpr auto link_paces = std::to_array<LinkPace>({
    {"down_count", Pace::first},
    {"latency_ave", Pace::in_trouble},
    {"latency_samples", Pace::if_needed},
    {"up_count", Pace::slow},  // at each poll while the link may be down
    {"latency_max", Pace::slow},
    {"traffic", Pace::slow},  // all keys of link_traffic.h
});

using LinkKey = CheckedKey<link_paces>;

}  // namespace corosync_exporter::watch
