// SPDX-License-Identifier: Apache-2.0
// Any bytes are a file of the record: what is read can be written and read again, and its report
// and its timeline are plain text.
#include <algorithm>
#include <string>
#include <variant>

#include "fuzz.h"
#include "model/history.h"
#include "record/format.h"
#include "record/reader.h"
#include "status/change_words.h"
#include "status/report.h"

namespace corosync_exporter::record {
namespace {

void check_file(std::string_view text) {
  status::Report report;
  model::Replay replay;
  const auto take = [&](const model::RecordEntry& entry) {
    const std::string line = encode(entry);
    require(std::holds_alternative<model::RecordEntry>(decode(line)),
            "an entry that was read can be written");
    report.take(entry);
    replay.take(entry);
  };
  Reader{
      {.take = take,
       .skip = [&] { report.skip(); },
       .complain = [&](Segment /*segment*/, const model::Unreadable& file) { report.add(file); }}}
      .read({.text = std::string{text}});
  require(std::ranges::none_of(report.text(), [](unsigned char c) { return c < ' ' && c != '\n'; }),
          "a report has no control characters");
  const model::History history = replay.history();
  for (const auto& entry : history.earlier) {
    require(!status::sentence(*entry).empty(), "an entry has words");
  }
}

}  // namespace
}  // namespace corosync_exporter::record

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  corosync_exporter::record::check_file(corosync_exporter::text_of(data, size));
  return 0;
}
