// SPDX-License-Identifier: Apache-2.0
#include "config/mount.h"

#include <fcntl.h>

#include <fstream>
#include <sstream>

#include "base/descriptor.h"

namespace corosync_exporter::config {
namespace {

// Empty if the path does not exist.
std::string mount_id_of(const std::filesystem::path& path) {
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-vararg)
  const Descriptor file{open(path.c_str(), O_PATH | O_CLOEXEC)};
  std::ifstream info{"/proc/self/fdinfo/" + std::to_string(file.get())};
  std::string word;
  while (info >> word && word != "mnt_id:") {
  }
  return info >> word ? word : "";
}

}  // namespace

std::optional<Mount> mount_of(std::filesystem::path path) {
  std::string id = mount_id_of(path);
  while (id.empty() && path.has_relative_path()) {
    path = path.parent_path();
    id = mount_id_of(path);
  }
  std::ifstream mounts{"/proc/self/mountinfo"};
  for (std::string line; std::getline(mounts, line);) {
    Mount mount;
    std::string skipped;
    std::istringstream{line} >> mount.id >> skipped >> skipped >> mount.root;
    if (mount.id == id) {
      return mount;
    }
  }
  return std::nullopt;
}

bool FirstMount::is_replaced(const Mount& mount) {
  if (mount.id != first_.id) {
    first_ = mount;
  }
  return mount.root.ends_with("//deleted") || mount.root != first_.root;
}

}  // namespace corosync_exporter::config
