// SPDX-License-Identifier: Apache-2.0
#include "checks/review.h"

#include <utility>

namespace corosync_exporter::checks {

std::string_view name_of(Severity severity) {
  return severity == Severity::warning ? "warning" : "info";
}

std::vector<std::string_view> check_names() {
  std::vector<std::string_view> names;
  for (const Check& check : all_checks()) {
    names.push_back(check.name);
  }
  return names;
}

std::optional<Review> review_of(const model::View& view, const Policy& policy) {
  const model::RunningConfiguration* const running = view.running_configuration();
  if (running == nullptr) {
    return std::nullopt;
  }
  const auto& options = running->quorum;
  const bool has_node_list = options && !options->node_votes.empty();
  const Facts facts{.view = view,
                    .running = *running,
                    .configured = options && view.has_provider() ? &*options : nullptr,
                    .in_force = view.votes(),
                    .nodes = has_node_list ? options->node_votes.size() : view.state().nodes.size(),
                    .watchdog_timeout = policy.watchdog_timeout};
  Review review{.is_complete = options.has_value(), .policy = policy};
  for (const Check& check : all_checks()) {
    if (policy.ignored.contains(check.name)) {
      continue;
    }
    if (auto problem = check.find(facts)) {
      review.findings.push_back(
          {.check = check.name, .severity = check.severity, .problem = *std::move(problem)});
    }
  }
  return review;
}

}  // namespace corosync_exporter::checks
