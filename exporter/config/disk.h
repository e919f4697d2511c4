// SPDX-License-Identifier: Apache-2.0
// Finds and reads corosync.conf.
//
// Threads: any; it may wait for the disk. Errors are part of the result.
#pragma once

#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>

#include "config/file.h"

namespace corosync_exporter::config {

inline constexpr std::size_t largest_file = std::size_t{1} << 20U;
// The comparison is quadratic in some keys. Corosync's 384 nodes have at most 11 each.
inline constexpr std::size_t most_settings = 5000;

struct Search {
  std::optional<std::string> path{};  // of --corosync.config-file
  Dialect dialect = Dialect::v3;
  int corosync = 0;                  // its pid, or 0
  std::filesystem::path root = "/";  // of the service's files
};

// Without File::hosts.
[[nodiscard]] File read_file(const Search& search);

}  // namespace corosync_exporter::config
