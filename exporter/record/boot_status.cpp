// SPDX-License-Identifier: Apache-2.0
#include "record/boot_status.h"

#include <fstream>
#include <system_error>

namespace corosync_exporter::record {

bool has_watchdog_fired(const std::filesystem::path& watchdogs) {
  constexpr unsigned card_reset = 0x20;  // WDIOF_CARDRESET of linux/watchdog.h
  std::error_code error;
  for (std::filesystem::directory_iterator watchdog{watchdogs, error}, end; watchdog != end;
       watchdog.increment(error)) {
    // The kernel prints WDIOF_UNKNOWN (-1) as unsigned, which does not fit into an int.
    int status = 0;
    if (std::ifstream{watchdog->path() / "bootstatus"} >> status && status > 0 &&
        (static_cast<unsigned>(status) & card_reset) != 0) {
      return true;
    }
  }
  return false;
}

}  // namespace corosync_exporter::record
