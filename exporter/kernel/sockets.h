// SPDX-License-Identifier: Apache-2.0
// The sockets of this network namespace, as sock_diag(7) shows them to any user. Plain values.
#pragma once

#include <cstdint>
#include <string>

namespace corosync_exporter::kernel {

using Inode = std::uint32_t;

struct UnixSocket {
  enum class Kind { listening, stream, datagram };
  Inode inode = 0;
  Kind kind = Kind::stream;
  std::string name{};  // without the zero bytes of an abstract name; empty if it has none
  Inode peer = 0;
  std::uint32_t unread = 0;  // bytes; of a datagram socket, only those of the first datagram
};

struct UdpSocket {
  std::string address{};
  std::uint16_t port = 0;
  bool is_group = false;  // a multicast or the broadcast address
};

}  // namespace corosync_exporter::kernel
