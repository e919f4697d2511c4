// SPDX-License-Identifier: Apache-2.0
// The entries of the timeline in English, for the page, the JSON and the report. Pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "model/timeline.h"

namespace corosync_exporter::status {

// For whoever compares the times of events.
inline constexpr std::string_view accuracy_of_times =
    "The times of the quorum and the members are exact, unless an event says otherwise. Those of "
    "links, tokens, pauses and syncs can be one poll late (5 s by default), or more if corosync is "
    "busy or has many links. So a cause can have a later time than its effect, and a sync can be "
    "longer than stated.";

[[nodiscard]] model::Weight weight_of(const model::TimelineEntry& entry);

// The most important change of the entry. If there are several, the first of them.
[[nodiscard]] const model::Told& headline(const model::TimelineEntry& entry);

// One change, as a part of a sentence: "link 0 to node2 down".
[[nodiscard]] std::string in_words(const model::Told& told);

// "quorate", "without quorum" or "quorum unknown".
[[nodiscard]] const char* quorum_in_words(std::optional<bool> quorate);

// The entry as a sentence without its full stop, beginning with the most important change: "Quorum
// lost for 4.03 s; node2 and node3 left". `loss_so_far`: the duration of a loss of quorum
// that is not over yet.
[[nodiscard]] std::string sentence(const model::TimelineEntry& entry,
                                   std::optional<model::Length> loss_so_far = std::nullopt);

}  // namespace corosync_exporter::status
