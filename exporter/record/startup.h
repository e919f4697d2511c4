// SPDX-License-Identifier: Apache-2.0
// The beginning of a run: reads the record, finds out how the last run ended, and logs what is new
// about that. May wait for the disk without limit; throws what directory.h throws.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "base/log.h"
#include "base/time.h"
#include "model/history.h"
#include "model/record_entry.h"
#include "record/writer.h"

namespace corosync_exporter::record {

struct Startup {
  std::vector<model::RecordEntry> entries{};  // the first ones of this run, still to be written
  model::Replay replay{};                     // has taken them, too
};

struct Start {
  std::string boot{};
  Moment at{};
  bool has_watchdog_fired = false;
};

// `writer` holds the lock, and learns what it needs to know about the files.
[[nodiscard]] Startup start_run(const std::filesystem::path& directory, const Start& start,
                                Writer& writer, const Logger& log);

}  // namespace corosync_exporter::record
