// SPDX-License-Identifier: Apache-2.0
// Whether a host of corosync.conf is the machine on which the exporter runs.
//
// Threads: any. It resolves no name and sends no packet, so it never waits.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace corosync_exporter::config {

// True for the machine's host name, for localhost, and for an address of any of its interfaces.
// Empty if no descriptor is left to find that out.
[[nodiscard]] std::optional<bool> is_this_machine(const std::string& host);

// The addresses of this machine that corosync would take for a bindnetaddr. For IPv6, that is only
// the address itself.
[[nodiscard]] std::vector<std::string> own_addresses_in(const std::string& network);

// The host name, and the one that /etc/hostname gives the next boot. This one may wait for the
// disk. A sandbox or a container keeps the names that it was started with, so a service cannot use
// them.
[[nodiscard]] std::vector<std::string> host_names();

}  // namespace corosync_exporter::config
