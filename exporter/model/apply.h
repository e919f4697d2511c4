// SPDX-License-Identifier: Apache-2.0
// Functions that change the state: because of an event, or because time has passed. They return the
// changes that people want to see; symptoms.h adds those that only counters reveal.
//
// Pure: the time is an argument.
#pragma once

#include <optional>
#include <vector>

#include "base/time.h"
#include "model/changes.h"
#include "model/cluster_state.h"
#include "model/events.h"

namespace corosync_exporter::model {

// Updates `state` with `event`, which happened at `now`. This function alone decides what counts as
// a change, which values become unknown, and which remain. Returns the changes in the order in
// which a person would tell them.
[[nodiscard]] std::vector<Change> apply(ClusterState& state, Event event, SteadyTime now);

// Returns a change if corosync has sent nothing for `stale_after` and now counts as silent. Call it
// regularly. It reports each silence once; the next word from corosync ends it.
[[nodiscard]] std::optional<Change> fall_silent(ClusterState& state, SteadyTime now);

// Call it before the events that arrive after the pause. A pause while the exporter catches up
// continues the last one.
void follow_pause(ClusterState& state, OwnPause pause);

// Returns a change if a change of the membership has lasted too long, or such a one has ended. Call
// it after each event. It reports each once.
[[nodiscard]] std::vector<Change> follow_settlement(ClusterState& state, SteadyTime now);

// Returns a change if the system clock was set forward or back since the last call. Moments from
// before that are then no longer valid for conversions.
[[nodiscard]] std::optional<Change> follow_clock(ClusterState& state, Moment now);

}  // namespace corosync_exporter::model
