// SPDX-License-Identifier: Apache-2.0
// Asks cfg for the id of this node, and how it reaches the other nodes.
//
// Threads: the collector's; it waits for corosync.
// Errors: CorosyncError, CancelledError.
#pragma once

#include <corosync/cfg.h>

#include <optional>

#include "model/cluster_state.h"
#include "watch/call.h"
#include "watch/handle.h"

namespace corosync_exporter::watch {

class CfgReader {
 public:
  explicit CfgReader(Calls& calls);

  [[nodiscard]] model::NodeId local_node();

  // REQUIRES: has_node_status (generation.h), the transport is knet, and the node is configured;
  // for another node, corosync writes a complaint into its log. Empty if knet does not know the
  // node: it has no address, or was removed a moment ago. The links' `transport` stays empty,
  // because only cmap has it.
  [[nodiscard]] std::optional<model::Reachability> reachability(model::NodeId id);
  // Whether this error of reachability() is the answer of 3.1.0, which does not have the request.
  [[nodiscard]] static bool lacks_node_status(const CorosyncError& error) {
    return error.code() == CS_ERR_INVALID_PARAM;  // corosync_sending_allowed in exec/main.c
  }

  [[nodiscard]] int descriptor() const noexcept { return connection_.descriptor(); }

 private:
  Calls& calls_;
  Connection<corosync_cfg_finalize> connection_;
};

}  // namespace corosync_exporter::watch
