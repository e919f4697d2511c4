// SPDX-License-Identifier: Apache-2.0
// The lines of the record: one JSON object each, as docs/record-format.md describes them. Pure.
//
// What a release has written must open in every later one. So only add kinds and fields; any other
// change needs a new version, and decode must go on reading this one (tests/record/version-1).
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>

#include "model/record_entry.h"

namespace corosync_exporter::record {

inline constexpr std::uint64_t format_version = 1;
// A line with a duration from this on is damaged.
inline constexpr Duration too_long = std::chrono::years{200};

// Each line begins with this, and it occurs nowhere else, because texts have their quotes escaped.
inline constexpr std::string_view line_beginning = R"({"v":)";

// One line of printable ASCII, with its newline. Times keep their milliseconds.
[[nodiscard]] std::string encode(const model::RecordEntry& entry);

struct Damaged {};
struct LaterVersion {
  std::uint64_t version = 0;
};
// Accepts any bytes. An entry has all that its kind needs, and is within the limits of a timeline.
[[nodiscard]] std::variant<model::RecordEntry, Damaged, LaterVersion> decode(std::string_view line);

}  // namespace corosync_exporter::record
