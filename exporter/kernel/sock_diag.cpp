// SPDX-License-Identifier: Apache-2.0
#include "kernel/sock_diag.h"

#include <arpa/inet.h>
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <linux/unix_diag.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <string_view>
#include <system_error>

namespace corosync_exporter::kernel {
namespace {

using Bytes = std::string_view;

constexpr std::uint32_t any = ~0U;

void check(int error, const char* call) {
  if (error != 0) {
    throw std::system_error{error, std::generic_category(), call};
  }
}

// What `bytes` lacks of it is zero.
template <class Struct>
Struct first_of(Bytes bytes) {
  Struct value{};
  bytes.copy(reinterpret_cast<char*>(&value), sizeof value);
  return value;
}

// Messages and their attributes are both packed like this: a header with the length, the content,
// and padding.
template <class Header, class Length, class Take>
void for_each_part(Bytes bytes, Length Header::*length, Take take) {
  while (bytes.size() >= sizeof(Header)) {
    const auto header = first_of<Header>(bytes);
    const std::size_t size = std::clamp<std::size_t>(header.*length, sizeof header, bytes.size());
    take(header, bytes.substr(sizeof header, size - sizeof header));
    bytes.remove_prefix(std::min<std::size_t>(NLMSG_ALIGN(size), bytes.size()));
  }
}

UnixSocket unix_socket_from(Bytes message) {
  const auto head = first_of<unix_diag_msg>(message);
  UnixSocket socket{.inode = head.udiag_ino};
  if (head.udiag_type == SOCK_DGRAM) {
    socket.kind = UnixSocket::Kind::datagram;
  } else if (head.udiag_state == TCP_LISTEN) {
    socket.kind = UnixSocket::Kind::listening;
  }
  for_each_part(message.substr(std::min(sizeof head, message.size())), &nlattr::nla_len,
                [&](const nlattr& attribute, Bytes content) {
                  if (attribute.nla_type == UNIX_DIAG_NAME) {
                    content.remove_prefix(content.starts_with('\0') ? 1 : 0);
                    socket.name = content.substr(0, content.find('\0'));
                  } else if (attribute.nla_type == UNIX_DIAG_PEER) {
                    socket.peer = first_of<Inode>(content);
                  } else if (attribute.nla_type == UNIX_DIAG_RQLEN) {
                    socket.unread = first_of<unix_diag_rqlen>(content).udiag_rqueue;
                  }
                });
  return socket;
}

UdpSocket udp_socket_from(Bytes message) {
  constexpr std::uint8_t first_group = 224;
  constexpr std::uint8_t first_group_of_ipv6 = 255;
  const auto head = first_of<inet_diag_msg>(message);
  std::array<char, INET6_ADDRSTRLEN> address{};
  inet_ntop(head.idiag_family, &head.id.idiag_src, address.data(), address.size());
  std::uint8_t first_byte = 0;
  std::memcpy(&first_byte, &head.id.idiag_src, 1);
  return {
      .address = address.data(),
      .port = ntohs(head.id.idiag_sport),
      .is_group = first_byte >= (head.idiag_family == AF_INET ? first_group : first_group_of_ipv6)};
}

unix_diag_req unix_request(Inode inode, std::uint32_t show) {
  return {.sdiag_family = AF_UNIX,
          .sdiag_protocol = 0,
          .pad = 0,
          .udiag_states = any,
          .udiag_ino = inode,
          .udiag_show = show,
          .udiag_cookie = {any, any}};
}

}  // namespace

SockDiag::SockDiag()
    : socket_{socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, NETLINK_SOCK_DIAG)} {
  check(socket_.get() < 0 ? errno : 0, "socket(AF_NETLINK)");
}

// The kernel makes each part of an answer within send or recv, so none needs a wait.
template <class Request, class Take>
int SockDiag::ask(const Request& request, bool is_dump, Take take) {
  struct Message {
    nlmsghdr header;
    Request request;
  } message{.header = {}, .request = request};
  message.header.nlmsg_len = sizeof message;
  message.header.nlmsg_type = SOCK_DIAG_BY_FAMILY;
  message.header.nlmsg_flags = is_dump ? NLM_F_REQUEST | NLM_F_DUMP : NLM_F_REQUEST;
  check(send(socket_.get(), &message, sizeof message, 0) < 0 ? errno : 0, "send");

  constexpr std::size_t largest_part = 32768;
  std::array<char, largest_part> buffer{};
  std::optional<int> error;
  while (!error) {
    const ssize_t size = recv(socket_.get(), buffer.data(), buffer.size(), 0);
    check(size < 0 ? errno : 0, "recv");
    for_each_part(Bytes{buffer.data(), static_cast<std::size_t>(size)}, &nlmsghdr::nlmsg_len,
                  [&](const nlmsghdr& header, Bytes content) {
                    if (header.nlmsg_type == NLMSG_DONE || header.nlmsg_type == NLMSG_ERROR) {
                      error = -first_of<int>(content);
                    } else {
                      take(content);
                    }
                  });
    if (!is_dump) {
      break;
    }
  }
  return error.value_or(0);
}

std::vector<UnixSocket> SockDiag::unix_sockets() {
  std::vector<UnixSocket> sockets;
  check(ask(unix_request(0, UDIAG_SHOW_NAME | UDIAG_SHOW_PEER | UDIAG_SHOW_RQLEN), true,
            [&](Bytes message) { sockets.push_back(unix_socket_from(message)); }),
        "unix_diag");
  return sockets;
}

std::optional<std::uint32_t> SockDiag::unread(Inode inode) {
  std::optional<std::uint32_t> bytes;
  const int error = ask(unix_request(inode, UDIAG_SHOW_RQLEN), false,
                        [&](Bytes message) { bytes = unix_socket_from(message).unread; });
  check(error == ENOENT ? 0 : error, "unix_diag");
  return bytes;
}

std::vector<UdpSocket> SockDiag::udp_sockets() {
  std::vector<UdpSocket> sockets;
  for (const int family : {AF_INET, AF_INET6}) {
    inet_diag_req_v2 request{};
    request.sdiag_family = static_cast<std::uint8_t>(family);
    request.sdiag_protocol = IPPROTO_UDP;
    request.idiag_states = any;
    check(ask(request, true, [&](Bytes message) { sockets.push_back(udp_socket_from(message)); }),
          "udp_diag");
  }
  return sockets;
}

std::set<Inode> own_sockets() {
  std::set<Inode> inodes;
  for (const auto& entry : std::filesystem::directory_iterator{"/proc/self/fd"}) {
    // Not stat(2), which would ask the file system of each open file.
    std::error_code closed;
    const std::string target = std::filesystem::read_symlink(entry, closed);
    if (constexpr Bytes mark = "socket:["; target.starts_with(mark)) {
      inodes.insert(static_cast<Inode>(std::stoull(target.substr(mark.size()))));
    }
  }
  return inodes;
}

}  // namespace corosync_exporter::kernel
