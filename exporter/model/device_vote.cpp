// SPDX-License-Identifier: Apache-2.0
#include "model/device_vote.h"

#include "model/qnetd_host.h"

namespace corosync_exporter::model {
namespace {

DeviceRules::Algorithm algorithm_of(const DeviceConfiguration& device) {
  using Algorithm = DeviceRules::Algorithm;
  if (device.model != "net") {
    return Algorithm::other;
  }
  if (device.algorithm.empty() || device.algorithm == "ffsplit") {
    return Algorithm::ffsplit;
  }
  return device.algorithm == "lms" ? Algorithm::lms : Algorithm::other;
}

// qnetd decides nothing until it has given up a silent node. That takes 1.5 heartbeats, each of 0.8
// times the timeout (qnet-config.h, qdevice-net-instance.c).
bool notices_crash_in_time(const DeviceConfiguration& device) {
  constexpr double timeouts = 1.5 * 0.8;
  return device.timeout * timeouts < device.sync_timeout;
}

}  // namespace

// votequorum reads wait_for_all when corosync starts, and corosync-qdevice when it starts itself.
// After a reload, it may have either value.
bool is_vote_unproven(const View& view) {
  const DeviceConfiguration* const device = view.configured_device();
  if (device == nullptr || algorithm_of(*device) != DeviceRules::Algorithm::lms) {
    return false;
  }
  const Votes* const votes = view.votes();
  const RunningConfiguration* const running = view.running_configuration();
  return (votes != nullptr && votes->wait_for_all) ||
         (running != nullptr && running->quorum && running->quorum->wait_for_all == true);
}

std::optional<DeviceRules> device_rules(const View& view) {
  const DeviceConfiguration* const device = view.configured_device();
  if (device == nullptr || device->is_lookup_pending || view.votes() == nullptr) {
    return std::nullopt;
  }
  DeviceRules rules{.algorithm = algorithm_of(*device),
                    .is_vote_unproven = is_vote_unproven(view),
                    .may_be_late = device->heuristics_timeout &&
                                   *device->heuristics_timeout >= device->sync_timeout,
                    .may_be_late_after_crash = !notices_crash_in_time(*device),
                    .qnetd_node = qnetd_node(view)};
  // corosync-qdevice refuses ffsplit with other votes. If it votes, it runs with older settings.
  if (rules.algorithm == DeviceRules::Algorithm::ffsplit && view.votes()->qdevice != 1U) {
    rules.algorithm = DeviceRules::Algorithm::other;
  }
  for (const auto& [id, node] : view.state().nodes) {
    rules.configured_nodes += node.configured ? 1 : 0;
    rules.absent_nodes += node.configured && view.member(id) != true ? 1 : 0;
  }
  return rules;
}

DeviceVote vote_for(const DeviceRules& rules, std::size_t remaining, bool is_crash) {
  using Algorithm = DeviceRules::Algorithm;
  if (rules.algorithm == Algorithm::other || rules.configured_nodes == 0) {
    return DeviceVote::uncertain;
  }
  if (rules.algorithm == Algorithm::ffsplit && 2 * remaining < rules.configured_nodes) {
    return DeviceVote::refused;
  }
  if (rules.is_vote_unproven) {
    return DeviceVote::unproven;
  }
  if (rules.algorithm == Algorithm::lms && rules.absent_nodes > 0) {
    return DeviceVote::contested;
  }
  return rules.may_be_late || (is_crash && rules.may_be_late_after_crash) ? DeviceVote::uncertain
                                                                          : DeviceVote::given;
}

}  // namespace corosync_exporter::model
