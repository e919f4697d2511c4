// SPDX-License-Identifier: Apache-2.0
#include "watch/cfg_reader.h"

#include <string_view>

#include "base/utf8.h"
#include "watch/libraries.h"

namespace corosync_exporter::watch {

using namespace model;

// Does not call corosync_cfg_trackstart: a tracker that hangs would veto the shutdown of its own
// node.
CfgReader::CfgReader(Calls& calls)
    : calls_{calls},
      connection_{connect<corosync_cfg_finalize>(
          calls, "corosync_cfg_initialize",
          [](auto* handle) {
            const corosync_cfg_callbacks_t no_callbacks{};
            return corosync_cfg_initialize(handle, &no_callbacks);
          },
          "corosync_cfg_fd_get", corosync_cfg_fd_get)} {}

NodeId CfgReader::local_node() {
  unsigned int id = 0;
  calls_.make("corosync_cfg_local_get", descriptor(),
              [&] { return corosync_cfg_local_get(connection_.handle(), &id); });
  return NodeId{id};
}

std::optional<Reachability> CfgReader::reachability(NodeId id) {
  corosync_cfg_node_status_v1 status{};
  constexpr std::string_view call = "corosync_cfg_node_status_get";
  const cs_error_t code = calls_.attempt(call, descriptor(), [&] {
    return newer_functions().node_status_get(connection_.handle(), static_cast<std::uint32_t>(id),
                                             CFG_NODE_STATUS_V1, &status);
  });
  if (code == CS_ERR_FAILED_OPERATION) {  // knet does not know the node (totemknet.c)
    return std::nullopt;
  }
  check(code, call);
  Reachability reachability{.reachable = status.reachable != 0};
  for (LinkNumber number = 0; const auto& link : status.link_status) {
    if (link.dst_ipaddr[0] != '\0') {  // it is empty if the node has no such link (totemknet.c)
      reachability.links[number] = {.enabled = link.enabled != 0,
                                    .connected = link.connected != 0,
                                    .mtu_bytes = link.mtu,
                                    .local_address = valid_utf8(&link.src_ipaddr[0]),
                                    .remote_address = valid_utf8(&link.dst_ipaddr[0])};
    }
    ++number;
  }
  return reachability;
}

}  // namespace corosync_exporter::watch
