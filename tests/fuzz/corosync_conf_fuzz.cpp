// SPDX-License-Identifier: Apache-2.0
// Any bytes are a corosync.conf: it has a line for each error, and does not differ from itself.
#include <string_view>

#include "config/next_start.h"
#include "config/service.h"
#include "fuzz.h"

namespace corosync_exporter::config {
namespace {

void check_file(std::string_view text, Dialect dialect) {
  const File file{.dialect = dialect, .parsed = parse(text, dialect)};
  require(
      !file.parsed.error || (file.parsed.error->line > 0 && file.parsed.error->line <= text.size()),
      "an error has a line of the file");
  (void)file_of_service(text, dialect);
  const InForce started =
      after_loading({.dialect = dialect, .has_seen_start = true}, file.parsed.keys);
  require(after_loading(started, file.parsed.keys) == started,
          "a reload of the same file changes nothing");
  (void)next_start_of(file, &started, {});
  require(compare(started, {}, file).empty(), "a file does not differ from itself");
  File of_the_start = file;
  of_the_start.origin = Origin::same_file;
  const InForce other = after_loading({.dialect = dialect}, {{"totem.novel", "1"}});
  const model::NextStart next = next_start_of(of_the_start, &other, {});
  require(!next.error && next.changes.empty(), "the file of the start has no finding");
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
