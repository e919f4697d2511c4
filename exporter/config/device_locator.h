// SPDX-License-Identifier: Apache-2.0
// Finds out where the host of a quorum device is.
//
// Threads: the collector's. It waits for a name server no longer than HostLookup does.
#pragma once

#include "base/time.h"
#include "config/host_lookup.h"
#include "model/facts.h"

namespace corosync_exporter::config {

class DeviceLocator {
 public:
  // Sets the addresses of its host, and whether that is this machine. Call it at each reading,
  // because a floating address moves.
  void locate(model::DeviceConfiguration& device, SteadyTime now);

 private:
  HostLookup lookup_;
  bool is_here_ = false;
};

}  // namespace corosync_exporter::config
