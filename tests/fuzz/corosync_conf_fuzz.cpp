// SPDX-License-Identifier: Apache-2.0
// Any bytes are a corosync.conf: it has a line for each error, and does not differ from itself.
#include <algorithm>
#include <string_view>

#include "config/comparison.h"
#include "config/service.h"
#include "fuzz.h"

namespace corosync_exporter::config {
namespace {

void check_file(std::string_view text, Dialect dialect) {
  const File file{.dialect = dialect, .parsed = parse(text, dialect)};
  require(
      !file.parsed.error || (file.parsed.error->line > 0 && file.parsed.error->line <= text.size()),
      "an error has a line of the file");
  (void)error_in(file);
  (void)file_of_service(text, dialect);
  const InForce started =
      after_loading({.dialect = dialect, .has_seen_start = true}, file.parsed.keys);
  require(after_loading(started, file.parsed.keys) == started,
          "a reload of the same file changes nothing");
  const auto nodes = nodes_in(file.parsed.keys);
  if (std::ranges::all_of(nodes, [](const Keys& node) { return node.contains("nodeid"); })) {
    require(compare(started, {}, file).empty(), "a file does not differ from itself");
  }
  (void)compare(
      corrected(after_loading({.dialect = dialect}, {{"totem.version", "2"}}), {.is_knet = false}),
      {}, file);
}

}  // namespace
}  // namespace corosync_exporter::config

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using corosync_exporter::config::Dialect;
  for (const Dialect dialect : {Dialect::v2, Dialect::v3}) {
    corosync_exporter::config::check_file(corosync_exporter::text_of(data, size), dialect);
  }
  return 0;
}
