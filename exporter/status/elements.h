// SPDX-License-Identifier: Apache-2.0
// Small parts of the status page that several of its cards use. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/time.h"
#include "status/html.h"

namespace corosync_exporter::status {

// "2023-11-14", in UTC.
[[nodiscard]] std::string day_of(SystemTime time);

// The unit of the page's script.
[[nodiscard]] std::int64_t unix_milliseconds(SystemTime time);

// The script converts it to the reader's time zone.
[[nodiscard]] Html time_element(SystemTime time, Moment now);
[[nodiscard]] Html time_element(SteadyTime at, Moment now);

// The time since something. The script updates it.
[[nodiscard]] Html age_element(SteadyTime since, Moment now);

// For a text that may have a command. A browser would break its words after a hyphen. Long
// words still break, so that nothing is cut off.
[[nodiscard]] Html with_whole_words(std::string_view text);

// `name`: good, info, warning, critical or unknown.
[[nodiscard]] Html icon(std::string_view name);

// A link to the alert's section in the runbook. Empty if `alert` is.
[[nodiscard]] Html what_to_do(std::string_view alert);

}  // namespace corosync_exporter::status
