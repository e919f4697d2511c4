// SPDX-License-Identifier: Apache-2.0
// The entries of the timeline in English, for the page, the JSON and the report. Pure.
#pragma once

#include <optional>
#include <string>

#include "model/timeline.h"

namespace corosync_exporter::status {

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
