// SPDX-License-Identifier: Apache-2.0
// How to put a change into force: all advice to reload or to restart.
//
// Our model of corosync has holes, and after a restart there may be no way back. So a restart
// always begins with corosync's own test of the file, and a reload is never promised to be enough.
//
// Pure.
#pragma once

#include <string>
#include <string_view>

#include "checks/check.h"

namespace corosync_exporter::checks {

// Belongs to each advice that adds or removes a device. Without disks, sbd stops feeding its
// watchdog at the reload, if the device's sync_timeout is longer than the watchdog's timeout
// (sbd-cluster.c).
inline constexpr std::string_view caution_for_a_device =
    "With diskless sbd, add or remove a device only in a downtime, or all nodes may reset; in any "
    "case, first see \"Devices\" in the runbook.";

// Belongs to each advice that may change the encryption by a reload. Pacemaker's maintenance mode
// prevents the fencing, but not the reset by diskless sbd.
inline constexpr std::string_view caution_for_encryption =
    "With Pacemaker, change the encryption only in a downtime, because a node that misses the "
    "change is fenced.";

// Belongs to each advice that may change a node's first address, or needs knet. Pacemaker names a
// node after that address unless it has a name, and knet refuses the ids that corosync has made.
inline constexpr std::string_view caution_for_names =
    "With Pacemaker, keep each node's name and id; see \"Pacemaker\" in the runbook.";

// Whether the file adds or removes a quorum device. We cannot see sbd, so nobody is told to reload
// then.
[[nodiscard]] bool file_changes_device(const Facts& facts);

[[nodiscard]] Apply restart_this_node(const Facts& facts);
[[nodiscard]] Apply restart_the_cluster(const Facts& facts);
[[nodiscard]] Apply restart_if_it_stays(const Facts& facts);

// These are for a changed file. The first is for each change that a reload may apply.
[[nodiscard]] Apply apply_by_reload(const Facts& facts);
// Up to corosync 3.1.10, knet's timers follow a new token timeout one reload late. With those of a
// longer one, the failure of one link of several loses the token.
[[nodiscard]] Apply apply_new_token(const Facts& facts);
[[nodiscard]] Apply apply_by_restart(const Facts& facts);
// Proxmox VE copies the file and reloads it by itself.
[[nodiscard]] Apply apply_on_proxmox();

}  // namespace corosync_exporter::checks
