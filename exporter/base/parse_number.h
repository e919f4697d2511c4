// SPDX-License-Identifier: Apache-2.0
// Reads a number from a text. Pure.
#pragma once

#include <charconv>
#include <memory>
#include <optional>
#include <string_view>
#include <system_error>

namespace corosync_exporter {

// Empty if the text is not a number as a whole, or if the number does not fit its type. `format`:
// the last argument of std::from_chars.
template <class Number, class... Format>
[[nodiscard]] std::optional<Number> parse_number(std::string_view text, Format... format) {
  Number number{};
  const char* const all = std::to_address(text.end());
  const auto [end, error] = std::from_chars(text.data(), all, number, format...);
  return error == std::errc{} && end == all ? std::optional{number} : std::nullopt;
}

}  // namespace corosync_exporter
