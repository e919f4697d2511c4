// SPDX-License-Identifier: Apache-2.0
// Asks the drivers of the machine's watchdogs what ended the last boot. It reads only sysfs:
// opening /dev/watchdog would start the watchdog. Threads: any. A file that fails says nothing.
#pragma once

#include <filesystem>

namespace corosync_exporter::record {

// `watchdogs` is /sys/class/watchdog. Many drivers cannot tell, so false proves nothing.
[[nodiscard]] bool has_watchdog_fired(const std::filesystem::path& watchdogs);

}  // namespace corosync_exporter::record
