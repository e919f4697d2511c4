// SPDX-License-Identifier: Apache-2.0
// Reads corosync.conf by the rules of exec/coroparse.c in corosync 2.4 and 3. No key tells the
// releases of corosync 3 apart, so where they differ, it accepts what any of them accepts. The one
// exception is a compression model that later ones refuse: that is an UnknownChoice.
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

// A value that is not among those known here, such as a cipher. A newer corosync may know it.
struct UnknownChoice {
  std::string value{};
  model::FileError error{};
  bool operator==(const UnknownChoice&) const = default;
};

struct Parsed {
  Keys keys{};                                 // only known ones, before an error
  Keys of_this_node{};                         // the same, of `logging` and `system`
  std::map<std::string, std::size_t> lines{};  // of each key
  std::optional<model::FileError> error{};
  std::map<std::string, UnknownChoice> unknown_choices{};  // the first of each key
  bool operator==(const Parsed&) const = default;
};

[[nodiscard]] Parsed parse(std::string_view text, Dialect dialect);

// 0 if the file lacks the key.
[[nodiscard]] std::size_t line_of(const Parsed& parsed, const std::string& key);

}  // namespace corosync_exporter::config
