// SPDX-License-Identifier: Apache-2.0
#include "record/sampler.h"

#include <algorithm>

#include "model/view.h"

namespace corosync_exporter::record {

using namespace model;

void Sampler::follow(const ClusterState& state, std::span<const RecordEntry> news, SteadyTime now) {
  const bool warns = std::ranges::any_of(news, [](const RecordEntry& entry) {
    const Change* const change = change_in(entry);
    return change != nullptr && weight_of(*change) >= Weight::warning;
  });
  if (warns) {
    last_warning_ = now;
  }
  if (!is_wrong(state, now)) {
    wrong_since_.reset();
  } else if (!wrong_since_ || !news.empty()) {
    wrong_since_ = now;
  }
}

SteadyTime Sampler::due(SteadyTime now) const {
  const bool is_fresh =
      follows_warning(now) || (wrong_since_ && now - *wrong_since_ < trouble_is_sampled_for);
  return last_sample_ + (is_fresh ? sample_in_trouble : sample_in_calm);
}

RecordEntry Sampler::sample(const ClusterState& state, SteadyTime now) {
  last_sample_ = now;
  return {.stamp = stamp_of(state, now),
          .what = wrong_since_ || follows_warning(now) ? sample_of(state, now) : Sample{}};
}

bool Sampler::follows_warning(SteadyTime now) const {
  return last_warning_ && now - *last_warning_ < sampled_after_warning;
}

}  // namespace corosync_exporter::record
