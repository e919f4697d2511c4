// SPDX-License-Identifier: Apache-2.0
// The findings about the configuration, as the property `configuration` of the JSON status
// (deploy/status.schema.json). Pure.
#pragma once

#include "checks/review.h"
#include "status/json_values.h"

namespace corosync_exporter::status {

[[nodiscard]] Json configuration_json(const checks::Review& review);

}  // namespace corosync_exporter::status
