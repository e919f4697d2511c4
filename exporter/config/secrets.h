// SPDX-License-Identifier: Apache-2.0
// Keeps the secrets of corosync.conf out of the exporter's state, and so out of each output.
//
// A slip can put a key or a password under any name: `key_old`, `Password`, or the rest of a
// command that has wrapped. So a value is stored only if corosync knows the setting, and that is no
// secret. Of any other value, a digest remains, which shows a change and must not be shown itself.
//
// Pure.
#pragma once

#include <string>
#include <string_view>

namespace corosync_exporter::config {

// The value to store, whether it comes from cmap or from a file.
[[nodiscard]] std::string concealed(std::string_view key, std::string value);
[[nodiscard]] bool is_concealed(std::string_view stored);

// How a message names the setting.
[[nodiscard]] std::string public_name(const std::string& key);

}  // namespace corosync_exporter::config
