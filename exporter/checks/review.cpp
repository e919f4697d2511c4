// SPDX-License-Identifier: Apache-2.0
#include "checks/review.h"

#include <algorithm>
#include <utility>

#include "checks/apply.h"
#include "checks/caution.h"

namespace corosync_exporter::checks {
namespace {

std::optional<QuorumSection> quorum_section(const std::optional<model::QuorumOptions>& options,
                                            const std::optional<model::DeviceConfiguration>& device,
                                            const std::vector<model::ListedNode>& nodes) {
  if (!options) {
    return std::nullopt;
  }
  std::vector<std::optional<model::NodeId>> ids(nodes.size());
  std::ranges::transform(nodes, ids.begin(), &model::ListedNode::id);
  return QuorumSection{*options,
                       device && device->model == "net" &&
                           (device->algorithm == "ffsplit" || device->algorithm.empty()),
                       tie_breakers_among(nodes, {.kind = model::TieBreaker::Kind::lowest}),
                       std::move(ids)};
}

// Corosync remembers each node that it has seen, but expects no vote from one that was removed.
std::size_t nodes_without_a_list(const model::View& view,
                                 const std::optional<model::QuorumOptions>& options) {
  const std::size_t seen = view.state().nodes.size();
  if (view.votes() == nullptr || view.membership() == nullptr || !options) {
    return seen;
  }
  return std::min(seen,
                  std::max<std::size_t>({view.membership()->members.size(), view.votes()->expected,
                                         options->expected_votes.value_or(0)}));
}

std::string words_of(const Facts& facts, const Advice& advice, bool must_wait) {
  std::string words;
  for (const std::string& part :
       {caution_about(facts, advice), advice.change, how_to_apply(facts, advice, must_wait)}) {
    words += (words.empty() || part.empty() ? "" : " ") + part;
  }
  return words;
}

// A check that is ignored still holds back the advice of the others.
std::vector<Finding> findings_of(const Facts& facts, const Policy& policy) {
  std::vector<std::pair<const Check*, Problem>> problems;
  for (const Check& check : all_checks()) {
    if (auto problem = check.find(facts)) {
      problems.emplace_back(&check, *std::move(problem));
    }
  }
  const auto obstacles =
      std::ranges::count_if(problems, [](const auto& one) { return one.second.prevents_start; });
  std::vector<Finding> findings;
  for (auto& [check, problem] : problems) {
    if (!policy.ignored.contains(check->name)) {
      const bool must_wait = obstacles > (problem.prevents_start ? 1 : 0);
      findings.push_back({.check = check->name,
                          .severity = check->severity,
                          .message = std::move(problem.message),
                          .advice = words_of(facts, problem.advice, must_wait)});
    }
  }
  return findings;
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
  const auto section = view.has_provider()
                           ? quorum_section(options, view.state().present->device, running->nodes)
                           : std::nullopt;
  const model::NextStart* const file = view.next_start();
  const auto on_disk =
      file != nullptr ? quorum_section(file->quorum, file->device, file->nodes) : std::nullopt;
  const model::Votes* const in_force = view.votes();
  const Facts facts{
      .view = view,
      .running = *running,
      .configured = section ? &*section : nullptr,
      .on_disk = on_disk ? &*on_disk : nullptr,
      .in_force = in_force,
      .next = section ? rules_after_start(*section) : std::nullopt,
      .now = section && in_force != nullptr ? std::optional{rules_in_force(*section, *in_force)}
                                            : std::nullopt,
      .nodes = has_node_list ? options->node_votes.size() : nodes_without_a_list(view, options),
      .watchdog_timeout = policy.watchdog_timeout};
  Review review{.findings = findings_of(facts, policy),
                .caution = caution_about(facts),
                .is_complete = options.has_value(),
                .policy = policy};
  if (file != nullptr) {
    review.file = file->file;
    review.not_compared = file->not_compared;
  }
  return review;
}

}  // namespace corosync_exporter::checks
