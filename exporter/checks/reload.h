// SPDX-License-Identifier: Apache-2.0
// What a reload or a restart does to the quorum that the members have now.
//
// A reload sets the expected votes from the file again, also if the file is unchanged. So it undoes
// corosync-quorumtool -e, last_man_standing and allow_downscale. The rules are those of
// votequorum_refresh_config in exec/votequorum.c, with the same file on all members.
//
// Pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "checks/check.h"
#include "checks/split_brain.h"
#include "model/facts.h"

namespace corosync_exporter::checks {

// The options that a reload can change.
struct Reloaded {
  bool wait_for_all = false;
  bool auto_tie_breaker = false;
  bool two_node = false;
  bool accepts_device = false;  // otherwise its vote ends with its timeout
};
// REQUIRES: facts.configured and facts.in_force.
[[nodiscard]] Reloaded options_after_reload(const Facts& facts, const QuorumSection& file);

// After a reload, a node learns the new votes of the others one by one, and meanwhile requires the
// old or the new majority. Whether it may then have too few, although all nodes are members.
[[nodiscard]] bool reload_costs_quorum(const Facts& facts, const QuorumSection& changed);

struct Members {
  std::map<model::NodeId, std::uint32_t> votes{};
  bool have_device_vote = false;
  bool master_wins = false;
};
// Empty unless they have quorum, and all is known that the next two functions need.
[[nodiscard]] std::optional<Members> quorate_members(const Facts& facts);

// From good to bad. It never `interrupts` if reload_costs_quorum() has already ruled a reload out.
enum class Effect { keeps, interrupts, may_end, ends };
[[nodiscard]] Effect effect_of_reload(const Facts& facts, const Members& members,
                                      const QuorumSection& file);

// Whether they gain quorum if all restart, together with the nodes and the device that `file` adds.
// Also true if corosync refuses the file, because will_not_start reports that.
[[nodiscard]] bool regain_quorum(const Facts& facts, const Members& members,
                                 const QuorumSection& file);

}  // namespace corosync_exporter::checks
