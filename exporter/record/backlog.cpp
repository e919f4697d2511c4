// SPDX-License-Identifier: Apache-2.0
#include "record/backlog.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <variant>

namespace corosync_exporter::record {

using namespace model;

void Backlog::add(RecordEntry entry, SteadyTime now) {
  if (!since_) {
    since_ = now;
    first_ = entry.stamp;
  }
  entries_.push_back(std::move(entry));
  if (entries_.size() <= most_entries) {
    return;
  }
  // The newest entry stays, because it says until when the machine ran.
  const auto newest = std::prev(entries_.end());
  const auto sample = std::find_if(entries_.begin(), newest, [](const RecordEntry& one) {
    return std::holds_alternative<Sample>(one.what);
  });
  entries_.erase(sample != newest ? sample : entries_.begin());
  ++dropped_;
  ++unmarked_;
}

std::vector<RecordEntry> Backlog::take() {
  std::vector<RecordEntry> entries;
  if (unmarked_ != 0) {
    entries.push_back(entry_of(
        {.kind = ChangeKind::entries_dropped, .times = std::exchange(unmarked_, 0)}, first_));
  }
  std::ranges::move(entries_, std::back_inserter(entries));
  entries_.clear();
  since_.reset();
  return entries;
}

}  // namespace corosync_exporter::record
