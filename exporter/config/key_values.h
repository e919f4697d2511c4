// SPDX-License-Identifier: Apache-2.0
// What the keys of a configuration mean to corosync, whether they are those of cmap or of a file.
// Pure.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "config/keys.h"
#include "model/facts.h"
#include "model/running_configuration.h"

namespace corosync_exporter::config {

// Without ListedLink::resolved.
[[nodiscard]] std::vector<model::ListedNode> listed_nodes(const Keys& keys, Dialect dialect);
// Empty if corosync 2 makes an id that is unknown here: with a part of the list, the other nodes
// would never count as missing.
[[nodiscard]] std::map<model::NodeId, model::NodeConfiguration> configured_nodes(const Keys& keys,
                                                                                 Dialect dialect);
// This node's index in listed_nodes. Only cmap has it.
[[nodiscard]] std::optional<std::size_t> own_entry(const Keys& keys);
[[nodiscard]] std::optional<std::uint32_t> link_count(const Keys& keys, bool is_one_at_most);

[[nodiscard]] model::QuorumOptions quorum_options(const Keys& keys,
                                                  const std::vector<model::ListedNode>& nodes);
[[nodiscard]] std::optional<model::DeviceConfiguration> device_in(const Keys& keys);

// Empty if the keys do not show it. `may_lack_keys`: a reload may have removed one that still acts.
[[nodiscard]] std::optional<model::Crypto> crypto_in(const Keys& keys, Dialect dialect,
                                                     bool may_lack_keys);

}  // namespace corosync_exporter::config
