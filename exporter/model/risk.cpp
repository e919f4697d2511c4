// SPDX-License-Identifier: Apache-2.0
#include "model/risk.h"

#include <algorithm>
#include <utility>

namespace corosync_exporter::model {
namespace {

std::vector<NodeId> needed_members(const View& view) {
  std::vector<NodeId> needed;
  if (const auto partition = partition_of(view)) {
    for (const auto& [id, votes] : partition->members) {
      if (is_needed(*partition, id) == true) {
        needed.push_back(id);
      }
    }
  }
  return needed;
}

}  // namespace

std::optional<bool> is_needed(const Partition& partition, NodeId id) {
  const Foretold failed = foretell(partition, {id}, Stop::crash);
  return failed.outlook == Outlook::unknown || failed.cause == Cause::nobody_left
             ? std::nullopt
             : std::optional{failed.outlook == Outlook::lost};
}

std::optional<Risk> risk_of(const View& view) {
  const Votes* const votes = view.votes();
  if (view.quorate() != true || votes == nullptr) {
    return std::nullopt;
  }
  // last_man_standing lowers the expected votes after a node has left.
  const auto is_member = [&](const auto& node) { return view.member(node.first).value_or(false); };
  if (votes->present >= votes->expected && std::ranges::all_of(view.state().nodes, is_member)) {
    return Risk{};
  }
  if (auto needed = needed_members(view); !needed.empty()) {
    return Risk{.kind = Risk::Kind::nodes, .needed = std::move(needed)};
  }
  // With two_node, the last node keeps quorum.
  if (margin_of(*votes) <= 0 && !votes->two_node) {
    return Risk{.kind = Risk::Kind::vote};
  }
  const bool needs_device = margin_of(*votes) < view.device_cast().value_or(0);
  return Risk{.kind = needs_device ? Risk::Kind::device : Risk::Kind::none};
}

}  // namespace corosync_exporter::model
