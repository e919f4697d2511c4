// SPDX-License-Identifier: Apache-2.0
// What the operator has decided about the checks of the configuration. Plain values.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace corosync_exporter::checks {

struct Policy {
  // The timeout of Proxmox VE's watchdog. Empty if there is no such watchdog.
  std::optional<std::chrono::milliseconds> watchdog_timeout{};
  std::set<std::string, std::less<>> ignored{};  // names of checks
};

// The names of all checks, in the order of the table.
[[nodiscard]] std::vector<std::string_view> check_names();

}  // namespace corosync_exporter::checks
