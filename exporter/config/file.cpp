// SPDX-License-Identifier: Apache-2.0
#include "config/file.h"

#include <sys/socket.h>

#include <algorithm>

#include "config/cmap_keys.h"
#include "config/defaults.h"

namespace corosync_exporter::config {

Origin FirstText::origin_of(const File& file) {
  if (!file.unreadable.empty()) {
    return Origin::unknown;
  }
  if (!digest_) {
    digest_ = file.digest;
    origin_ = file.origin;
  }
  if (file.digest != digest_ || file.origin != Origin::same_file) {
    origin_ = std::min(origin_, Origin::same_text);
  }
  return file.digest == digest_ ? origin_ : Origin::unknown;
}

int family_in(const File& file) {
  const auto version = value_of(file.parsed.keys, "totem.ip_version", file.dialect);
  if (version == "ipv4") {
    return AF_INET;
  }
  return version == "ipv6" ? AF_INET6 : AF_UNSPEC;
}

std::optional<std::string> address_of(const File& file, const std::string& host) {
  const auto found = file.hosts.find(host);
  if (found == file.hosts.end()) {
    return std::nullopt;
  }
  // In the order of its digits.
  for (const char family :
       value_of(file.parsed.keys, "totem.ip_version", file.dialect).value_or("")) {
    for (const std::string& address : found->second) {
      if (family == (address.contains(':') ? '6' : '4')) {
        return address.substr(0, address.find('%'));
      }
    }
  }
  return std::nullopt;
}

bool is_unresolved(const File& file, const std::string& host) {
  const auto found = file.hosts.find(host);
  return found != file.hosts.end() && found->second.empty() && is_host_name(host);
}

}  // namespace corosync_exporter::config
