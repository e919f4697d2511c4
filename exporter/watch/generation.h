// SPDX-License-Identifier: Apache-2.0
// Finds out which generation of corosync answers on a connection, and so which requests it knows.
//
// Corosync 2 does not compare the number of a request with the size of its table of handlers
// (exec/ipc_glue.c), so a newer request ends it with SIGSEGV. Corosync 3 refuses such a request.
// No request returns the version, and the client libraries may be of another one. So this reads
// keys that corosync creates before it accepts connections, and that no client can change.
//
// | request                        | since |
// | cmap_initialize_map            | 3.0.0 |
// | quorum_model_initialize, V1    | 3.1.0 |
// | corosync_cfg_node_status_get   | 3.1.1 |
//
// Every version from 2.4 on knows all other requests that the exporter sends. No key tells 3.1.0
// from 3.1.1; CfgReader copes with its refusal.
//
// Threads: the collector's; it waits for corosync.
#pragma once

#include <string_view>

#include "watch/cmap_reader.h"
#include "watch/error.h"

namespace corosync_exporter::watch {

enum class Generation { v2, v3_0, v3_1 };  // v3_1 includes all later versions

// REQUIRES: `icmap` reads CMAP_MAP_ICMAP. Throws CancelledError and CorosyncError, which is
// too_old() for a corosync that has the keys of no generation.
[[nodiscard]] Generation find_generation(CmapReader& icmap);

// The error for a corosync that the exporter cannot watch. `call` has shown it.
[[nodiscard]] CorosyncError too_old(std::string_view call);

}  // namespace corosync_exporter::watch
