// SPDX-License-Identifier: Apache-2.0
// Asks the kernel about sockets, as ss(8) does. No other process takes part, and no call waits.
//
// Threads: one at a time for each object. Errors: std::system_error, whose what() begins with the
// call.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "base/descriptor.h"
#include "kernel/sockets.h"

namespace corosync_exporter::kernel {

class SockDiag {
 public:
  SockDiag();

  // Takes about 1 ms for 2,000 sockets.
  [[nodiscard]] std::vector<UnixSocket> unix_sockets();
  // UnixSocket::unread. Empty if the socket is gone.
  [[nodiscard]] std::optional<std::uint32_t> unread(Inode inode);

  // Those that are bound, of IPv4 and IPv6.
  [[nodiscard]] std::vector<UdpSocket> udp_sockets();

 private:
  // Calls `take` with each message of the answer. Returns the error number in the answer, or 0.
  template <class Request, class Take>
  int ask(const Request& request, bool is_dump, Take take);

  Descriptor socket_;
};

// The sockets that this process has open.
[[nodiscard]] std::set<Inode> own_sockets();

}  // namespace corosync_exporter::kernel
