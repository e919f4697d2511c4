// SPDX-License-Identifier: Apache-2.0
// Takes the advice of a finding apart, as a reader would.
#pragma once

#include <cstddef>
#include <string>

namespace corosync_exporter::checks {

struct AdviceParts {
  std::string caution{};  // empty if it does not begin with one
  std::string rest{};
};

inline AdviceParts parts_of(const std::string& advice) {
  const std::size_t danger = advice.find("because too few votes are present.");
  const std::size_t end =
      danger == std::string::npos ? 0 : advice.find('.', advice.find("First", danger)) + 2;
  return {advice.substr(0, end), advice.substr(end)};
}

}  // namespace corosync_exporter::checks
