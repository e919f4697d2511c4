// SPDX-License-Identifier: Apache-2.0
// Finds out whether corosync-qnetd runs on a node of the cluster for which it votes. Its vote then
// ends together with that node's.
//
// Pure. A guest of a node is not found.
#pragma once

#include <optional>
#include <string_view>

#include "model/facts.h"
#include "model/view.h"

namespace corosync_exporter::model {

// Whether both texts are the same address in any spelling, or the same name in any case.
[[nodiscard]] bool is_equal_host(std::string_view one, std::string_view other);

// The same, but a name without a domain also matches that name in every domain.
[[nodiscard]] bool is_same_host(std::string_view one, std::string_view other);

// Whether the text is quorum.device.net.host, or an address of that host. A name that only
// resembles it counts if the host cannot be resolved.
[[nodiscard]] bool is_qnetd_host(const DeviceConfiguration& device, std::string_view text);

// The node that has such a name, or such an address on a link. This node, if the host is this
// machine. Empty if there is no such node or no device, and while the configuration is unknown.
[[nodiscard]] std::optional<NodeId> qnetd_node(const View& view);

}  // namespace corosync_exporter::model
