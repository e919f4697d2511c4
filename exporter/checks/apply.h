// SPDX-License-Identifier: Apache-2.0
// How to put a change into force: all advice to reload or to restart, and its cautions.
//
// Our model of corosync has holes, and after a restart there may be no way back. So each reload
// and each restart begins with corosync's own test of the file, and a reload is never promised to
// be enough. After a rejected reload, nothing shows what the next one would do, so it has no steps.
//
// Pure.
#pragma once

#include <string>
#include <string_view>

#include "checks/check.h"

namespace corosync_exporter::checks {

// What follows `advice.change`: the cautions for the settings that change, and the steps. Steps
// also put into force what else the file changes, so those settings count, too. If there is an
// `obstacle` that must be corrected first, nothing must be reloaded or restarted.
[[nodiscard]] std::string how_to_apply(const Facts& facts, const Advice& advice,
                                       std::string_view obstacle);

// Whether the steps restart the whole cluster, and not only if a reload is not enough.
[[nodiscard]] bool restarts_cluster(const Facts& facts, const Advice& advice);

}  // namespace corosync_exporter::checks
