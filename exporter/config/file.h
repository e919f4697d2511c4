// SPDX-License-Identifier: Apache-2.0
// corosync.conf as a start would find it now. A plain value, and pure functions.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "config/parser.h"

namespace corosync_exporter::config {

struct File {
  std::string path{};        // empty if it is unknown
  std::string unreadable{};  // why it was not read
  bool is_pending = false;   // the disk or a name server has not answered yet
  Dialect dialect = Dialect::v3;
  Parsed parsed{};
  std::map<std::string, std::vector<std::string>> hosts{};  // the addresses of each ringN_addr
  bool operator==(const File&) const = default;
};

// The one that corosync would choose (totemip_parse). Empty if there is none.
[[nodiscard]] std::optional<std::string> address_of(const File& file, const std::string& host);

// Why the parser or totem would refuse it. model::refusal_at_start has votequorum's reasons. Only
// `corosync -t` as root knows those that lie in other files, such as the key.
[[nodiscard]] std::optional<model::FileError> error_in(const File& file);

}  // namespace corosync_exporter::config
