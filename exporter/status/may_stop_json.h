// SPDX-License-Identifier: Apache-2.0
// The answer to "may these nodes stop?" as JSON. Pure.
#pragma once

#include "model/foretell.h"
#include "status/json_values.h"

namespace corosync_exporter::status {

// A node's `stop` in the status. `may_stop` is absent if it cannot be known.
[[nodiscard]] Json outlook_object(const model::Foretold& foretold, const model::Concerns& concerns);

// The same with what deploy/may-stop needs to find the other exporters and to
// compare their answers.
[[nodiscard]] Json answer_object(const model::Answer& answer, const model::View& view);

}  // namespace corosync_exporter::status
