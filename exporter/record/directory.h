// SPDX-License-Identifier: Apache-2.0
// Finds and reads the files of a record. Changes nothing, and needs no lock.
//
// Each function may wait for the disk without limit. Errors: std::system_error, which names the
// path.
#pragma once

#include <cstdint>
#include <exception>
#include <filesystem>
#include <optional>
#include <vector>

#include "record/reader.h"
#include "record/segment.h"

namespace corosync_exporter::record {

// Throws the error in errno, as "cannot write /path: No space left on device".
[[noreturn]] void fail_to(const char* action, const std::filesystem::path& path);

// Whether the error says that the disk is read-only, full or faulty.
[[nodiscard]] bool is_of_the_disk(const std::exception& error);

// Sorted by number. Files with other names are not part of the record.
[[nodiscard]] std::vector<Segment> segments_in(const std::filesystem::path& directory);

// The oldest file after that segment, or the oldest of all. Empty if there is none.
[[nodiscard]] std::optional<File> file_after(const std::filesystem::path& directory,
                                             std::optional<Segment> last);

// Reads all files, one at a time.
void read_record(const std::filesystem::path& directory, Visitor visitor);

}  // namespace corosync_exporter::record
