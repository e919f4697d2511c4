// SPDX-License-Identifier: Apache-2.0
#include "system/container.h"

#include <unistd.h>

#include <cstdlib>

namespace corosync_exporter {

// Docker creates the file. Podman, LXC and systemd-nspawn set the variable, and so does our image,
// for engines that leave no sign.
bool is_in_own_container() {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): nothing changes the environment
  const bool is_container = std::getenv("container") != nullptr || access("/.dockerenv", F_OK) == 0;
  return is_container && access("/usr/sbin/corosync", F_OK) != 0;
}

}  // namespace corosync_exporter
