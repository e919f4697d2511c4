// SPDX-License-Identifier: Apache-2.0
#include "config/cmap_keys.h"

#include <charconv>
#include <memory>

namespace corosync_exporter::config {
namespace {

// Removes `text` from the front of `rest`. If it is not there, returns false and does not change
// `rest`.
bool skip(std::string_view& rest, std::string_view text) {
  if (!rest.starts_with(text)) {
    return false;
  }
  rest.remove_prefix(text.size());
  return true;
}

std::optional<std::uint32_t> take_number(std::string_view& rest) {
  std::uint32_t number = 0;
  const auto [end, error] = std::from_chars(rest.data(), std::to_address(rest.end()), number);
  if (error != std::errc{}) {
    return std::nullopt;
  }
  rest.remove_prefix(static_cast<std::size_t>(end - rest.data()));
  return number;
}

}  // namespace

std::optional<NodelistKey> parse_nodelist_key(std::string_view key) {
  if (!skip(key, "nodelist.node.")) {
    return std::nullopt;
  }
  const auto position = take_number(key);
  if (!position || !skip(key, ".") || key.empty()) {
    return std::nullopt;
  }
  return NodelistKey{.position = *position, .field = key};
}

std::optional<model::NodeId> parse_join_count_key(std::string_view key) {
  constexpr std::string_view field = ".join_count";
  if (!key.ends_with(field)) {
    return std::nullopt;
  }
  key.remove_suffix(field.size());
  key.remove_prefix(key.rfind('.') + 1);
  const auto id = take_number(key);
  return id && key.empty() ? std::optional{model::NodeId{*id}} : std::nullopt;
}

std::optional<std::string_view> first_address(std::string_view member_ip) {
  if (!skip(member_ip, "r(0) ip(")) {
    return std::nullopt;
  }
  const auto end = member_ip.find(')');
  if (end == 0 || end == std::string_view::npos) {
    return std::nullopt;
  }
  return member_ip.substr(0, end);
}

std::vector<std::string> all_addresses(std::string_view member_ip) {
  std::vector<std::string> addresses;
  while (skip(member_ip, "r(") && take_number(member_ip) && skip(member_ip, ") ip(")) {
    const auto end = member_ip.find(')');
    if (end == std::string_view::npos) {
      break;
    }
    addresses.emplace_back(member_ip.substr(0, end));
    member_ip.remove_prefix(end + 1);
    skip(member_ip, " ");
  }
  return addresses;
}

bool is_host_name(std::string_view text) {
  return !text.contains(':') && text.find_first_not_of("0123456789.") != std::string_view::npos;
}

model::TieBreaker parse_tie_breaker(std::string_view text) {
  using Kind = model::TieBreaker::Kind;
  if (text == "lowest" || text == "highest") {
    return {.kind = text == "lowest" ? Kind::lowest : Kind::highest};
  }
  model::TieBreaker breaker{.kind = Kind::list};
  for (;;) {
    while (skip(text, " ") || skip(text, "\t")) {
    }
    const auto id = take_number(text);
    if (!id || *id == 0) {
      return breaker;
    }
    breaker.list.push_back(model::NodeId{*id});
  }
}

}  // namespace corosync_exporter::config
