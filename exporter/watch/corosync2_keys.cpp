// SPDX-License-Identifier: Apache-2.0
#include "watch/corosync2_keys.h"

#include <arpa/inet.h>

#include <cstdint>

namespace corosync_exporter::watch::corosync2 {

using namespace model;

// Only a reload creates this key (cfg.c).
bool was_reloaded(CmapReader& icmap) {
  return icmap.number("config.reload_in_progress").has_value();
}

// The rules of totem_get_crypto in totemconfig.c: encryption is on unless it is turned off. It
// cannot change while corosync runs, but a reload drops the keys of removed lines.
std::optional<Crypto> read_crypto(CmapReader& icmap) {
  const auto cipher = icmap.text("totem.crypto_cipher");
  const auto hash = icmap.text("totem.crypto_hash");
  if (!(cipher && hash) && was_reloaded(icmap)) {
    return std::nullopt;
  }
  const bool is_off = icmap.text("totem.secauth") == "off";
  Crypto crypto{.cipher = cipher.value_or(is_off ? "none" : "aes256"),
                .hash = hash.value_or(is_off ? "none" : "sha1")};
  crypto.model = crypto.cipher == "none" && crypto.hash == "none" ? "none" : "nss";
  return crypto;
}

// The IPv4 address of ring 0 (totemip_iface_check in totemip.c), unless each node has its own
// totem.nodeid.
std::optional<NodeId> read_generated_id(CmapReader& icmap, const std::string& node) {
  constexpr std::uint32_t without_high_bit = 0x7fff'ffff;
  const auto text = icmap.text(node + "ring0_addr");
  in_addr address{};
  if (!text || inet_pton(AF_INET, text->c_str(), &address) != 1 || icmap.number("totem.nodeid")) {
    return std::nullopt;
  }
  const std::uint32_t id = ntohl(address.s_addr);
  return NodeId{icmap.text("totem.clear_node_high_bit") == "yes" ? id & without_high_bit : id};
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
