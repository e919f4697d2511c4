// SPDX-License-Identifier: Apache-2.0
// Lets corosync's counters go on after somebody has cleared them (corosync-cmapctl -C). Prometheus
// would notice that only if it saw a lower value, which one failure of a link already hides.
//
// Corosync clears a whole group of counters at once. A small one may be back at its old value by
// the next reading, so one that always grows shows the clearing: the tokens, or a link's pings.
//
// Pure. Threads: a value, for one run of corosync; the collector's.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>

#include "model/facts.h"

namespace corosync_exporter::watch {

class ClearedCounters {
 public:
  // Both take each reading, and replace its counters by their totals.
  void carry_on(model::Totem& totem);
  void carry_on(std::map<model::LinkId, model::LinkStatistics>& links);

 private:
  class Counter {
   public:
    [[nodiscard]] bool has_fallen(std::uint64_t count) const { return count < read_; }
    // Takes the count of the next reading, and returns the total.
    [[nodiscard]] std::uint64_t add(std::uint64_t count, bool was_cleared);

   private:
    std::uint64_t read_ = 0;
    std::uint64_t total_ = 0;
  };

  struct TrafficTotals {
    void carry_on(model::TrafficCounters& counts, bool was_cleared);

    Counter receive_bytes, receive_packets;
    Counter transmit_bytes, transmit_packets, transmit_errors, transmit_retries;
  };

  struct Link {
    void carry_on(model::LinkStatistics& link);

    bool counts_its_start = true;
    Counter downs{};
    Counter ups{};
    std::map<model::Traffic, TrafficTotals> traffic{};
  };

  std::map<std::string_view, Counter> totem_;  // by the key in totem_statistics.h
  std::map<model::LinkId, Link> links_;
};

}  // namespace corosync_exporter::watch
