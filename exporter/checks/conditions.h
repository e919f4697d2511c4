// SPDX-License-Identifier: Apache-2.0
// The condition and the sentences of each check. table.cpp says what each of them finds, and why.
#pragma once

#include <optional>

#include "checks/check.h"

namespace corosync_exporter::checks {

// file_checks.cpp: the next start
[[nodiscard]] std::optional<Problem> will_not_start(const Facts& facts);
[[nodiscard]] std::optional<Problem> restart_changes(const Facts& facts);
// No other check can judge such a file.
[[nodiscard]] bool file_loses_provider(const Facts& facts);

// option_checks.cpp: the options of votequorum, and the quorum device
[[nodiscard]] std::optional<Problem> option_disabled(const Facts& facts);
[[nodiscard]] std::optional<Problem> qnetd_on_a_node(const Facts& facts);
[[nodiscard]] std::optional<Problem> device_does_not_fit(const Facts& facts);

// split_checks.cpp: options with which two parts can both have quorum
[[nodiscard]] std::optional<Problem> expected_votes_too_low(const Facts& facts);
[[nodiscard]] std::optional<Problem> two_node_with_more_nodes(const Facts& facts);
[[nodiscard]] std::optional<Problem> two_node_without_wait_for_all(const Facts& facts);
[[nodiscard]] std::optional<Problem> tie_breaker_unsafe(const Facts& facts);
[[nodiscard]] std::optional<Problem> last_man_standing_unsafe(const Facts& facts);

// node_checks.cpp: the entries of the node list
[[nodiscard]] std::optional<Problem> node_listed_twice(const Facts& facts);
[[nodiscard]] std::optional<Problem> loopback_address(const Facts& facts);

// vote_checks.cpp: what the votes can tolerate
[[nodiscard]] std::optional<Problem> expected_votes_too_high(const Facts& facts);
[[nodiscard]] std::optional<Problem> no_fault_tolerance(const Facts& facts);
[[nodiscard]] std::optional<Problem> even_votes(const Facts& facts);

// totem_checks.cpp: timeouts and network
[[nodiscard]] std::optional<Problem> slower_than_watchdog(const Facts& facts);
[[nodiscard]] std::optional<Problem> consensus_too_short(const Facts& facts);
[[nodiscard]] std::optional<Problem> single_link(const Facts& facts);
[[nodiscard]] std::optional<Problem> not_encrypted(const Facts& facts);

}  // namespace corosync_exporter::checks
