// SPDX-License-Identifier: Apache-2.0
#include "config/node_ids.h"

#include <arpa/inet.h>

#include <cstdint>
#include <string>
#include <vector>

#include "config/defaults.h"

namespace corosync_exporter::config {

bool makes_ids(const Keys& keys, Dialect dialect) {
  return dialect == Dialect::v2 ? !keys.contains("totem.nodeid")
                                : value_of(keys, "totem.transport", dialect) != "knet";
}

std::optional<model::NodeId> made_id(const Keys& entry, const Keys& keys, Dialect dialect,
                                     const Hosts& hosts) {
  constexpr std::uint32_t without_high_bit = 0x7fff'ffff;
  if (!makes_ids(keys, dialect)) {
    return std::nullopt;
  }
  const std::string host = text_in(entry, "ring0_addr").value_or("");
  const auto found = hosts.find(host);
  for (const std::string& text : found != hosts.end() ? found->second : std::vector{host}) {
    if (in_addr address{}; inet_pton(AF_INET, text.c_str(), &address) == 1) {
      const std::uint32_t id = ntohl(address.s_addr);
      const bool clears_high_bit = text_in(keys, "totem.clear_node_high_bit") == "yes";
      return model::NodeId{clears_high_bit ? id & without_high_bit : id};
    }
  }
  return std::nullopt;
}

Keys with_made_ids(const File& file) {
  Keys keys = file.parsed.keys;
  for (const auto& [position, entry] : nodes_in(keys)) {
    if (const auto id = made_id(entry, keys, file.dialect, file.hosts)) {
      keys.try_emplace(node_prefix(position) + "nodeid", to_string(*id));
    }
  }
  return keys;
}

}  // namespace corosync_exporter::config
