// SPDX-License-Identifier: Apache-2.0
// The card "Events" of the status page. Pure.
#pragma once

#include "status/html.h"
#include "status/status.h"

namespace corosync_exporter::status {

[[nodiscard]] Html timeline_card(const Status& status);

}  // namespace corosync_exporter::status
