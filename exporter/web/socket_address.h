// SPDX-License-Identifier: Apache-2.0
// Addresses to listen on, in the kernel's form.
#pragma once

#include <sys/socket.h>

#include <span>
#include <stdexcept>
#include <string>
#include <vector>

#include "web/listen_address.h"

namespace corosync_exporter::web {

// The server cannot listen on an address: it is in use, not permitted, not an address of this
// machine, or unknown. The message names the address and the reason.
class CannotListen : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

struct SocketAddress {
  ListenAddress asked{};
  sockaddr_storage storage{};
  socklen_t length = 0;
  bool both_families = false;  // an IPv6 socket that also accepts IPv4

  [[nodiscard]] const sockaddr* get() const { return reinterpret_cast<const sockaddr*>(&storage); }
};

// Resolves host names, which may take long. Uses the first IPv4 address of a name; if it has none,
// its first address. Throws CannotListen, also for an IPv6 address if `has_ipv6` is false.
[[nodiscard]] std::vector<SocketAddress> resolve_all(std::span<const ListenAddress> asked,
                                                     bool has_ipv6);

// Without brackets and port; empty for all IPv4 and IPv6 addresses.
[[nodiscard]] std::string numeric_host(const SocketAddress& address);

// Whether a name other than localhost has led to a loopback address, as a machine's own name does
// on Debian.
[[nodiscard]] bool is_loopback_by_surprise(const SocketAddress& address);

// The numeric address, as civetweb reads it: "127.0.0.1:80", "[::1]:80", or "+80" for all IPv4 and
// IPv6 addresses.
[[nodiscard]] std::string numeric(const SocketAddress& address);

// The numeric address of the other end of a connection; empty if the client has gone.
[[nodiscard]] std::string peer_of(int descriptor);

// Listens on all addresses for a moment. Throws CannotListen with the kernel's error.
void try_to_listen(std::span<const SocketAddress> addresses);

}  // namespace corosync_exporter::web
