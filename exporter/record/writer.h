// SPDX-License-Identifier: Apache-2.0
// Appends entries to the files of a record, syncs them, and removes the oldest files. It never
// changes what an earlier run has written. If somebody removes or moves the files, it goes on at
// the path.
//
// Threads: one at a time; each function may wait for the disk without limit. Errors:
// std::runtime_error, which names the path. After an error, repeat the call with the same entries.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <set>
#include <span>
#include <string>

#include "base/descriptor.h"
#include "model/record_entry.h"
#include "record/segment.h"

namespace corosync_exporter::record {

class Writer {
 public:
  // Creates the directory if it is missing, and locks it against other exporters. That also works
  // on a read-only disk.
  Writer(std::filesystem::path directory, Limits limits);

  // This file stays as it is, and does not count for the limits.
  void leave_alone(Segment segment) { unread_.insert(segment.number); }
  // For the head of new files: their first entries repeat the resets and the setup, so that older
  // files can be removed.
  void remember(const model::RecordEntry& entry);

  // Writes and syncs the first entries, as many as fit into one file, and returns their number.
  // REQUIRES: there is one.
  [[nodiscard]] std::size_t append(std::span<const model::RecordEntry> entries);

  // Writes the last entries of a run into space that each file keeps for them. So a full disk does
  // not turn the next reboot into a reset.
  void append_to_reserve(std::span<const model::RecordEntry> entries);

 private:
  struct Open {
    Segment segment{};
    Descriptor file{-1};
    std::uint64_t bytes = 0;  // that are synced
    std::string prefix{};     // to be written before the next entry
  };

  void follow_path();
  void continue_newest();
  void begin_segment(const model::RecordEntry& first);
  void make_room();
  void write(const std::string& lines);

  const std::filesystem::path directory_;
  const Limits limits_;
  Descriptor lock_;
  std::set<std::uint64_t> unread_;
  std::optional<Open> open_;
  bool has_looked_ = false;  // for a file to continue
  model::Resets resets_;
  std::optional<model::Setup> setup_;
};

}  // namespace corosync_exporter::record
