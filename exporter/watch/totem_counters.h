// SPDX-License-Identifier: Apache-2.0
// Totem's statistics, read with half of the calls in calm. Each call wakes corosync, so counters
// that can only move together with another one are read only then. A node also receives its own
// multicasts, so the counters of received messages show whether it has sent any.
//
// Threads: the collector's; it waits for corosync. Errors: those of `read`.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string_view>

namespace corosync_exporter::watch {

class TotemCounters {
 public:
  // Reads a key without its prefix, such as "mcast_tx". Empty if there is none.
  using Read = std::function<std::optional<std::uint64_t>(std::string_view)>;

  void refresh(const Read& read);
  // REQUIRES: refresh() has returned, and reads this key.
  [[nodiscard]] std::optional<std::uint64_t> at(std::string_view key) const {
    return values_.at(key);
  }

 private:
  // Returns whether one has moved, or is unknown.
  bool update(std::span<const std::string_view> keys, const Read& read);

  std::map<std::string_view, std::optional<std::uint64_t>> values_;
  // At the last reading. What began just before it may have ended just after it.
  bool was_forming_ = true;
  bool was_sending_ = true;
};

}  // namespace corosync_exporter::watch
