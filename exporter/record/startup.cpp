// SPDX-License-Identifier: Apache-2.0
#include "record/startup.h"

#include <map>
#include <utility>
#include <variant>

#include "record/directory.h"

namespace corosync_exporter::record {

using namespace model;

namespace {

void log_unreadable(const Logger& log, const std::filesystem::path& directory,
                    const Unreadable& unreadable) {
  const std::string file = (directory / unreadable.file).string();
  if (unreadable.version) {
    log.warn("a later version has written a file of the record; it stays as it is",
             {{"file", file}, {"format_version", *unreadable.version}});
  } else if (unreadable.lines == 0) {
    log.warn("cannot read a file of the record; it stays as it is", {{"file", file}});
  } else {
    log.warn("a file of the record has damaged lines; the others count",
             {{"file", file}, {"lines", unreadable.lines}});
  }
}

void log_reset(const Logger& log, const Stamp& last) {
  log.warn("this machine stopped without a shutdown",
           {{"last_entry", rfc3339(last.at)}, {"quorum", name_of(last.quorum)}});
}

}  // namespace

Startup start_run(const std::filesystem::path& directory, const Start& start, Writer& writer,
                  const Logger& log) {
  Startup startup;
  Replay& replay = startup.replay;
  std::map<std::string, Unreadable> unreported;  // by file
  std::map<std::string, Unreadable> reported;    // by an earlier start
  read_record(directory,
              {.take =
                   [&](const RecordEntry& entry) {
                     replay.take(entry);
                     if (const auto* const unreadable = std::get_if<Unreadable>(&entry.what)) {
                       reported[unreadable->file] = *unreadable;
                     }
                   },
               .skip = [&] { replay.skip(); },
               .complain =
                   [&](Segment segment, const Unreadable& unreadable) {
                     unreported[unreadable.file] = unreadable;
                     if (unreadable.lines == 0) {
                       writer.leave_alone(segment);
                     }
                   }});
  std::erase_if(unreported, [&](const auto& file) { return reported[file.first] == file.second; });
  writer.remember({.what = replay.resets()});

  const Stamp stamp{.at = std::chrono::floor<std::chrono::milliseconds>(start.at.system)};
  if (auto found = replay.reset_before(start.boot, stamp.at)) {
    Reset& reset = found->resets.newest.value();
    reset.by_watchdog = start.has_watchdog_fired;
    log_reset(log, reset.last_entry);
    startup.entries.push_back({.stamp = stamp, .what = *std::move(found)});
  }
  startup.entries.push_back(entry_of({.kind = ChangeKind::exporter_started}, stamp));
  startup.entries.back().uptime = start.at.steady.time_since_epoch();
  for (const auto& [file, unreadable] : unreported) {
    log_unreadable(log, directory, unreadable);
    startup.entries.push_back({.stamp = stamp, .what = unreadable});
  }
  for (RecordEntry& entry : startup.entries) {
    entry.boot = start.boot;
    replay.take(entry);
  }
  return startup;
}

}  // namespace corosync_exporter::record
