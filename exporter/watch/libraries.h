// SPDX-License-Identifier: Apache-2.0
// The functions that only newer client libraries of corosync have. The program looks for them at
// run time, so it also starts with the libraries of 2.4. It calls all other functions directly.
//
// That a library has a function does not mean that corosync knows its request: see generation.h.
// The libraries of 2.4 cannot read the statistics of corosync 3. These are then absent, and the
// membership is settled only just after a new verdict.
//
// Threads: any.
#pragma once

#include <corosync/cfg.h>
#include <corosync/cmap.h>
#include <corosync/quorum.h>

namespace corosync_exporter::watch {

// Each is null if the loaded library lacks it.
struct NewerFunctions {
  // From 3.0. Before, the statistics are in cmap's main map.
  decltype(&cmap_initialize_map) initialize_map = nullptr;
  // From 3.1. Before, MembershipTracker makes the same events, which takes one more connection.
  decltype(&quorum_model_initialize) model_initialize = nullptr;
  // From 3.1.1. Before, there are no links.
  decltype(&corosync_cfg_node_status_get) node_status_get = nullptr;
};

// Belongs to the libraries: a fake that replaces them defines this function, too.
[[nodiscard]] NewerFunctions newer_functions();

}  // namespace corosync_exporter::watch
