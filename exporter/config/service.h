// SPDX-License-Identifier: Apache-2.0
// Which file corosync's service or its command line names. Pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "config/keys.h"

namespace corosync_exporter::config {

// The value of the last -c among the arguments.
[[nodiscard]] std::optional<std::string> file_among(const std::vector<std::string>& arguments);

// The paths of EnvironmentFile= in a unit and its drop-ins.
[[nodiscard]] std::vector<std::string> environment_files(std::string_view unit);

// `text`: the unit, its drop-ins and its environment files, in that order. The result may be
// relative, or contain a variable.
[[nodiscard]] std::optional<std::string> file_of_service(std::string_view text, Dialect dialect);

}  // namespace corosync_exporter::config
