// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

#include "checks/conditions.h"
#include "model/qnetd_host.h"

namespace corosync_exporter::checks {
namespace {

using model::DisabledOption;
using model::QuorumOptions;
using model::Refusal;

bool has_one_vote_each(const QuorumOptions& options) {
  return std::ranges::all_of(options.node_votes, [](std::uint32_t votes) { return votes == 1; });
}

std::string remedy_for(Refusal refusal, const QuorumOptions& options) {
  switch (refusal) {
    case Refusal::no_expected_votes:
      return "Add this node to the node list";
    case Refusal::device_with_two_node:
      return "Remove two_node or the device";
    case Refusal::tie_breaker_with_last_man_standing:
      return "Set wait_for_all: 1 or remove last_man_standing";
    case Refusal::device_with_last_man_standing:
      return "Remove last_man_standing or the device";
    case Refusal::device_with_tie_breaker:
      return "Remove auto_tie_breaker or the device";
    case Refusal::device_with_allow_downscale:
      return "Remove allow_downscale or the device";
    case Refusal::expected_votes_without_device_votes:
      return fmt::format("Set the device's votes or remove expected_votes: {}",
                         options.expected_votes.value_or(0));
    case Refusal::weighted_nodes_without_device_votes:
      return "Set the device's votes or give each node one vote";
    case Refusal::too_many_device_votes:
      return fmt::format("Raise expected_votes ({}) or lower the device's votes ({})",
                         options.expected_votes.value_or(0), options.device_votes.value_or(0));
  }
  return {};
}

Problem problem_of(DisabledOption disabled, const QuorumOptions& options) {
  switch (disabled) {
    case DisabledOption::tie_breaker_for_its_node:
      return {
          .message =
              "Corosync turns auto_tie_breaker off, because auto_tie_breaker_node is not valid.",
          .advice = "Set it to lowest, highest or a list of node ids, and restart the cluster."};
    case DisabledOption::two_node_for_tie_breaker:
      return {
          .message = "Corosync turns two_node off, because auto_tie_breaker is configured, too.",
          .advice = "Remove one of them."};
    case DisabledOption::tie_breaker_for_odd_votes:
      return {.message = fmt::format("Corosync turns auto_tie_breaker off, because the number of "
                                     "votes is odd ({}) and wait_for_all is not set.",
                                     listed_votes(options)),
              .advice = "Remove auto_tie_breaker, or set wait_for_all: 1 and restart the cluster."};
  }
  return {};
}

// Corosync reads these options only when it starts. So one that was removed from the file still
// turns off an option that a reload has added.
std::optional<Problem> blocked_until_restart(const QuorumOptions& options,
                                             const model::Votes& in_force) {
  const auto blocked = [](std::string_view what, std::string_view by) {
    return Problem{.message = fmt::format("Corosync has turned {} off, because {} from an earlier "
                                          "corosync.conf is still in force.",
                                          what, by),
                   .advice = "Restart the cluster."};
  };
  if (options.two_node && !in_force.two_node && in_force.auto_tie_breaker) {
    return blocked("two_node", "auto_tie_breaker");
  }
  if (!options.has_device) {
    return std::nullopt;
  }
  if (in_force.last_man_standing) {
    return blocked("the quorum device", "last_man_standing");
  }
  if (in_force.auto_tie_breaker) {
    return blocked("the quorum device", "auto_tie_breaker");
  }
  if (in_force.allow_downscale) {
    return blocked("the quorum device", "allow_downscale");
  }
  return std::nullopt;
}

// The first two are the conditions of qdevice_net_algo_ffsplit_init in corosync-qdevice.
std::optional<Problem> misfit_of_ffsplit(const QuorumOptions& options) {
  if (options.device_votes != 1U) {
    return Problem{.message = fmt::format(
                       "corosync-qdevice runs ffsplit only if the device's votes are set to 1, and "
                       "they are {}.",
                       options.device_votes ? std::to_string(*options.device_votes) : "not set"),
                   .advice = "Set votes: 1 for the device."};
  }
  if (!has_one_vote_each(options)) {
    return Problem{
        .message = fmt::format("corosync-qdevice runs ffsplit only if each node has one "
                               "vote, and the {} nodes have {}.",
                               options.node_votes.size(), fmt::join(options.node_votes, ", ")),
        .advice = "Give each node one vote."};
  }
  if (options.node_votes.size() % 2 == 1) {
    return Problem{.message = fmt::format("The device's algorithm ffsplit is meant for an even "
                                          "number of nodes, and this cluster has {}.",
                                          options.node_votes.size()),
                   .advice = "Remove the device, add a node, or use the algorithm lms."};
  }
  return std::nullopt;
}

std::optional<Problem> misfit_of_lms(const QuorumOptions& options) {
  const std::uint64_t votes = listed_votes(options);
  if (votes == 0 || !options.device_votes || *options.device_votes == votes - 1) {
    return std::nullopt;
  }
  return Problem{.message = fmt::format("The device's algorithm lms needs one vote less than all "
                                        "nodes together, which is {}, and the device has {}.",
                                        votes - 1, *options.device_votes),
                 .advice = fmt::format("Set votes: {} for the device.", votes - 1)};
}

}  // namespace

std::optional<Problem> will_not_start(const Facts& facts) {
  const auto refusal = facts.view.refusal_at_start();
  if (!refusal) {
    return std::nullopt;
  }
  return Problem{
      .message = fmt::format("Corosync will not start again, because {}.", reason_of(*refusal)),
      .advice = remedy_for(*refusal, *facts.configured) + ", and reload before any node restarts."};
}

std::optional<Problem> option_disabled(const Facts& facts) {
  if (facts.configured == nullptr || refusal_at_start(*facts.configured)) {
    return std::nullopt;  // will_not_start names the conflict
  }
  if (const auto disabled = disabled_at_start(*facts.configured)) {
    return problem_of(*disabled, *facts.configured);
  }
  return facts.in_force != nullptr ? blocked_until_restart(*facts.configured, *facts.in_force)
                                   : std::nullopt;
}

std::optional<Problem> two_node_with_more_nodes(const Facts& facts) {
  if (facts.configured == nullptr || !facts.configured->two_node || facts.nodes <= 2) {
    return std::nullopt;
  }
  return Problem{
      .message = fmt::format("two_node is configured, but the cluster has {} nodes. With "
                             "that option, a node that is cut off keeps its quorum.",
                             facts.nodes),
      .advice = "Remove two_node."};
}

std::optional<Problem> qnetd_on_a_node(const Facts& facts) {
  const auto id = qnetd_node(facts.view);
  if (!id) {
    return std::nullopt;
  }
  const auto& nodes = facts.view.state().nodes;
  const auto node = nodes.find(*id);
  const bool has_name = node != nodes.end() && node->second.name;
  return Problem{.message = fmt::format("The quorum device's server runs on {} (host: {}). If that "
                                        "node fails, the device's vote is lost with it.",
                                        has_name ? *node->second.name : "node " + to_string(*id),
                                        facts.view.configured_device()->host),
                 .advice = "Run corosync-qnetd on a machine that does not depend on the cluster."};
}

std::optional<Problem> device_does_not_fit(const Facts& facts) {
  const model::DeviceConfiguration* const device = facts.view.configured_device();
  if (facts.configured == nullptr || device == nullptr || device->model != "net") {
    return std::nullopt;
  }
  if (device->algorithm == "ffsplit" || device->algorithm.empty()) {  // the default
    return misfit_of_ffsplit(*facts.configured);
  }
  return device->algorithm == "lms" ? misfit_of_lms(*facts.configured) : std::nullopt;
}

std::optional<Problem> last_man_standing_unsafe(const Facts& facts) {
  const QuorumOptions* const options = facts.configured;
  if (options == nullptr || !options->last_man_standing) {
    return std::nullopt;
  }
  if (!has_one_vote_each(*options)) {
    return Problem{.message = fmt::format("last_man_standing works only if each node has one vote, "
                                          "and the {} nodes have {}.",
                                          facts.nodes, fmt::join(options->node_votes, ", ")),
                   .advice = "Give each node one vote, or remove last_man_standing."};
  }
  if (!waits_for_all(*options)) {
    return Problem{.message =
                       "last_man_standing is configured without wait_for_all. Nodes that start "
                       "again may gain quorum while the last ones still have theirs.",
                   .advice = "Set wait_for_all: 1, and restart the cluster."};
  }
  return std::nullopt;
}

}  // namespace corosync_exporter::checks
