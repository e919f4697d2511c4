// SPDX-License-Identifier: Apache-2.0
#include "record/directory.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <string>
#include <system_error>
#include <utility>

#include "base/descriptor.h"

namespace corosync_exporter::record {
namespace {

std::pair<std::uint64_t, bool> order_of(Segment segment) {
  return {segment.number, segment.after_reset};
}

// Empty if the file cannot be read, or is larger than a whole record may be.
std::optional<std::string> text_of(const std::filesystem::path& path) {
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-vararg): open has no other form
  const Descriptor file{open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK)};
  if (file.get() < 0 && (errno == EMFILE || errno == ENFILE || errno == ENOMEM)) {
    fail_to("read", path);  // not the file's fault, so it must not count as unreadable
  }
  struct stat status {};
  if (file.get() < 0 || fstat(file.get(), &status) != 0 || !S_ISREG(status.st_mode) ||
      std::cmp_greater(status.st_size, Limits{}.total_bytes)) {
    return std::nullopt;
  }
  std::string text(static_cast<std::size_t>(status.st_size), '\0');
  std::size_t done = 0;
  ssize_t count = 1;
  while (done < text.size() && (count = read(file.get(), &text[done], text.size() - done)) > 0) {
    done += static_cast<std::size_t>(count);
  }
  if (count < 0 && done == 0) {
    return std::nullopt;
  }
  // After an error of the disk, the rest stays zeroes, and counts as damage.
  text.resize(count < 0 ? text.size() : done);
  return text;
}

File file_of(const std::filesystem::path& directory, Segment segment) {
  return {.segment = segment, .text = text_of(directory / name_of(segment))};
}

}  // namespace

void fail_to(const char* action, const std::filesystem::path& path) {
  const int error = errno;
  throw std::system_error{error, std::generic_category(),
                          std::string{"cannot "} + action + " " + path.string()};
}

bool is_of_the_disk(const std::exception& error) {
  // ext4 and XFS report a damaged file system with the last two.
  constexpr std::array codes{EROFS, ENOSPC, EDQUOT, EIO, EUCLEAN, EBADMSG};
  const auto* const failure = dynamic_cast<const std::system_error*>(&error);
  return failure != nullptr && std::ranges::contains(codes, failure->code().value());
}

std::vector<Segment> segments_in(const std::filesystem::path& directory) {
  std::vector<Segment> segments;
  std::error_code error;
  for (std::filesystem::directory_iterator it{directory, error}, end; !error && it != end;
       it.increment(error)) {
    if (const auto segment = segment_named(it->path().filename().string())) {
      segments.push_back(*segment);
    }
  }
  if (error) {
    throw std::system_error{error, "cannot read " + directory.string()};
  }
  std::ranges::sort(segments, {}, order_of);
  return segments;
}

std::optional<File> file_after(const std::filesystem::path& directory,
                               std::optional<Segment> last) {
  for (const Segment segment : segments_in(directory)) {
    if (!last || order_of(segment) > order_of(*last)) {
      return file_of(directory, segment);
    }
  }
  return std::nullopt;
}

void read_record(const std::filesystem::path& directory, Visitor visitor) {
  Reader reader{std::move(visitor)};
  for (const Segment segment : segments_in(directory)) {
    reader.read(file_of(directory, segment));
  }
}

}  // namespace corosync_exporter::record
