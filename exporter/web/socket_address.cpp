// SPDX-License-Identifier: Apache-2.0
#include "web/socket_address.h"

#include <netdb.h>
#include <netinet/in.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <iterator>
#include <memory>
#include <system_error>

#include "base/descriptor.h"

namespace corosync_exporter::web {
namespace {

[[noreturn]] void cannot_listen(const ListenAddress& address, const std::string& reason) {
  throw CannotListen("cannot listen on " + to_string(address) + ": " + reason);
}

std::string system_error(int number) { return std::system_category().message(number); }

Descriptor open_socket(int family) {
  return Descriptor{::socket(family, SOCK_STREAM | SOCK_CLOEXEC, IPPROTO_TCP)};
}

bool kernel_has_ipv6() { return open_socket(AF_INET6).get() >= 0; }

SocketAddress resolve(const ListenAddress& asked, bool has_ipv6) {
  const bool both_families = asked.host.empty() && has_ipv6 && kernel_has_ipv6();
  addrinfo hints{};
  hints.ai_flags = AI_PASSIVE | AI_NUMERICSERV;
  hints.ai_socktype = SOCK_STREAM;
  if (asked.host.empty()) {
    hints.ai_family = both_families ? AF_INET6 : AF_INET;
  }
  addrinfo* raw = nullptr;
  const int failed = getaddrinfo(asked.host.empty() ? nullptr : asked.host.c_str(),
                                 std::to_string(asked.port).c_str(), &hints, &raw);
  if (failed != 0) {
    cannot_listen(asked, failed == EAI_SYSTEM ? system_error(errno) : gai_strerror(failed));
  }
  const std::unique_ptr<addrinfo, decltype(&freeaddrinfo)> found{raw, freeaddrinfo};
  const addrinfo* chosen = found.get();
  while (chosen != nullptr && chosen->ai_family != AF_INET) {
    chosen = chosen->ai_next;
  }
  if (chosen == nullptr) {
    chosen = found.get();
  }
  if (chosen->ai_family == AF_INET6 && !has_ipv6) {
    cannot_listen(asked, "the HTTP library of this build has no IPv6");
  }
  SocketAddress address{
      .asked = asked, .length = chosen->ai_addrlen, .both_families = both_families};
  std::memcpy(&address.storage, chosen->ai_addr, chosen->ai_addrlen);
  return address;
}

}  // namespace

std::vector<SocketAddress> resolve_all(std::span<const ListenAddress> asked, bool has_ipv6) {
  std::vector<SocketAddress> addresses;
  std::ranges::transform(asked, std::back_inserter(addresses),
                         [&](const ListenAddress& one) { return resolve(one, has_ipv6); });
  return addresses;
}

std::string numeric_host(const SocketAddress& address) {
  if (address.both_families) {
    return "";
  }
  std::array<char, NI_MAXHOST> host{};
  const int failed = getnameinfo(address.get(), address.length, host.data(), host.size(), nullptr,
                                 0, NI_NUMERICHOST);
  if (failed != 0) {
    cannot_listen(address.asked, gai_strerror(failed));
  }
  return host.data();
}

std::string numeric(const SocketAddress& address) {
  return address.both_families
             ? "+" + std::to_string(address.asked.port)
             : to_string(ListenAddress{.host = numeric_host(address), .port = address.asked.port});
}

bool is_loopback_by_surprise(const SocketAddress& address) {
  const std::string& asked = address.asked.host;
  const std::string host = numeric_host(address);
  return (host.starts_with("127.") || host == "::1") && asked != host && !asked.contains(':') &&
         strcasestr(asked.c_str(), "localhost") == nullptr;
}

std::string peer_of(int descriptor) {
  sockaddr_storage peer{};
  socklen_t length = sizeof(peer);
  auto* const address = reinterpret_cast<sockaddr*>(&peer);
  std::array<char, NI_MAXHOST> text{};
  if (getpeername(descriptor, address, &length) == 0) {
    getnameinfo(address, length, text.data(), text.size(), nullptr, 0, NI_NUMERICHOST);
  }
  return text.data();
}

void try_to_listen(std::span<const SocketAddress> addresses) {
  std::vector<Descriptor> kept;  // so that an address that is given twice fails
  for (const SocketAddress& address : addresses) {
    kept.push_back(open_socket(address.storage.ss_family));
    const int descriptor = kept.back().get();
    const int on = 1;
    const int ipv6_only = address.both_families ? 0 : 1;
    const bool listens =
        descriptor >= 0 && setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on)) == 0 &&
        (address.storage.ss_family != AF_INET6 ||
         setsockopt(descriptor, IPPROTO_IPV6, IPV6_V6ONLY, &ipv6_only, sizeof(ipv6_only)) == 0) &&
        bind(descriptor, address.get(), address.length) == 0 && listen(descriptor, 1) == 0;
    if (!listens) {
      cannot_listen(address.asked, system_error(errno));
    }
  }
}

}  // namespace corosync_exporter::web
