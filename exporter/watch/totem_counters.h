// SPDX-License-Identifier: Apache-2.0
// Totem's statistics, each read at its pace. Each call wakes corosync, so the
// counters of forming a ring are read only while totem forms one. What this node receives does not
// show that, because it may hear nothing, not even itself. But it sends joins first, and it is done
// when it has entered the operational state.
//
// Threads: the collector's; it waits for corosync. Errors: those of `read`.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string_view>

#include "base/time.h"
#include "base/whole_readings.h"
#include "watch/pace.h"
#include "watch/totem_statistics.h"

namespace corosync_exporter::watch {

class TotemCounters {
 public:
  // Empty if corosync lacks the key.
  using Read = std::function<std::optional<std::uint64_t>(const TotemStatistic&)>;

  explicit TotemCounters(Duration slow_after = {}) : slow_after_{slow_after} {}

  enum class Scope { all, of_the_ring };  // the latter: only what model::activity_of needs

  void refresh(const Read& read, When when, Scope scope = Scope::all);
  // Empty if corosync lacks the key, or if it was never read.
  [[nodiscard]] std::optional<std::uint64_t> at(const TotemStatistic& row) const {
    const auto found = values_.find(row.key);
    return found != values_.end() ? found->second : std::nullopt;
  }
  [[nodiscard]] std::optional<std::uint64_t> at(TotemKey key) const { return at(key.row()); }

 private:
  // Returns whether it has moved, or is unknown.
  bool update(const TotemStatistic& row, const Read& read);
  bool update(TotemKey key, const Read& read) { return update(key.row(), read); }
  [[nodiscard]] bool has_open_recovery() const;

  std::map<std::string_view, std::optional<std::uint64_t>> values_;
  Duration slow_after_;
  SteadyTime slow_read_{};
  WholeReadings whole_;
  bool is_unfinished_ = false;  // totem has sent joins, and formed no ring since
  bool may_be_forming_ = true;
};

}  // namespace corosync_exporter::watch
