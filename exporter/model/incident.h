// SPDX-License-Identifier: Apache-2.0
// Resets that follow each other within an hour are one incident. Often the first one has the cause,
// and the others are a loop of fencing. Pure.
#pragma once

#include <chrono>
#include <cstdint>

#include "model/record_entry.h"

namespace corosync_exporter::model {

inline constexpr std::chrono::hours incident_goes_on_for{1};

// `after` with its incident, if `before` has just one reset less. A stored incident stays.
[[nodiscard]] Resets with_incident(Resets after, const Resets& before);

// The number of resets of the newest incident; 0 before the first reset.
[[nodiscard]] std::uint64_t in_a_row(const Resets& resets);

}  // namespace corosync_exporter::model
