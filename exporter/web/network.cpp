// SPDX-License-Identifier: Apache-2.0
#include "web/network.h"

#include <arpa/inet.h>

#include <algorithm>
#include <cstring>

namespace corosync_exporter::web {
namespace {

// The prefix of IPv4 addresses that are mapped to IPv6.
constexpr std::array<std::uint8_t, 12> mapped{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, UINT8_MAX, UINT8_MAX};

Network network_of(const in_addr& address) {
  Network network;
  std::ranges::copy(mapped, network.bytes.begin());
  std::memcpy(&network.bytes[mapped.size()], &address, sizeof(address));
  return network;
}

Network network_of(const in6_addr& address) {
  constexpr std::size_t of_one_client = 8;
  Network network;
  std::memcpy(network.bytes.data(), &address,
              IN6_IS_ADDR_V4MAPPED(&address) ? sizeof(address) : of_one_client);
  return network;
}

}  // namespace

bool are_neighbours(const Network& one, const Network& other) {
  constexpr std::size_t ipv6_site = 6;
  constexpr std::size_t ipv4_site = mapped.size() + 3;
  const auto is_ipv4 = [](const Network& network) {
    return std::memcmp(network.bytes.data(), mapped.data(), mapped.size()) == 0;
  };
  return std::memcmp(one.bytes.data(), other.bytes.data(),
                     is_ipv4(one) || is_ipv4(other) ? ipv4_site : ipv6_site) == 0;
}

Network network_of(const sockaddr& address) {
  switch (address.sa_family) {
    case AF_INET:
      return network_of(reinterpret_cast<const sockaddr_in&>(address).sin_addr);
    case AF_INET6:
      return network_of(reinterpret_cast<const sockaddr_in6&>(address).sin6_addr);
    default:
      return {};
  }
}

Network network_of(const std::string& numeric_address) {
  const std::string without_zone = numeric_address.substr(0, numeric_address.find('%'));
  in_addr four{};
  if (inet_pton(AF_INET, without_zone.c_str(), &four) == 1) {
    return network_of(four);
  }
  in6_addr six{};
  return inet_pton(AF_INET6, without_zone.c_str(), &six) == 1 ? network_of(six) : Network{};
}

}  // namespace corosync_exporter::web
