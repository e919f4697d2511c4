// SPDX-License-Identifier: Apache-2.0
// What the loop thread publishes. State and timeline are one value, so that they always match.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "model/cluster_state.h"
#include "model/record_entry.h"
#include "model/timeline.h"

namespace corosync_exporter::model {

struct Snapshot {
  ClusterState state{};
  std::shared_ptr<const Timeline> timeline{};  // never null; shared until there is a new change
  std::uint64_t generation = 0;                // grows with each snapshot
  std::vector<RecordEntry> news{};  // the changes since the snapshot before, oldest first
};

}  // namespace corosync_exporter::model
