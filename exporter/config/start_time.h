// SPDX-License-Identifier: Apache-2.0
// When corosync started, and whether a file has stayed as it was then. No key of corosync has that
// time, so it comes from the kernel or from systemd. In doubt, a file counts as changed.
//
// Threads: any; it may wait for the disk. No errors.
#pragma once

#include <filesystem>
#include <optional>

#include "base/time.h"

namespace corosync_exporter::config {

// A time at which the running corosync had not read its file yet. Empty in a container.
[[nodiscard]] std::optional<SystemTime> start_of_corosync(int pid,
                                                          const std::filesystem::path& root);

// Whether the path has led to the same content ever since `time`, through the same directories and
// symbolic links. A new mount does not show, nor does a replaced directory of the system below
// `root`, such as /etc.
[[nodiscard]] bool is_unchanged_since(const std::filesystem::path& path, SystemTime time,
                                      const std::filesystem::path& root);

}  // namespace corosync_exporter::config
