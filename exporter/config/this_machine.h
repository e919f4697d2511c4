// SPDX-License-Identifier: Apache-2.0
// The names and addresses of the machine on which the exporter runs.
//
// Threads: any. It resolves no name and sends no packet, and only host_names reads the disk.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace corosync_exporter::config {

// True for the machine's host name, for localhost, and for an address of any of its interfaces.
// A link-local one must be on the interface that its zone names. Empty if no descriptor is left to
// find that out.
[[nodiscard]] std::optional<bool> is_this_machine(const std::string& host);

// The addresses of this machine that corosync would take for a bindnetaddr. For IPv6, that is only
// the address itself.
[[nodiscard]] std::vector<std::string> own_addresses_in(const std::string& network);

// The host name, and the one that /etc/hostname gives the next boot. A sandbox or a container
// keeps the names with which it was started, so a service cannot use them.
[[nodiscard]] std::vector<std::string> host_names();

}  // namespace corosync_exporter::config
