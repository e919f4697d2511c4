// SPDX-License-Identifier: Apache-2.0
// The 24 counters of a link's traffic, read with about 12 calls. Each call wakes corosync, and cmap
// has no bulk read. So knet's totals show which counters have moved:
//
// - Errors and retries are read only if their total has moved.
// - All pings and pongs have one size. Their bytes follow from their number, and probes of the MTU
//   are rare. If these assumptions do not give exactly the total of bytes, the rest is read.
//
// Threads: the collector's; it waits for corosync. Errors: those of `read`.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "base/whole_readings.h"
#include "model/facts.h"

namespace corosync_exporter::watch {

class LinkTraffic {
 public:
  // Reads a key of the link, such as "tx_ping_bytes". Empty if there is none.
  using Read = std::function<std::optional<std::uint64_t>(const std::string&)>;
  using Counters = std::map<model::Traffic, model::TrafficCounters>;

  // Empty if a counter is missing: corosync is removing the link.
  [[nodiscard]] Counters refresh(const Read& read, SteadyTime now);

 private:
  Counters last_;  // empty: everything is read
  WholeReadings whole_;
};

}  // namespace corosync_exporter::watch
