// SPDX-License-Identifier: Apache-2.0
// Finalizes connections that have ended: an intact one at once, a dead one later.
//
// libqb removes the files of a dead connection from /dev/shm (3 MiB each) only if corosync's
// process is gone. If it still exists, libqb waits for 40 ms and then leaves the files there until
// the next boot (lib/ipc_shm.c). And a corosync that stops closes its connections some time before
// it exits.
//
// Threads: the collector's.
#pragma once

#include <sys/types.h>

#include <memory>
#include <optional>
#include <vector>

#include "model/cluster_state.h"

namespace corosync_exporter::watch {

// The process at the other end, or 0 if it is unknown.
[[nodiscard]] pid_t server_of(int descriptor);

class Drain {
 public:
  // us: a call was cancelled, and corosync itself may go on.
  enum class EndedBy { corosync, us };

  // `connections` owns handles to one corosync, and `descriptors` belong to them. If one is dead,
  // all count as dead and are shut down: a corosync that stops closes the services one after the
  // other.
  void add(std::shared_ptr<void> connections, const std::vector<int>& descriptors, SteadyTime now,
           EndedBy ended_by = EndedBy::corosync);

  // Finalizes what may be finalized by `now`.
  void empty(SteadyTime now);

  // After how long to call empty() again; empty if nothing waits.
  [[nodiscard]] std::optional<Duration> next_look() const;

  // Whether a connection waits for a corosync that is about to exit.
  [[nodiscard]] bool expects_exit() const;

 private:
  struct Waiting {
    std::shared_ptr<void> connections;
    pid_t server;  // 0 if unknown, as from another pid namespace
    SteadyTime since;
    EndedBy ended_by;
  };
  std::vector<Waiting> waiting_;
};

}  // namespace corosync_exporter::watch
