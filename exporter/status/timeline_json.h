// SPDX-License-Identifier: Apache-2.0
// The events and the record in the status as JSON. Pure.
#pragma once

#include "status/json_values.h"
#include "status/status.h"

namespace corosync_exporter::status {

void add_timeline(Json& answer, const Status& status);

}  // namespace corosync_exporter::status
