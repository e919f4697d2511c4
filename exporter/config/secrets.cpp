// SPDX-License-Identifier: Apache-2.0
#include "config/secrets.h"

#include <cstddef>
#include <functional>
#include <utility>

#include "config/known_keys.h"

namespace corosync_exporter::config {
namespace {

constexpr char before_a_digest = '\n';  // no value of a file has one

bool is_public(std::string_view key, std::string_view value) {
  // A key that was pasted in place of its path may begin with a slash, too.
  constexpr std::size_t shortest_key = 128;
  if (key == "totem.keyfile") {
    return value.starts_with('/') && value.size() < shortest_key;
  }
  return key != "totem.key" && is_known(key);
}

}  // namespace

std::string concealed(std::string_view key, std::string value) {
  return is_public(key, value) ? std::move(value)
                               : before_a_digest + std::to_string(std::hash<std::string>{}(value));
}

bool is_concealed(std::string_view stored) { return stored.starts_with(before_a_digest); }

// If a command wraps, its next line becomes a setting, whose name is all up to the first colon.
std::string public_name(const std::string& key) {
  const std::string section = "quorum.device.heuristics";
  const bool may_be_of_a_command =
      key.starts_with(section + ".") && !key.starts_with(section + ".exec") && !is_known(key);
  return may_be_of_a_command ? "an unknown line of " + section : key;
}

}  // namespace corosync_exporter::config
