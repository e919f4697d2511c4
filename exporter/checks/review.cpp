// SPDX-License-Identifier: Apache-2.0
#include "checks/review.h"

#include <utility>

namespace corosync_exporter::checks {
namespace {

std::optional<QuorumSection> quorum_section(const model::View& view,
                                            const model::RunningConfiguration& running) {
  if (!running.quorum || !view.has_provider()) {
    return std::nullopt;
  }
  const model::DeviceConfiguration* const device = view.configured_device();
  return QuorumSection{
      *running.quorum,
      device != nullptr && device->model == "net" &&
          (device->algorithm == "ffsplit" || device->algorithm.empty()),
      tie_breakers_among(running.nodes, {.kind = model::TieBreaker::Kind::lowest})};
}

}  // namespace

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
  const auto section = quorum_section(view, *running);
  const model::Votes* const in_force = view.votes();
  const Facts facts{.view = view,
                    .running = *running,
                    .configured = section ? &*section : nullptr,
                    .in_force = in_force,
                    .next = section ? rules_after_start(*section) : std::nullopt,
                    .now = section && in_force != nullptr
                               ? std::optional{rules_in_force(*section, *in_force)}
                               : std::nullopt,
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
