// SPDX-License-Identifier: Apache-2.0
// Keeps the secrets of corosync.conf out of the exporter's state, and so out of each output.
//
// A slip can put a key or a password under any name, so unknown lines are not stored at all. Of a
// secret setting, a digest remains, which shows a change and must not be shown itself. A comment or
// a lost line break can also put a secret behind any value, and corosync takes that as a part of
// it.
//
// Pure.
#pragma once

#include <string>
#include <string_view>

namespace corosync_exporter::config {

// The value to store, whether it comes from cmap or from a file. The names of the cluster and of
// its nodes stay whole, because they are labels.
[[nodiscard]] std::string concealed(std::string_view key, std::string value);
[[nodiscard]] bool is_concealed(std::string_view stored);

// The value with an ellipsis in place of a comment, or of what looks like the next line: `word:`.
[[nodiscard]] std::string without_rest(std::string_view value);

}  // namespace corosync_exporter::config
