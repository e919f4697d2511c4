// SPDX-License-Identifier: Apache-2.0
// The kernel's routes tell whether an address is local: connect(2) on a datagram socket only looks
// one up. getifaddrs(3) would need a netlink socket, which a sandbox may forbid. bind(2) alone
// proves nothing, because many clusters set ip_nonlocal_bind for their floating addresses.
#include "config/this_machine.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <netdb.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/utsname.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <memory>

#include "base/descriptor.h"
#include "model/qnetd_host.h"

namespace corosync_exporter::config {
namespace {

template <class Address>
sockaddr* as_sockaddr(Address& address) {
  return reinterpret_cast<sockaddr*>(&address);
}

// There is no route from an address that is not local.
bool has_address(const Descriptor& probe, sockaddr_in address) {
  return bind(probe.get(), as_sockaddr(address), sizeof address) == 0 &&
         connect(probe.get(), as_sockaddr(address), sizeof address) == 0;
}

// A local address is its own source (RFC 6724, rule 1).
bool has_address(const Descriptor& probe, sockaddr_in6 address) {
  sockaddr_in6 source{};
  socklen_t size = sizeof source;
  return connect(probe.get(), as_sockaddr(address), sizeof address) == 0 &&
         getsockname(probe.get(), as_sockaddr(source), &size) == 0 &&
         std::memcmp(&source.sin6_addr, &address.sin6_addr, sizeof source.sin6_addr) == 0;
}

template <class Address>
std::optional<bool> is_local(const addrinfo& parsed) {
  Address address{};
  std::memcpy(&address, parsed.ai_addr, sizeof address);
  const Descriptor probe{socket(parsed.ai_family, SOCK_DGRAM | SOCK_CLOEXEC, 0)};
  if (probe.get() < 0) {
    return errno == EAFNOSUPPORT ? std::optional{false} : std::nullopt;
  }
  return has_address(probe, address);
}

in_addr_t ipv4_of(const sockaddr* address) {
  sockaddr_in copy{};
  std::memcpy(&copy, address, sizeof copy);
  return copy.sin_addr.s_addr;
}

}  // namespace

std::optional<bool> is_this_machine(const std::string& host) {
  // IPv4 first, because the C library then also takes ::ffff:192.0.2.1 for what it stands for.
  for (const int family : {AF_INET, AF_INET6}) {
    addrinfo hints{};
    hints.ai_family = family;
    hints.ai_flags = AI_NUMERICHOST;
    hints.ai_socktype = SOCK_DGRAM;
    if (addrinfo* parsed = nullptr; getaddrinfo(host.c_str(), nullptr, &hints, &parsed) == 0) {
      const std::unique_ptr<addrinfo, decltype(&freeaddrinfo)> owner{parsed, freeaddrinfo};
      return family == AF_INET ? is_local<sockaddr_in>(*parsed) : is_local<sockaddr_in6>(*parsed);
    }
  }
  // The lookup of a zone needs a descriptor, too.
  if (host.contains('%') && Descriptor{socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0)}.get() < 0) {
    return std::nullopt;
  }
  utsname machine{};
  return model::is_equal_host(host, "localhost") ||
         (uname(&machine) == 0 && model::is_equal_host(host, &machine.nodename[0]));
}

// totemip_iface_check in exec/totemip.c.
std::vector<std::string> own_addresses_in(const std::string& network) {
  in_addr wanted{};
  ifaddrs* first = nullptr;
  if (inet_pton(AF_INET, network.c_str(), &wanted) != 1 || getifaddrs(&first) != 0) {
    return {network};
  }
  const std::unique_ptr<ifaddrs, void (*)(ifaddrs*)> owner{first, freeifaddrs};
  std::vector<std::string> addresses;
  for (const ifaddrs* one = first; one != nullptr; one = one->ifa_next) {
    if (one->ifa_addr == nullptr || one->ifa_netmask == nullptr ||
        one->ifa_addr->sa_family != AF_INET) {
      continue;
    }
    const in_addr own{ipv4_of(one->ifa_addr)};
    if (own.s_addr == wanted.s_addr) {
      return {network};
    }
    if (((own.s_addr ^ wanted.s_addr) & ipv4_of(one->ifa_netmask)) == 0) {
      std::array<char, INET_ADDRSTRLEN> text{};
      addresses.emplace_back(inet_ntop(AF_INET, &own, text.data(), text.size()));
    }
  }
  return addresses;
}

std::vector<std::string> host_names() {
  std::vector<std::string> names;
  if (utsname machine{}; uname(&machine) == 0) {
    names.emplace_back(&machine.nodename[0]);
  }
  std::ifstream file{"/etc/hostname"};
  for (std::string line; std::getline(file >> std::ws, line);) {
    if (!line.starts_with('#')) {
      names.push_back(line.substr(0, line.find_first_of(" \t\r")));
      break;
    }
  }
  return names;
}

}  // namespace corosync_exporter::config
