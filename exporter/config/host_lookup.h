// SPDX-License-Identifier: Apache-2.0
// The addresses of a host, as the machine's resolver gives them to corosync-qdevice, too.
//
// Threads: the collector's. A name server may take long, so each lookup has a thread for itself,
// and nobody waits for its end. At most one runs at a time.
#pragma once

#include <future>
#include <optional>
#include <string>
#include <vector>

#include "base/time.h"

namespace corosync_exporter::config {

class HostLookup {
 public:
  using Addresses = std::vector<std::string>;
  using Resolve = Addresses (*)(const std::string& host, int family);

  // With getaddrinfo(3). None if that fails. Its answer for AF_UNSPEC may lack an address that it
  // has for one family, for example if /etc/hosts has only the other family.
  [[nodiscard]] static Addresses resolve(const std::string& host, int family);

  explicit HostLookup(Resolve how = resolve) : resolve_{how} {}

  // From the newest lookup that has found any; a name is looked up again each minute. Empty until
  // the first lookup has ended, for which this waits a tenth of a second at most.
  [[nodiscard]] std::optional<Addresses> addresses_of(const std::string& host, SteadyTime now);

 private:
  const Resolve resolve_;
  std::string host_;  // of the newest lookup
  SteadyTime begun_{};
  std::future<Addresses> running_;
  std::optional<Addresses> found_;
};

}  // namespace corosync_exporter::config
