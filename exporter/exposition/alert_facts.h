// SPDX-License-Identifier: Apache-2.0
// The families that state what one node knows about an incident, so that an alert only compares
// them with a threshold. Most change with time. Pure.
#pragma once

#include "exposition/families.h"

namespace corosync_exporter::exposition {

// These do not change with time.
void link_trouble_families(const model::View& view, const FamilySink& sink);

void alert_fact_families(const model::View& view, SteadyTime now, const Self& self,
                         const FamilySink& sink);

}  // namespace corosync_exporter::exposition
