// SPDX-License-Identifier: Apache-2.0
// Decides which changes a reader wants to see as one entry of the timeline: a new ring, the nodes
// that left and joined with it, its quorum verdict, the links that went down or came up with
// these nodes, and how they left.
//
// Pure: time comes in as an argument. Threads: a value; the loop's.
#pragma once

#include <optional>
#include <vector>

#include "model/changes.h"
#include "model/cluster_state.h"

namespace corosync_exporter::watch {

class Occasion {
 public:
  // Whether `changes` belong to the current occasion. If not, they begin the next one. All of them
  // are from one event, which led to the state `after`.
  [[nodiscard]] bool goes_on(const std::vector<model::Change>& changes,
                             const model::ClusterState& after, SteadyTime now);

 private:
  [[nodiscard]] bool belongs(const model::Change& change, const model::ClusterState& after,
                             Duration since) const;

  std::vector<model::Change> changes_;    // so far; empty before the first occasion
  std::optional<model::RingId> forming_;  // the new ring, if they are about one
  SteadyTime begun_{};
  SteadyTime newest_word_{};  // events may arrive in another order than they happened
};

}  // namespace corosync_exporter::watch
