// SPDX-License-Identifier: Apache-2.0
#include "model/next_start.h"

#include <algorithm>

#include "base/utf8.h"

namespace corosync_exporter::model {

std::string error_of(const NextStart& next) {
  const FileError& error = next.error.value();
  return (error.line != 0 ? "line " + std::to_string(error.line) + " of " : "") + next.file + ": " +
         error.reason;
}

std::string not_compared_in_words(const std::string& file, const std::string& why) {
  return (file.empty() ? "corosync.conf" : file) +
         " was not compared with what is in force: " + why;
}

std::string changes_of(const NextStart& next) {
  constexpr std::size_t most = 4;
  constexpr std::size_t most_bytes = 96;
  const auto shown = [](const std::optional<std::string>& value) {
    return value ? "\"" + shortened(*value, most_bytes) + "\"" : "unset";
  };
  std::string text;
  for (std::size_t i = 0; i < std::min(next.changes.size(), most); ++i) {
    const SettingChange& change = next.changes[i];
    text += (i == 0 ? "" : ", ") + shortened(change.setting, most_bytes) + " from " +
            shown(change.in_force) + " to " + shown(change.next);
  }
  return next.changes.size() > most
             ? text + ", and " + std::to_string(next.changes.size() - most) + " more"
             : text;
}

}  // namespace corosync_exporter::model
