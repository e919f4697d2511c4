// SPDX-License-Identifier: Apache-2.0
// Reads the votes and totem's newest ring from votequorum.
//
// Threads: the collector's; it waits for corosync.
// Errors: CorosyncError, CancelledError.
#pragma once

#include <corosync/votequorum.h>

#include <optional>
#include <vector>

#include "model/events.h"
#include "watch/call.h"
#include "watch/handle.h"

namespace corosync_exporter::watch {

class VotequorumReader {
 public:
  explicit VotequorumReader(Calls& calls);
  // The callback knows its address.
  VotequorumReader(const VotequorumReader&) = delete;
  VotequorumReader& operator=(const VotequorumReader&) = delete;
  ~VotequorumReader() = default;

  // `voters`: the nodes that votequorum's quorum callback has named. For other nodes, votequorum
  // would return garbage.
  [[nodiscard]] model::VotesRead votes(const std::vector<model::NodeId>& voters);

  // Also if its sync has only begun. Subscribers hear of a ring at the end of its sync, or never.
  [[nodiscard]] model::RingId newest_ring();

  [[nodiscard]] int descriptor() const noexcept { return connection_.descriptor(); }

 private:
  [[nodiscard]] std::optional<votequorum_info> info(model::NodeId id);

  Calls& calls_;
  std::optional<model::RingId> ring_;  // written by the callback
  Connection<votequorum_finalize> connection_;
};

}  // namespace corosync_exporter::watch
