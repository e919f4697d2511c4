// SPDX-License-Identifier: Apache-2.0
// Advice on the quorum section that is safe to follow: each step is first tried on a copy.
//
// Pure.
#pragma once

#include <cstdint>
#include <functional>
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
[[nodiscard]] Step remove_two_node();
[[nodiscard]] Step set_device_votes(std::uint64_t votes);
[[nodiscard]] Step set_expected_votes(std::uint64_t votes);
[[nodiscard]] Step set_tie_breaker();
[[nodiscard]] Step set_tie_breaker_node();
[[nodiscard]] Step set_wait_for_all();
[[nodiscard]] Step use_lms(const QuorumSection& section);
}  // namespace steps

// The same step, for an option that a reload does not change.
[[nodiscard]] Step with_restart(Step step);

[[nodiscard]] std::vector<Step> remedies_for(model::Refusal refusal, const QuorumSection& section);

// Offers the mildest of the `choices`, and names what else must change so that corosync starts and
// no split brain is possible. REQUIRES: facts.configured, and at least one choice.
[[nodiscard]] Advice advice_on(const Facts& facts, const std::vector<Step>& choices);

}  // namespace corosync_exporter::checks
