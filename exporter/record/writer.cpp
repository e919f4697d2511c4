// SPDX-License-Identifier: Apache-2.0
#include "record/writer.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <stdexcept>
#include <string_view>
#include <system_error>
#include <utility>
#include <variant>
#include <vector>

#include "record/directory.h"
#include "record/format.h"

namespace corosync_exporter::record {

using namespace model;

namespace {

constexpr std::uint64_t reserve_bytes = 512;

Descriptor open_path(const std::filesystem::path& path, int flags) {
  constexpr mode_t readable = 0644;
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-vararg): open has no other form
  return Descriptor{open(path.c_str(), flags | O_CLOEXEC, readable)};
}

Descriptor locked(const std::filesystem::path& directory) {
  if (std::error_code error; !std::filesystem::create_directories(directory, error) && error) {
    throw std::system_error{error, "cannot create " + directory.string()};
  }
  Descriptor lock = open_path(directory, O_RDONLY | O_DIRECTORY);
  if (lock.get() < 0) {
    fail_to("open", directory);
  }
  if (flock(lock.get(), LOCK_EX | LOCK_NB) != 0) {
    if (errno == EWOULDBLOCK) {
      throw std::runtime_error{"another exporter uses " + directory.string()};
    }
    fail_to("lock", directory);
  }
  return lock;
}

// Whether somebody has removed, moved or replaced it. After another error, the next write shows
// whether the disk works.
bool has_left(const Descriptor& file, const std::filesystem::path& path) {
  struct stat there {};
  if (stat(path.c_str(), &there) != 0) {
    return errno == ENOENT || errno == ENOTDIR;
  }
  struct stat ours {};
  return fstat(file.get(), &ours) == 0 &&
         (ours.st_dev != there.st_dev || ours.st_ino != there.st_ino);
}

}  // namespace

Writer::Writer(std::filesystem::path directory, Limits limits)
    : directory_{std::move(directory)}, limits_{limits}, lock_{locked(directory_)} {}

void Writer::remember(const RecordEntry& entry) {
  if (const auto* const resets = std::get_if<Resets>(&entry.what)) {
    resets_ = *resets;
  } else if (const auto* const found = std::get_if<ResetFound>(&entry.what)) {
    resets_ = found->resets;
  } else if (const auto* const setup = std::get_if<Setup>(&entry.what)) {
    setup_ = *setup;
  }
}

std::size_t Writer::append(std::span<const RecordEntry> entries) {
  follow_path();
  continue_newest();
  std::string lines = encode(entries.front());
  const auto fits = [&](std::size_t more) {
    return open_->bytes + open_->prefix.size() + lines.size() + more + reserve_bytes <=
           limits_.segment_bytes;
  };
  const bool is_reset = std::holds_alternative<ResetFound>(entries.front().what);
  // An empty file is that of an attempt that has failed.
  if (!open_ || (open_->bytes != 0 && !fits(0)) ||
      (is_reset && (open_->bytes != 0 || !open_->segment.after_reset))) {
    begin_segment(entries.front());
  }
  std::size_t count = 1;
  for (const RecordEntry& entry : entries.subspan(1)) {
    const std::string line = encode(entry);
    if (!fits(line.size())) {
      break;
    }
    lines += line;
    ++count;
  }
  write(lines);
  for (const RecordEntry& entry : entries.first(count)) {
    remember(entry);
  }
  return count;
}

void Writer::append_to_reserve(std::span<const RecordEntry> entries) {
  if (!open_) {
    return;
  }
  std::string lines;
  for (const RecordEntry& entry : entries) {
    lines += encode(entry);
  }
  write(lines);
  // An attempt that failed may have left lines behind these.
  const auto& open = open_.value();
  if (ftruncate(open.file.get(), static_cast<off_t>(open.bytes)) != 0) {
    fail_to("truncate", directory_ / name_of(open.segment));
  }
}

// Readers and the next run find only what is at the path.
void Writer::follow_path() {
  if (open_ && has_left(open_->file, directory_ / name_of(open_->segment))) {
    open_.reset();
  }
  if (has_left(lock_, directory_)) {
    lock_ = locked(directory_);
  }
}

// So that a crash loop does not make a file for each start.
void Writer::continue_newest() {
  if (has_looked_) {
    return;
  }
  const std::vector<Segment> segments = segments_in(directory_);
  has_looked_ = true;
  if (segments.empty() || unread_.contains(segments.back().number)) {
    return;
  }
  Descriptor file = open_path(directory_ / name_of(segments.back()), O_RDWR | O_NOFOLLOW);
  const off_t size = file.get() < 0 ? 0 : lseek(file.get(), 0, SEEK_END);
  char last = '\n';
  if (size > 0 && pread(file.get(), &last, 1, size - 1) == 1) {
    open_ = Open{.segment = segments.back(),
                 .file = std::move(file),
                 .bytes = static_cast<std::uint64_t>(size),
                 .prefix = last == '\n' ? "" : "\n"};
  }
}

void Writer::begin_segment(const RecordEntry& first) {
  const std::vector<Segment> segments = segments_in(directory_);
  const Segment segment{.number = segments.empty() ? 1 : segments.back().number + 1,
                        .after_reset = std::holds_alternative<ResetFound>(first.what)};
  make_room();
  const std::filesystem::path path = directory_ / name_of(segment);
  Descriptor file = open_path(path, O_WRONLY | O_CREAT | O_EXCL);
  if (file.get() < 0) {
    fail_to("create", path);
  }
  // With its space, the file can be completed even if the disk fills up. Not every file system can
  // promise that, nor sync a directory.
  const bool has_space = fallocate(file.get(), FALLOC_FL_KEEP_SIZE, 0,
                                   static_cast<off_t>(limits_.segment_bytes)) == 0 ||
                         (errno != ENOSPC && errno != EDQUOT);
  if (!has_space || (fsync(lock_.get()) != 0 && errno != EINVAL)) {
    const int error = errno;
    unlink(path.c_str());
    errno = error;
    fail_to("create", path);
  }
  std::string head;
  if (resets_.newest) {
    head += encode({.stamp = first.stamp, .what = resets_, .boot = first.boot});
  }
  if (setup_) {
    head += encode({.stamp = first.stamp, .what = *setup_, .boot = first.boot});
  }
  open_ = Open{.segment = segment, .file = std::move(file), .prefix = std::move(head)};
}

void Writer::make_room() {
  constexpr std::uint64_t block_bytes = 512;  // the unit of st_blocks
  std::vector<StoredSegment> stored;
  for (const Segment segment : segments_in(directory_)) {
    struct stat status {};
    if (!unread_.contains(segment.number) &&
        stat((directory_ / name_of(segment)).c_str(), &status) == 0) {
      const auto bytes = static_cast<std::uint64_t>(status.st_size);
      const auto blocks = static_cast<std::uint64_t>(status.st_blocks);
      stored.push_back(
          {.segment = segment, .bytes = bytes, .allocated = std::max(bytes, blocks * block_bytes)});
    }
  }
  for (const Segment segment : to_remove(stored, limits_)) {
    const std::filesystem::path path = directory_ / name_of(segment);
    if (unlink(path.c_str()) != 0 && errno != ENOENT) {
      fail_to("remove", path);
    }
  }
}

// After an error, the next attempt writes to the same place. So it replaces a part of a line, and
// the kernel writes the pages again, which it would not do for a second sync alone.
void Writer::write(const std::string& lines) {
  auto& open = open_.value();
  const std::string text = open.prefix + lines;
  std::uint64_t end = open.bytes;
  for (std::string_view rest = text; !rest.empty();) {
    const ssize_t count =
        pwrite(open.file.get(), rest.data(), rest.size(), static_cast<off_t>(end));
    if (count < 0) {
      fail_to("write", directory_ / name_of(open.segment));
    }
    rest.remove_prefix(static_cast<std::size_t>(count));
    end += static_cast<std::uint64_t>(count);
  }
  if (fdatasync(open.file.get()) != 0) {
    fail_to("sync", directory_ / name_of(open.segment));
  }
  open.bytes = end;
  open.prefix.clear();
}

}  // namespace corosync_exporter::record
