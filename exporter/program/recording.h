// SPDX-License-Identifier: Apache-2.0
// Feeds the record from the loop: the changes of each snapshot, the node's setup if it has changed,
// and samples. Never waits for the disk.
//
// Threads: the loop's.
#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <optional>

#include "base/log.h"
#include "base/snapshot_cell.h"
#include "model/loss.h"
#include "model/record_entry.h"
#include "model/snapshot.h"
#include "record/recorder.h"
#include "record/sampler.h"
#include "system/event_loop.h"

namespace corosync_exporter {

class Recording {
 public:
  // All references must outlive it.
  Recording(const std::filesystem::path& directory, EventLoop& loop,
            const SnapshotCell<model::Snapshot>& newest, const Logger& log);

  // `look_for_step` must publish a snapshot that knows whether the system clock was set.
  void start(std::function<void()> look_for_step);
  // Takes the news out of the snapshot.
  void take(model::Snapshot& fresh);
  // The loss of the last run that this state may continue. Empty until the record has been read.
  [[nodiscard]] std::optional<model::OpenLoss> open_loss(const model::ClusterState& state) const;
  // Ends the run. Then wait for the recorder.
  void finish();

  // For any thread.
  [[nodiscard]] record::Recorder& recorder() { return recorder_; }

 private:
  [[nodiscard]] std::shared_ptr<const model::Snapshot> newest_on_clock();
  void sample();
  void wait_for_sample(SteadyTime now);

  const SnapshotCell<model::Snapshot>& newest_;
  record::Recorder recorder_;
  record::Sampler sampler_;
  model::Setup setup_;
  std::function<void()> look_for_step_;
  Timer timer_;
  SteadyTime due_;  // when `timer_` expires
};

}  // namespace corosync_exporter
