// SPDX-License-Identifier: Apache-2.0
#include "model/forced_quorum.h"

namespace corosync_exporter::model {

std::optional<std::uint64_t> expected_votes_lowered_from(const View& view) {
  const Votes* const votes = view.votes();
  const auto rules = view.quorum_rules();
  const RunningConfiguration* const running = view.running_configuration();
  const QuorumOptions* const options =
      running != nullptr && running->quorum ? &*running->quorum : nullptr;
  // With these two options, votequorum takes the expected votes from its own history.
  if (votes == nullptr || !rules || votes->allow_downscale ||
      (options != nullptr && options->expected_votes_tracking)) {
    return std::nullopt;
  }
  // votequorum starts with `initial`, and adds the votes of the device only as nodes join.
  std::uint64_t initial = 0;
  for (const auto& [id, node] : view.state().nodes) {
    initial += node.configured ? node.configured_votes : 0;
  }
  std::uint64_t complete = initial + votes->qdevice.value_or(0);
  if (options != nullptr && options->expected_votes) {
    initial = complete = *options->expected_votes;
  }
  // The barrier keeps the number that was set by hand, even after the nodes have returned. It shows
  // what the expected votes alone do not: votequorum at once adds the votes of a device to that
  // number, and last_man_standing lowers them, too.
  const bool was_set = rules->least_expected && *rules->least_expected < initial;
  const bool is_lowered = votes->last_man_standing
                              ? was_set && votes->expected <= *rules->least_expected
                              : votes->expected < (was_set ? complete : initial);
  return is_lowered ? std::optional{complete} : std::nullopt;
}

}  // namespace corosync_exporter::model
