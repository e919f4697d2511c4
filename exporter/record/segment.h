// SPDX-License-Identifier: Apache-2.0
// The files of a record: their names, and which of them go when the record is full. Pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace corosync_exporter::record {

struct Segment {
  std::uint64_t number = 0;  // consecutive, from 1
  bool after_reset = false;  // it begins with the start that found a reset
  bool operator==(const Segment&) const = default;
};

// "record-00000012.jsonl", or "record-00000012-after-reset.jsonl".
[[nodiscard]] std::string name_of(Segment segment);
// Empty for any other name.
[[nodiscard]] std::optional<Segment> segment_named(std::string_view name);

struct Limits {
  static constexpr std::uint64_t kib = 1024;
  std::uint64_t segment_bytes = kib * 64;  // NOLINT(*-magic-numbers): its name is its meaning
  std::uint64_t total_bytes = segment_bytes * 60;
  // This much before each of the newest resets stays, and the segment after it. So a crash loop or
  // a flapping link afterwards cannot push it out.
  std::uint64_t bytes_before_reset = segment_bytes * 4;
  std::size_t resets = 5;
};

struct StoredSegment {
  Segment segment{};
  std::uint64_t bytes = 0;      // of its lines
  std::uint64_t allocated = 0;  // on the disk; at least `bytes`
};

// The segments to remove so that one more fits, oldest first. REQUIRES: `stored` is sorted by
// number.
[[nodiscard]] std::vector<Segment> to_remove(std::span<const StoredSegment> stored,
                                             const Limits& limits);

}  // namespace corosync_exporter::record
