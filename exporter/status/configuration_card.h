// SPDX-License-Identifier: Apache-2.0
// The findings about the configuration, as a card of the status page. Pure.
#pragma once

#include <optional>

#include "checks/review.h"
#include "status/html.h"

namespace corosync_exporter::status {

// The card stands out only if it has a warning. It is hidden while the configuration is unknown.
[[nodiscard]] Html configuration_card(const std::optional<checks::Review>& review);

}  // namespace corosync_exporter::status
