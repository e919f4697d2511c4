// SPDX-License-Identifier: Apache-2.0
// Types for times and durations, and their machine-readable formats. Pure functions; clock.h has
// the current time.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace corosync_exporter {

using SteadyTime = std::chrono::steady_clock::time_point;
using SystemTime = std::chrono::system_clock::time_point;
using Duration = std::chrono::nanoseconds;

// One instant on both clocks. The program stores times of the steady clock, and converts them to
// the current system time when it displays them.
struct Moment {
  SteadyTime steady{};
  SystemTime system{};
  bool operator==(const Moment&) const = default;
};

// Converts `time` to system time. `clock` is any moment since the system clock was last set.
[[nodiscard]] SystemTime on_clock(Moment clock, SteadyTime time);

// By how much the system clock was set forward (positive) or back (negative) between two moments.
// Empty if it was not set. NTP slews both clocks alike, and a difference of less than a tenth of a
// second is ignored, because it may arise between the readings of both clocks. If a machine is
// suspended, only the steady clock stops, so this looks as if the system clock was set forward.
[[nodiscard]] std::optional<Duration> step_between(Moment one, Moment other);

[[nodiscard]] double in_seconds(Duration duration);

// RFC 3339 in UTC, to the millisecond: "2026-11-23T08:31:02.123Z".
[[nodiscard]] std::string rfc3339(SystemTime time);

// Reads what rfc3339 writes, from 1970 to 2199. Empty for any other text.
[[nodiscard]] std::optional<SystemTime> from_rfc3339(std::string_view text);

// The time of day in UTC: "08:31:02.123".
[[nodiscard]] std::string time_of_day(SystemTime time);

}  // namespace corosync_exporter
