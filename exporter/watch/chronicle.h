// SPDX-License-Identifier: Apache-2.0
// Turns events into the next state, notes what changed in the timeline and in the log, and
// publishes the result.
//
// Pure except for the log and `publish`: time comes in as an argument. Threads: the loop's.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include "base/log.h"
#include "model/apply.h"
#include "model/changes.h"
#include "model/cluster_state.h"
#include "model/events.h"
#include "model/loss.h"
#include "model/snapshot.h"
#include "model/symptoms.h"
#include "model/timeline.h"
#include "watch/occasion.h"

namespace corosync_exporter::watch {

class Chronicle {
 public:
  using Publish = std::function<void(model::Snapshot)>;

  // `publish` gets the state and the timeline after each batch of events. `log` must outlive the
  // chronicle.
  Chronicle(std::chrono::milliseconds stale_after, Moment begun, const Logger& log,
            Publish publish);

  [[nodiscard]] const model::ClusterState& state() const { return state_; }

  void take(model::Event event, Moment at);
  // Notices what no event reports: that corosync has fallen silent, and that the system clock was
  // set. Only this confirms a silence, so call it when corosync has had time to answer.
  void look_at_clocks(Moment now);
  void look_for_step(Moment now);  // only the latter

  void continue_loss(const model::OpenLoss& open) { model::continue_loss(state_, open); }
  void follow_pause(model::OwnPause pause) { model::follow_pause(state_, pause); }

  void publish();

  // Whether the samples of the record have values now.
  [[nodiscard]] bool is_in_trouble(SteadyTime now) const {
    return now < calm_from_ || model::is_wrong(state_, now);
  }

 private:
  void note(const std::vector<model::Change>& changes, SteadyTime now);

  const Logger& log_;
  const Publish publish_;
  model::ClusterState state_;
  model::Symptoms symptoms_;
  model::Timeline timeline_;
  std::vector<model::RecordEntry> news_;                       // since the last snapshot
  Occasion occasion_;                                          // of the timeline's newest entry
  std::shared_ptr<const model::Timeline> published_timeline_;  // empty if it has changed since
  SteadyTime calm_from_{};
  std::uint64_t generation_ = 0;
};

}  // namespace corosync_exporter::watch
