// SPDX-License-Identifier: Apache-2.0
#include "watch/corosync2_keys.h"

#include <cstdint>

namespace corosync_exporter::watch::corosync2 {

using namespace model;

// Only a reload creates this key (cfg.c).
bool was_reloaded(CmapReader& icmap) {
  return icmap.number("config.reload_in_progress").has_value();
}

std::optional<int> count_rings(CmapReader& icmap) {
  if (!icmap.number("runtime.totem.pg.mrp.rrp.0.faulty")) {
    return std::nullopt;
  }
  return icmap.number("runtime.totem.pg.mrp.rrp.1.faulty") ? 2 : 1;
}

// Corosync 2 has at most two rings. It writes these keys every 1.5 s (main.c).
RedundantRings read_redundant_rings(CmapReader& icmap) {
  const auto second = icmap.number("runtime.totem.pg.mrp.rrp.1.faulty");
  const auto first = second ? icmap.number("runtime.totem.pg.mrp.rrp.0.faulty") : std::nullopt;
  if (!first || !second) {
    return {};
  }
  return {{.number = 0, .faulty = *first != 0}, {.number = 1, .faulty = *second != 0}};
}

}  // namespace corosync_exporter::watch::corosync2
