// SPDX-License-Identifier: Apache-2.0
// The status as JSON, for /api/v1/status. deploy/status.schema.json describes it.
//
// Pure. An unknown value is absent, never null or 0. Text that is not valid UTF-8 does not throw:
// invalid bytes are replaced.
#pragma once

#include <string>
#include <string_view>

#include "status/status.h"

namespace corosync_exporter::status {

[[nodiscard]] std::string status_json(const Status& status, std::string_view version,
                                      std::string_view revision);

// The answer of /api/v1/may-stop.
[[nodiscard]] std::string may_stop_json(const model::Answer& answer, const model::View& view);
// The answer to an invalid question.
[[nodiscard]] std::string may_stop_error(std::string_view error);

}  // namespace corosync_exporter::status
