// SPDX-License-Identifier: Apache-2.0
// Whether a host of corosync.conf is the machine on which the exporter runs.
//
// Threads: any. It resolves no name and sends no packet, so it never waits.
#pragma once

#include <optional>
#include <string>

namespace corosync_exporter::config {

// True for the machine's host name, for localhost, and for an address of any of its interfaces.
// Empty if no descriptor is left to find that out.
[[nodiscard]] std::optional<bool> is_this_machine(const std::string& host);

}  // namespace corosync_exporter::config
