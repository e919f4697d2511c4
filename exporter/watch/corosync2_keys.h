// SPDX-License-Identifier: Apache-2.0
// Reads those values from icmap for which corosync 2 has other rules than corosync 3.
//
// Threads: the collector's; every function waits for corosync.
// Errors: CorosyncError, CancelledError.
#pragma once

#include <optional>

#include "model/facts.h"
#include "watch/cmap_reader.h"

namespace corosync_exporter::watch::corosync2 {

// Whether corosync.conf was reloaded since corosync started. Also right for 3.0.
[[nodiscard]] bool was_reloaded(CmapReader& icmap);

// Empty with a single ring, which corosync never marks as faulty.
[[nodiscard]] model::RedundantRings read_redundant_rings(CmapReader& icmap);

// The rings that run. Empty in corosync's first 1.5 s.
[[nodiscard]] std::optional<int> count_rings(CmapReader& icmap);

}  // namespace corosync_exporter::watch::corosync2
