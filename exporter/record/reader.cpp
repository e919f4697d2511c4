// SPDX-License-Identifier: Apache-2.0
#include "record/reader.h"

#include <string_view>
#include <variant>

#include "record/format.h"

namespace corosync_exporter::record {

using namespace model;

namespace {

// Takes the next line from `rest`. If damage has hit a newline, the next line's beginning ends it.
// One pass looks for both, because a file may have none of either.
std::string_view take_line(std::string_view& rest) {
  const auto is_end = [&](std::size_t at) {
    return rest[at] == '\n' || (at > 0 && rest.substr(at).starts_with(line_beginning));
  };
  std::size_t end = 0;
  while (end < rest.size() && !is_end(end)) {
    ++end;
  }
  const std::string_view line = rest.substr(0, end);
  rest.remove_prefix(line.size());
  if (rest.starts_with('\n')) {
    rest.remove_prefix(1);
  }
  return line;
}

// Up to the brace that closes the first one, so without damage in place of the newline.
std::string_view object_in(std::string_view line) {
  int depth = 0;
  bool is_text = false;
  for (std::size_t i = 0; i < line.size(); ++i) {
    if (is_text) {
      is_text = line[i] != '"';
      i += line[i] == '\\' ? 1U : 0U;
    } else if (line[i] == '"') {
      is_text = true;
    } else if (line[i] == '{') {
      ++depth;
    } else if (line[i] == '}' && --depth == 0) {
      return line.substr(0, i + 1);
    }
  }
  return {};
}

bool is_blank(std::string_view text) {
  return text.find_first_not_of(" \t\r") == std::string_view::npos;
}

}  // namespace

void Reader::read(const File& file) {
  if (last_number_ && file.segment.number > *last_number_ + 1) {
    visitor_.skip();
  }
  last_number_ = file.segment.number;
  Unreadable unreadable{.file = name_of(file.segment)};
  bool has_entries = false;
  std::string_view rest = file.text ? std::string_view{*file.text} : std::string_view{};
  while (!rest.empty()) {
    const std::string_view line = take_line(rest);
    if (is_blank(line)) {
      continue;
    }
    const std::string_view object = object_in(line);
    const auto decoded = decode(object);
    const auto* const entry = std::get_if<RecordEntry>(&decoded);
    if (entry != nullptr) {
      has_entries = true;
      visitor_.take(*entry);
    } else if (const auto* const later = std::get_if<LaterVersion>(&decoded)) {
      unreadable.version = later->version;
    }
    unreadable.lines += entry == nullptr || !is_blank(line.substr(object.size())) ? 1U : 0U;
  }
  // No file has lines of two versions, so one such line among others is damage.
  if (has_entries) {
    unreadable.version.reset();
  } else if (unreadable.version) {
    unreadable.lines = 0;
  }
  const bool is_unread = !file.text || unreadable.version;
  if (is_unread) {
    visitor_.skip();
  }
  if (is_unread || unreadable.lines != 0) {
    visitor_.complain(file.segment, unreadable);
  }
}

}  // namespace corosync_exporter::record
