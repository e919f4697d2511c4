// SPDX-License-Identifier: Apache-2.0
// Finds out which generation of corosync answers on a connection, and so which requests it knows.
//
// Corosync 2 does not compare the number of a request with the size of its table of handlers
// (exec/ipc_glue.c), so a newer request ends it with SIGSEGV. Corosync 3 refuses such a request.
// No request returns the version, and the client libraries may be of another one. So this reads
// keys that corosync creates before it accepts connections, and that no client can change.
//
// Every version from 2.4 on knows all requests of the exporter, except the three below.
//
// Threads: the collector's; it waits for corosync.
#pragma once

#include <string>
#include <string_view>

#include "config/keys.h"
#include "watch/cmap_reader.h"
#include "watch/error.h"

namespace corosync_exporter::watch {

enum class Generation { v2, v3_0, v3_1 };  // v3_1 includes all later versions

// REQUIRES: `icmap` reads CMAP_MAP_ICMAP. Throws CancelledError and CorosyncError, which is
// too_old() for a corosync that has the keys of no generation.
[[nodiscard]] Generation find_generation(CmapReader& icmap);

// Whether it is sure that corosync is older than 3.2, and so sends clear text by default from 3.0
// on. Only a running votequorum shows that. REQUIRES and throws the same.
[[nodiscard]] bool is_before_3_2(CmapReader& icmap);

[[nodiscard]] constexpr config::Dialect dialect_of(Generation generation) {
  return generation == Generation::v2 ? config::Dialect::v2 : config::Dialect::v3;
}

// The error for a corosync that the exporter cannot watch. `call` has shown it.
[[nodiscard]] CorosyncError too_old(std::string_view call);

// Whether both corosync and the client libraries (libraries.h) have
// ... cmap_initialize_map, from 3.0 on,
[[nodiscard]] bool has_statistics_map(Generation generation);
// ... quorum_model_initialize, from 3.1 on,
[[nodiscard]] bool has_quorum_model_v1(Generation generation);
// ... corosync_cfg_node_status_get, from 3.1.1 on. No key tells 3.1.0 from 3.1.1, so 3.1.0 gets
// this request, and refuses it (CfgReader::lacks_node_status).
[[nodiscard]] bool has_node_status(Generation generation);

// What comes before the node id in icmap's keys of each node that was ever a member.
[[nodiscard]] std::string members_prefix(Generation generation);

}  // namespace corosync_exporter::watch
