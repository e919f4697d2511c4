// SPDX-License-Identifier: Apache-2.0
// Durations, votes and outages in English, for the page and for the JSON. Pure.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "status/status.h"

namespace corosync_exporter::status {

// A duration with up to three digits: "350 ms", "4.03 s", "12 min 5 s", "3 h 20 min".
[[nodiscard]] std::string duration_text(Duration duration);

// The time since something, in whole seconds: "4 s", "12 min 5 s", "3 h 20 min", "2 d 4 h".
[[nodiscard]] std::string age_text(Duration age);

// "for " or "for at least ", before a length.
[[nodiscard]] std::string for_at_least(bool is_at_least);

// "1 vote", "2 votes"
[[nodiscard]] std::string counted(std::uint64_t count, const std::string& one);

// "node2, node3 and node4", or "node2, node3 and 10 others" if `total` is greater than the number
// of `texts`.
[[nodiscard]] std::string listed(const std::vector<std::string>& texts, std::size_t total);

// Explains the votes: "2 of 3 votes, 2 needed: none to spare". If quorum depends on some nodes more
// than on others, names them. REQUIRES: the votes are known.
[[nodiscard]] std::string votes_in_words(const Status& status);

// Whether corosync does not answer a new connection. `waiting_since`: of the current call to
// corosync, if there is one.
[[nodiscard]] bool hangs_while_connecting(const model::ClusterState& state, SteadyTime now,
                                          std::optional<SteadyTime> waiting_since);

// Why the exporter is not connected, as far as the failed call shows it.
[[nodiscard]] std::string why_not_connected(const model::Failure& failure);

// Why corosync_up is 0. Both are empty if it is 1.
struct Outage {
  std::string reason{};  // in an operator's words: a sentence without its full stop
  std::optional<model::Failure> failure{};  // the failed call behind it, if there is one
};
[[nodiscard]] Outage outage_of(const model::ClusterState& state, SteadyTime now,
                               std::optional<SteadyTime> waiting_since = {});

// The state in a few words: "quorate, 3 members", or why it is unknown.
[[nodiscard]] std::string in_brief(const model::ClusterState& state, SteadyTime now);

// "quorum_dispatch: CS_ERR_LIBRARY (Connection refused)"
[[nodiscard]] std::string describe(const model::Failure& failure);

// "a client of cpg (socket 1234)"
[[nodiscard]] std::string in_words(const model::Client& client);

// The ring id as corosync's own tools and its log write it: "ab4c401.11", both parts in
// hexadecimal.
[[nodiscard]] std::string name_of(model::RingId ring);

}  // namespace corosync_exporter::status
