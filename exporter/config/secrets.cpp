// SPDX-License-Identifier: Apache-2.0
#include "config/secrets.h"

#include <cstddef>
#include <functional>
#include <utility>

#include "config/keys.h"
#include "config/known_keys.h"

namespace corosync_exporter::config {
namespace {

constexpr char before_a_digest = '\n';  // no value of a file has one

bool is_public(std::string_view key, std::string_view value) {
  // A key that was pasted in place of its path may begin with a slash, too.
  constexpr std::size_t shortest_key = 128;
  if (key == "totem.keyfile") {
    return value.starts_with('/') && value.size() < shortest_key && without_rest(value) == value;
  }
  return key != "totem.key" && !is_command(key);
}

}  // namespace

std::string concealed(std::string_view key, std::string value) {
  if (!is_public(key, value)) {
    return before_a_digest + std::to_string(std::hash<std::string>{}(value));
  }
  return is_stored_whole(key) ? std::move(value) : without_rest(value);
}

bool is_stored_whole(std::string_view key) {
  return key == "totem.cluster_name" || name_in(key) == "name";
}

bool is_concealed(std::string_view stored) { return stored.starts_with(before_a_digest); }

// deploy/may-stop cuts the messages of `corosync -t` by the same rule.
std::string without_rest(std::string_view value) {
  constexpr std::string_view blanks = " \t";
  for (std::size_t word = 0; word < value.size();
       word = value.find_first_not_of(blanks, value.find_first_of(blanks, word))) {
    const std::size_t colon = value.find(':', word);
    const bool is_address =
        word == 0 && value.find_first_not_of("0123456789abcdefABCDEF.") == colon;
    if (value[word] == '#' || (colon < value.find_first_of(blanks, word) && !is_address)) {
      return std::string{value.substr(0, word)} + "…";
    }
  }
  return std::string{value};
}

}  // namespace corosync_exporter::config
