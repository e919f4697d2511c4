// SPDX-License-Identifier: Apache-2.0
// Lets corosync's counters go on after somebody has cleared them (corosync-cmapctl -C). Prometheus
// would notice that only if it saw a lower value, which one failure of a link already hides.
//
// Pure. Threads: a value, for one run of corosync; the collector's.
#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "model/facts.h"

namespace corosync_exporter::watch {

class ClearedCounters {
 public:
  // Both take each reading, and replace its counters by their totals.
  void carry_on(model::Totem& totem);
  void carry_on(std::map<model::LinkId, model::LinkStatistics>& links);

 private:
  // Counters that are cleared together. A small one may be back at its old value by the next
  // reading, so one that always grows stands witness.
  class Group {
   public:
    using Name = std::pair<int, int>;
    [[nodiscard]] bool has_fallen(Name name, std::uint64_t count) const;
    void carry_on(Name name, std::uint64_t& count, bool was_cleared);

   private:
    struct Counter {
      std::uint64_t read = 0;
      std::uint64_t total = 0;
    };
    std::map<Name, Counter> counters_;
  };

  struct Link {
    Group group{};
    bool counts_its_start = true;
  };

  Group totem_;
  std::map<model::LinkId, Link> links_;
};

}  // namespace corosync_exporter::watch
