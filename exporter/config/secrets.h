// SPDX-License-Identifier: Apache-2.0
// Keeps the secrets of corosync.conf out of the exporter's state, and so out of each output.
//
// A slip can put a key or a password under any name, so unknown lines are not stored at all. Of a
// secret setting, a digest remains, which shows a change and must not be shown itself. A comment, a
// paste or a lost line break can also put a secret behind any value, and corosync takes that as a
// part of it.
//
// Pure.
#pragma once

#include <string>
#include <string_view>

namespace corosync_exporter::config {

// The value to store, whether it comes from cmap or from a file.
[[nodiscard]] std::string concealed(std::string_view key, std::string value);
// The names of the cluster and of its nodes are, because they are labels. A message must cut those
// of a file itself.
[[nodiscard]] bool is_stored_whole(std::string_view key);
[[nodiscard]] bool is_concealed(std::string_view stored);

// The value up to its first blank or `#`, and an ellipsis for any rest. Only the ellipsis remains
// if the name of the next line may be joined to it: `word:`.
[[nodiscard]] std::string without_rest(std::string_view value);

}  // namespace corosync_exporter::config
