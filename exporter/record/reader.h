// SPDX-License-Identifier: Apache-2.0
// Turns the files of a record into entries. Accepts any bytes: damage costs only the lines that it
// has hit. Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "model/record_entry.h"
#include "record/segment.h"

namespace corosync_exporter::record {

struct File {
  Segment segment{};
  std::optional<std::string> text{};  // empty if it cannot be read
};

struct Visitor {
  std::function<void(const model::RecordEntry&)> take;
  // Whole files are missing or unreadable between the last entry and the next.
  std::function<void()> skip;
  // After each file of which something could not be read.
  std::function<void(Segment, const model::Unreadable&)> complain;
};

class Reader {
 public:
  explicit Reader(Visitor visitor) : visitor_{std::move(visitor)} {}

  // REQUIRES: the files come in the order of their numbers.
  void read(const File& file);

 private:
  Visitor visitor_;
  std::optional<std::uint64_t> last_number_;
};

}  // namespace corosync_exporter::record
