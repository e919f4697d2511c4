// SPDX-License-Identifier: Apache-2.0
// Judges the file on the disk, and compares it with what is in force.
//
// Pure. Threads: a value; the collector's.
#pragma once

#include <memory>

#include "config/comparison.h"
#include "model/next_start.h"
#include "model/shared.h"

namespace corosync_exporter::config {

class NextStartCache {
 public:
  // Does the work again only if an argument has changed. `in_force` is empty if it is unknown.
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
