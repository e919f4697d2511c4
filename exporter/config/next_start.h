// SPDX-License-Identifier: Apache-2.0
// Judges the file on the disk, and compares it with what is in force.
//
// Corosync outranks our model of it. If it has started with this very file, the file has no error,
// and corosync's own keys stand for it; only the addresses of its names can have changed. If the
// file cannot be read, the keys that corosync has last loaded stand for it.
//
// Pure. Threads: a value; the collector's.
#pragma once

#include <memory>

#include "config/comparison.h"
#include "model/next_start.h"
#include "model/shared.h"

namespace corosync_exporter::config {

// `in_force` is null if it is unknown.
[[nodiscard]] model::NextStart next_start_of(const File& file, const InForce* in_force,
                                             const Nodes& nodes);

class NextStartCache {
 public:
  // Does the work again only if an argument has changed.
  [[nodiscard]] model::Shared<model::NextStart> of(const std::shared_ptr<const File>& file,
                                                   const model::Shared<InForce>& in_force,
                                                   const Nodes& nodes);

 private:
  std::shared_ptr<const File> file_;
  model::Shared<InForce> in_force_;
  Nodes nodes_;
  model::Shared<model::NextStart> result_;
};

}  // namespace corosync_exporter::config
