// SPDX-License-Identifier: Apache-2.0
// The card of the status page about the machine's newest incident, from its first reset on. It
// reports what was observed, and names no cause unless a watchdog does: fencing, a crash of the
// kernel and a power cut look the same. Pure.
#pragma once

#include <chrono>

#include "status/html.h"
#include "status/status.h"

namespace corosync_exporter::status {

// From the moment in which the exporter found the reset.
inline constexpr std::chrono::days reset_shown_for{7};

// A hidden section if there was no reset in that time.
[[nodiscard]] Html reset_card(const Status& status);

}  // namespace corosync_exporter::status
