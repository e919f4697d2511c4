// SPDX-License-Identifier: Apache-2.0
// Finds out whether corosync-qnetd runs on a node of the cluster for which it votes. Its vote then
// ends together with that node's.
//
// Pure. No name is resolved, so a host that is known only by another name is not found, nor is a
// guest of a node.
#pragma once

#include <optional>
#include <string_view>

#include "model/facts.h"
#include "model/view.h"

namespace corosync_exporter::model {

// Whether both texts mean the same host: the same address in any spelling, or the same name in any
// case. A name without a domain matches that name in every domain.
[[nodiscard]] bool is_same_host(std::string_view one, std::string_view other);

// The node that has quorum.device.net.host as its name or as the address of a link. This node, if
// the host is this machine. Empty if there is no such node or no device, and while the
// configuration is unknown.
[[nodiscard]] std::optional<NodeId> qnetd_node(const View& view);

}  // namespace corosync_exporter::model
