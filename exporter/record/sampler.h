// SPDX-License-Identifier: Apache-2.0
// Decides when the record gets a sample: every few seconds while something is wrong, otherwise once
// a minute. Pure: the time is an argument. Threads: a plain value.
#pragma once

#include <chrono>
#include <optional>
#include <span>

#include "base/time.h"
#include "model/cluster_state.h"
#include "model/record_entry.h"

namespace corosync_exporter::record {

class Sampler {
 public:
  explicit Sampler(SteadyTime begun) : last_sample_{begun} {}

  // Call it with each new state, and the changes that led to it.
  void follow(const model::ClusterState& state, std::span<const model::RecordEntry> news,
              SteadyTime now);

  // When the next sample is due, as seen at `now`.
  [[nodiscard]] SteadyTime due(SteadyTime now) const;

  [[nodiscard]] model::RecordEntry sample(const model::ClusterState& state, SteadyTime now);

 private:
  [[nodiscard]] bool follows_warning(SteadyTime now) const;

  SteadyTime last_sample_;
  std::optional<SteadyTime> last_warning_;
  std::optional<SteadyTime> wrong_since_;  // or since the last change, if that was later
};

}  // namespace corosync_exporter::record
