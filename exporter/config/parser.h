// SPDX-License-Identifier: Apache-2.0
// Reads corosync.conf by the rules of exec/coroparse.c in corosync 2.4 and 3. No key tells the
// releases of corosync 3 apart, so where they differ, it accepts what any of them accepts.
//
// Pure. No error quotes a text of the file, which may be a secret.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "config/keys.h"
#include "model/next_start.h"

namespace corosync_exporter::config {

struct Parsed {
  Keys keys{};                                 // only those before an error
  std::map<std::string, std::size_t> lines{};  // of each key
  std::optional<model::FileError> error{};
  bool operator==(const Parsed&) const = default;
};

[[nodiscard]] Parsed parse(std::string_view text, Dialect dialect);

}  // namespace corosync_exporter::config
