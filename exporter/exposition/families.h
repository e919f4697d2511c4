// SPDX-License-Identifier: Apache-2.0
// Turns a state into the series of each metric family. table.h describes the families.
//
// Pure. Each call builds the families anew, so a node that has left does not stay on the page, and
// all values of a scrape belong together. An unknown value has no series, and a family without
// series is left out.
#pragma once

#include <prometheus/metric_family.h>

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "checks/policy.h"
#include "model/cluster_state.h"
#include "model/history.h"
#include "model/view.h"

namespace corosync_exporter::exposition {

// Receives one family at a time, because all families of a large cluster take some megabytes.
using FamilySink = std::function<void(prometheus::MetricFamily)>;

// What corosync reports now. Unknown values are absent. The cluster's name and the local node's id
// stay while corosync is down.
void present_families(const model::View& view, const FamilySink& sink);

// What the checks find in the configuration.
void finding_families(const model::View& view, const checks::Policy& policy,
                      const FamilySink& sink);

// What the exporter has observed since it started.
void history_families(const model::ClusterState& state, const FamilySink& sink);

// Facts about the exporter itself, not about corosync.
struct Self {
  SystemTime clock{};                           // when the page is made
  std::optional<Duration> call_in_flight{};     // how long the current call has waited for corosync
  std::map<int, std::uint64_t> http_answers{};  // by status code
  struct WebConfig {
    bool last_reload_succeeded = true;
    std::uint64_t reload_failures = 0;
  };
  std::optional<WebConfig> web_config{};    // empty without a configuration file
  std::optional<model::Storage> storage{};  // empty if nothing is stored
};
// The other values that change with time, even if the state does not. `lost`: the time without
// quorum to show.
void momentary_families(const model::ClusterState& state, SteadyTime now, Duration lost,
                        const Self& self, const FamilySink& sink);

struct Build {
  std::string version;
  std::string revision;
};
void build_families(const Build& build, const FamilySink& sink);

}  // namespace corosync_exporter::exposition
