// SPDX-License-Identifier: Apache-2.0
// Notices that somebody has lowered the expected votes, with corosync-quorumtool -e or pvecm
// expected. The quorum of this node then no longer excludes that of the missing nodes.
//
// Pure.
#pragma once

#include <cstdint>
#include <optional>

#include "model/view.h"

namespace corosync_exporter::model {

// The expected votes of the complete cluster, if this node expects fewer and no option explains
// that. Otherwise empty, and also while the votes or the configuration are unknown.
[[nodiscard]] std::optional<std::uint64_t> expected_votes_lowered_from(const View& view);

}  // namespace corosync_exporter::model
