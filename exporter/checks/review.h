// SPDX-License-Identifier: Apache-2.0
// Makes the checks on a state. Metrics, page and JSON all use this function, so they agree.
//
// Pure. It uses only what was read anyway, so it costs corosync nothing.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "checks/check.h"
#include "checks/policy.h"
#include "model/view.h"

namespace corosync_exporter::checks {

[[nodiscard]] std::string_view name_of(Severity severity);

// What a check has found in the configuration, with its advice.
struct Finding {
  std::string_view check{};
  Severity severity{};
  std::string message{};
  std::string advice{};  // if it would cost the quorum now, it begins by saying so; see caution.h
};

struct Review {
  std::vector<Finding> findings{};  // in the order of the table, so warnings come first
  std::string caution{};            // about a reload of the file as it is
  bool is_complete = true;          // false if most facts are unknown after a rejected reload
  Policy policy{};
  std::string file{};          // corosync.conf; empty if it is unknown
  std::string not_compared{};  // why that was not compared with what is in force
};

// Empty while the configuration is unknown.
[[nodiscard]] std::optional<Review> review_of(const model::View& view, const Policy& policy);

}  // namespace corosync_exporter::checks
