// SPDX-License-Identifier: Apache-2.0
// Finds out whether the exporter runs in a container, apart from corosync. Only the words for a
// failed connection depend on it.
//
// Threads: any, while nothing changes the environment. No errors.
#pragma once

namespace corosync_exporter {

// False in a container in which corosync is installed, such as one of LXC: that is a node.
[[nodiscard]] bool is_in_own_container();

}  // namespace corosync_exporter
