// SPDX-License-Identifier: Apache-2.0
// For text from outside the program: makes it valid UTF-8 and limits its length. Pure functions.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace corosync_exporter {

// Replaces each invalid sequence by U+FFFD.
[[nodiscard]] std::string valid_utf8(std::string_view text);

// Returns `text` unchanged if it has at most `most_bytes` bytes. Otherwise returns the characters
// that fit, and an ellipsis. REQUIRES: valid UTF-8.
[[nodiscard]] std::string shortened(std::string_view text, std::size_t most_bytes);

// For a terminal: valid UTF-8 in which each character that controls a terminal, breaks a line or
// changes the direction of text is spelled out, as \u001b.
[[nodiscard]] std::string printable(std::string_view text);

}  // namespace corosync_exporter
