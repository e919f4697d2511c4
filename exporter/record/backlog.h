// SPDX-License-Identifier: Apache-2.0
// The entries that wait for the disk. If there are too many, samples go first, then the oldest of
// the others; an entry marks the loss. Pure; a plain value.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "base/time.h"
#include "model/record_entry.h"

namespace corosync_exporter::record {

class Backlog {
 public:
  static constexpr std::size_t most_entries = 512;

  void add(model::RecordEntry entry, SteadyTime now);
  // All entries, oldest first.
  [[nodiscard]] std::vector<model::RecordEntry> take();

  // When the first entry since take() came. Empty if none did.
  [[nodiscard]] std::optional<SteadyTime> since() const { return since_; }
  // In total.
  [[nodiscard]] std::uint64_t dropped() const { return dropped_; }

 private:
  std::deque<model::RecordEntry> entries_;
  std::optional<SteadyTime> since_;
  std::uint64_t dropped_ = 0;
  std::uint64_t unmarked_ = 0;  // dropped since take()
  model::Stamp first_;          // of the first entry since take()
};

}  // namespace corosync_exporter::record
