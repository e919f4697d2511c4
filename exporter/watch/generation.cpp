// SPDX-License-Identifier: Apache-2.0
#include "watch/generation.h"

#include "watch/libraries.h"

namespace corosync_exporter::watch {

Generation find_generation(CmapReader& icmap) {
  // Only corosync 2 has its statistics in this map. It is the one that a mistake would crash, so it
  // is tested first, and corosync 3 needs a proof of its own.
  if (icmap.number("runtime.totem.pg.mrp.srp.mtt_rx_token")) {
    if (icmap.number("runtime.config.totem.token")) {
      return Generation::v2;
    }
  } else if (icmap.number("runtime.config.totem.knet_pmtud_interval")) {  // with any transport
    // Each kind of message between the nodes has a counter. cfg got its fifth kind in 3.1.0.
    return icmap.number("runtime.services.cfg.4.rx") ? Generation::v3_1 : Generation::v3_0;
  }
  throw too_old("cmap_get");
}

// Votequorum got its fifth kind of message in 3.2.0.
bool is_before_3_2(CmapReader& icmap) {
  return icmap.number("runtime.services.votequorum.3.rx") &&
         !icmap.number("runtime.services.votequorum.4.rx");
}

CorosyncError too_old(std::string_view call) {
  return {call, CS_ERR_VERSION, "the exporter needs corosync 2.4 or newer"};
}

bool has_statistics_map(Generation generation) {
  return generation >= Generation::v3_0 && newer_functions().initialize_map != nullptr;
}

bool has_quorum_model_v1(Generation generation) {
  return generation >= Generation::v3_1 && newer_functions().model_initialize != nullptr;
}

bool has_node_status(Generation generation) {
  return generation >= Generation::v3_1 && newer_functions().node_status_get != nullptr;
}

std::string members_prefix(Generation generation) {
  return generation == Generation::v2 ? "runtime.totem.pg.mrp.srp.members." : "runtime.members.";
}

}  // namespace corosync_exporter::watch
