// SPDX-License-Identifier: Apache-2.0
// Compares the file with which corosync would start with what is in force. Each known setting
// counts, unless has_same_effect excuses it. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "config/file.h"
#include "config/in_force.h"
#include "model/next_start.h"

namespace corosync_exporter::config {

// What corosync shows of its nodes. Empty values are unknown.
struct Nodes {
  std::optional<model::NodeId> self{};
  std::optional<std::uint32_t> own_votes{};
  std::map<model::LinkId, std::string> addresses{};
  std::optional<bool> encrypt_by_default{};  // see crypto_default.h
  bool operator==(const Nodes&) const = default;
};

// Those that need a restart come first.
[[nodiscard]] std::vector<model::SettingChange> compare(const InForce& now, const Nodes& nodes,
                                                        const File& next);

// Whether the file has an entry that this node may take for its own.
[[nodiscard]] bool lists_this_node(const InForce& now, const File& next);

}  // namespace corosync_exporter::config
