// SPDX-License-Identifier: Apache-2.0
// The program's HTTP endpoints and their answers.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "base/snapshot_cell.h"
#include "exposition/renderer.h"
#include "model/cluster_state.h"
#include "model/snapshot.h"
#include "options/options.h"
#include "record/recorder.h"
#include "web/live_config.h"
#include "web/request_counter.h"
#include "web/routes.h"

namespace corosync_exporter {

// Where the answers get their data. HTTP threads use it, several at a time.
struct EndpointData {
  const SnapshotCell<model::Snapshot>& newest;
  const web::RequestCounter& requests;
  const web::LiveConfig& web_config;
  std::function<std::optional<SteadyTime>()> waiting_since;  // of the current call to corosync
  checks::Policy check_policy{};
  record::Recorder* recorder = nullptr;  // null if nothing is stored
};

// `data` must outlive the routes. The routes keep `renderer` alive.
[[nodiscard]] std::vector<web::Route> endpoints(const Options& options, const EndpointData& data,
                                                std::shared_ptr<exposition::Renderer> renderer);

}  // namespace corosync_exporter
