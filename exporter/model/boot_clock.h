// SPDX-License-Identifier: Apache-2.0
// A machine may boot with a wrong clock, and have it set later. This finds out from the entries of
// a record by how much the earlier times of a boot were wrong. A step corrects them, unless they
// were probably right:
//
// - the step is small enough for the drift of the clock since it was last set, or
// - it goes forward after the clock ran for ten minutes, as when a suspended machine continues.
//   But a boot that began before the end of the last one had a wrong clock for sure.
//
// Pure. Threads: a plain value.
#pragma once

#include <optional>
#include <string>

#include "base/time.h"
#include "model/record_entry.h"

namespace corosync_exporter::model {

// `time` plus `step`, within the years that a record can have.
[[nodiscard]] SystemTime moved(SystemTime time, Duration step);
[[nodiscard]] Told moved(Told told, Duration step);

class BootClock {
 public:
  // What an entry says about the times before it.
  struct News {
    bool is_new_boot = false;
    bool are_final = false;  // no later correction applies to them
    Duration correction{};   // to add to those that are not final
  };

  // Takes the entries of a record, oldest first.
  [[nodiscard]] News take(const RecordEntry& entry);
  // Entries are missing before the next one, and with them perhaps steps.
  void skip() { follows_gap_ = true; }

 private:
  [[nodiscard]] std::optional<Duration> step_before(const RecordEntry& entry);
  [[nodiscard]] bool corrects(Duration step, SystemTime at) const;

  std::string boot_;
  bool follows_gap_ = true;
  SystemTime last_{};                   // of the newest entry
  SystemTime last_boot_{};              // of the last entry of the boot before
  SystemTime first_{};                  // of the oldest entry that is not final, corrected
  SystemTime set_{};                    // of the newest step, or `first_`
  std::optional<SystemTime> booted_{};  // by the newest clock
};

}  // namespace corosync_exporter::model
