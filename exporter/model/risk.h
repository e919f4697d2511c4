// SPDX-License-Identifier: Apache-2.0
// Whether the next failure may cost a quorate cluster its quorum, although it was planned to
// survive it. Pure.
#pragma once

#include <optional>
#include <vector>

#include "model/facts.h"
#include "model/foretell.h"
#include "model/view.h"

namespace corosync_exporter::model {

// Whether quorum is lost if this member fails and others remain. With unequal votes, a tie breaker
// or a quorum device, this may be true for some members only. Empty if it cannot be known.
[[nodiscard]] std::optional<bool> is_needed(const Partition& partition, NodeId id);

struct Risk {
  enum class Kind {
    none,    // also if no vote and no node is missing: the cluster is then as it was planned
    nodes,   // quorum is lost if one of `needed` fails
    vote,    // no vote is to spare, and it is unknown what the next loss leads to
    device,  // quorum is lost if the quorum device fails
  };
  Kind kind = Kind::none;
  std::vector<NodeId> needed{};
};
// Empty without quorum, and while the votes are unknown.
[[nodiscard]] std::optional<Risk> risk_of(const View& view);

}  // namespace corosync_exporter::model
