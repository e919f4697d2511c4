// SPDX-License-Identifier: Apache-2.0
#include "model/incident.h"

#include <algorithm>

namespace corosync_exporter::model {
namespace {

// If the machine came back with a clock that was behind, only the time for which it ran is known.
Duration time_between(const Reset& earlier, const Reset& later) {
  return std::max(later.last_entry.at - earlier.last_entry.at,
                  std::chrono::abs(later.last_entry.at - earlier.detected));
}

}  // namespace

Resets with_incident(Resets after, const Resets& before) {
  if (!after.incident && after.newest && before.newest && total_of(after) == total_of(before) + 1 &&
      time_between(*before.newest, *after.newest) <= incident_goes_on_for) {
    after.incident = Incident{.resets = in_a_row(before) + 1,
                              .first = before.incident ? before.incident->first : *before.newest};
  }
  return after;
}

std::uint64_t in_a_row(const Resets& resets) {
  if (resets.incident) {
    return resets.incident->resets;
  }
  return resets.newest ? 1 : 0;
}

}  // namespace corosync_exporter::model
