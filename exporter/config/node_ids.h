// SPDX-License-Identifier: Apache-2.0
// The id of an entry of the node list that has no `nodeid`. With udp and udpu, corosync makes it
// from the IPv4 address of link 0 (generate_nodeid in exec/totemconfig.c). From 3.1.5 on it also
// writes that id into cmap, where it looks like one from the file.
//
// Pure.
#pragma once

#include <optional>

#include "config/file.h"
#include "model/facts.h"

namespace corosync_exporter::config {

// Whether corosync makes ids with these settings. In corosync 2, totem.nodeid replaces them.
[[nodiscard]] bool makes_ids(const Keys& keys, Dialect dialect);

// The id that corosync would make for an entry of these keys, whether or not it has one. Empty if
// it makes none, or if `hosts` has no IPv4 address for its name.
[[nodiscard]] std::optional<model::NodeId> made_id(const Keys& entry, const Keys& keys,
                                                   Dialect dialect, const Hosts& hosts = {});

// The keys of the file, and for each entry without an id the one that corosync would make.
[[nodiscard]] Keys with_made_ids(const File& file);

}  // namespace corosync_exporter::config
