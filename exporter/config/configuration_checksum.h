// SPDX-License-Identifier: Apache-2.0
// A checksum of the configuration, to compare it between nodes. The order of the lines makes no
// difference, nor does a setting that only repeats corosync's default, or one that has no effect.
//
// Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "config/in_force.h"

namespace corosync_exporter::config {

// True for the keys of known_keys.h, except for secrets, those of a single node, and those that
// older versions lack.
[[nodiscard]] bool is_compared(std::string_view key);

// The result has at most 48 bits, so that it fits a double.
[[nodiscard]] std::uint64_t checksum_of(const Keys& keys, Dialect dialect);

// Of what is in force. Two exporters with the same corosync and the same file never have different
// ones. So it is empty if a value is unknown, and also if `unremembered`, the result without
// memory, would have another one.
[[nodiscard]] std::optional<std::uint64_t> agreed_checksum(const InForce& state,
                                                           const InForce& unremembered);

}  // namespace corosync_exporter::config
