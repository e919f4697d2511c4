// SPDX-License-Identifier: Apache-2.0
// Advice on the quorum section that is safe to follow: each step is first tried on a copy.
//
// Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "checks/check.h"
#include "checks/split_brain.h"

namespace corosync_exporter::checks {

struct Step {
  std::string words;  // such as "remove two_node"
  std::function<void(QuorumSection&)> change;
  bool needs_restart = false;
};

namespace steps {
[[nodiscard]] Step add_device();
[[nodiscard]] Step add_node();
[[nodiscard]] Step give_one_vote_each();
[[nodiscard]] Step remove_allow_downscale();
[[nodiscard]] Step remove_device();
[[nodiscard]] Step remove_expected_votes();
[[nodiscard]] Step remove_last_man_standing();
[[nodiscard]] Step remove_tie_breaker();
[[nodiscard]] Step remove_tracking();
[[nodiscard]] Step remove_two_node();
[[nodiscard]] Step set_device_votes(std::uint64_t votes);
[[nodiscard]] Step set_expected_votes(std::uint64_t votes);
[[nodiscard]] Step set_tie_breaker();
[[nodiscard]] Step set_tie_breaker_node();
[[nodiscard]] Step set_wait_for_all();
}  // namespace steps

// The same step, for an option that a reload does not change.
[[nodiscard]] Step with_restart(Step step);

[[nodiscard]] std::vector<Step> remedies_for(model::Refusal refusal, const QuorumSection& section);

// Gives the next step that a section needs, or none once the goal is reached.
using Goal = std::optional<Step> (*)(const QuorumSection&);

// A Goal: corosync-qdevice accepts the votes, if there is a device.
[[nodiscard]] std::optional<Step> towards_a_working_device(const QuorumSection& section);
// Whether auto_tie_breaker would stay on, with a valid node and without two_node.
[[nodiscard]] bool can_have_tie_breaker(const QuorumSection& section);
// A Goal: corosync turns no configured option off.
[[nodiscard]] std::optional<Step> towards_no_disabled_option(const QuorumSection& section);

// Offers the mildest of the `choices`, and names what else must change so that corosync starts, the
// whole cluster has quorum, and no split brain is possible. Give a `goal` if a choice alone may not
// end the finding. The choices fit only what corosync has loaded, so while the file has other votes
// or options, it names only what that file needs to be safe.
// REQUIRES: facts.configured, and at least one choice.
[[nodiscard]] Advice advice_on(const Facts& facts, const std::vector<Step>& choices,
                               Goal goal = nullptr);

}  // namespace corosync_exporter::checks
