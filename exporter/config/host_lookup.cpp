// SPDX-License-Identifier: Apache-2.0
#include "config/host_lookup.h"

#include <netdb.h>

#include <array>
#include <chrono>
#include <memory>
#include <thread>
#include <utility>

namespace corosync_exporter::config {
namespace {

HostLookup::Addresses looked_up(const std::string& host, int family, int flags) {
  addrinfo hints{};
  hints.ai_family = family;
  hints.ai_flags = flags;
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* first = nullptr;
  if (getaddrinfo(host.c_str(), nullptr, &hints, &first) != 0) {
    return {};
  }
  const std::unique_ptr<addrinfo, decltype(&freeaddrinfo)> owner{first, freeaddrinfo};
  HostLookup::Addresses addresses;
  for (const addrinfo* one = first; one != nullptr; one = one->ai_next) {
    std::array<char, NI_MAXHOST> text{};
    if (getnameinfo(one->ai_addr, one->ai_addrlen, text.data(), text.size(), nullptr, 0,
                    NI_NUMERICHOST) == 0) {
      addresses.emplace_back(text.data());
    }
  }
  return addresses;
}

}  // namespace

HostLookup::Addresses HostLookup::resolve(const std::string& host, int family) {
  return looked_up(host, family, 0);
}

std::optional<HostLookup::Addresses> HostLookup::addresses_of(const std::string& host,
                                                              SteadyTime now) {
  constexpr std::chrono::minutes again_after{1};
  constexpr std::chrono::milliseconds patience{100};
  if (Addresses itself = looked_up(host, AF_UNSPEC, AI_NUMERICHOST);
      !itself.empty() || host.empty()) {
    return itself;
  }
  std::chrono::milliseconds wait{0};
  if (!running_.valid() && (host != host_ || now - begun_ >= again_after)) {
    // Not std::async, whose future waits for the thread when it is destroyed.
    std::packaged_task<Addresses(const std::string&, int)> lookup{resolve_};
    auto running = lookup.get_future();
    std::thread{std::move(lookup), host, AF_UNSPEC}.detach();
    running_ = std::move(running);
    begun_ = now;
    if (std::exchange(host_, host) != host) {
      found_.reset();
      wait = patience;
    }
  }
  if (running_.valid() && running_.wait_for(wait) == std::future_status::ready) {
    if (Addresses addresses = running_.get(); !addresses.empty() || !found_) {
      found_ = std::move(addresses);
    }
  }
  return host == host_ ? found_ : std::nullopt;
}

}  // namespace corosync_exporter::config
