// SPDX-License-Identifier: Apache-2.0
// Notices that a mount shows an old corosync.conf. A container may have the file itself mounted. If
// the host then replaces the file by a rename, as most tools do, the container keeps the old one.
// The same happens to a mounted directory that is replaced, and to /etc/hosts.
//
// Threads: one at a time; it may wait for the disk. No errors: without /proc, it notices nothing.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

namespace corosync_exporter::config {

// A line of proc_pid_mountinfo(5).
struct Mount {
  std::string id{};
  std::string root{};  // the present name of what is mounted, within its file system
};

// The mount that has the path, or else its nearest directory that exists.
[[nodiscard]] std::optional<Mount> mount_of(std::filesystem::path path);

class FirstMount {
 public:
  // Whether what is mounted was deleted, or has another name than at the first call.
  [[nodiscard]] bool is_replaced(const Mount& mount);

 private:
  Mount first_;
};

}  // namespace corosync_exporter::config
