// SPDX-License-Identifier: Apache-2.0
// Judges the file on the disk, and compares it with what is in force.
//
// Pure. Threads: a value; the collector's.
#pragma once

#include <memory>

#include "config/comparison.h"
#include "model/next_start.h"
#include "model/shared.h"

namespace corosync_exporter::watch {

class NextStartCache {
 public:
  // Does the work again only if an argument has changed. `in_force` is empty if it is unknown.
  [[nodiscard]] model::Shared<model::NextStart> of(const std::shared_ptr<const config::File>& file,
                                                   const model::Shared<config::InForce>& in_force,
                                                   const config::Nodes& nodes);

 private:
  std::shared_ptr<const config::File> file_;
  model::Shared<config::InForce> in_force_;
  config::Nodes nodes_;
  model::Shared<model::NextStart> result_;
};

}  // namespace corosync_exporter::watch
