// SPDX-License-Identifier: Apache-2.0
#include "model/qnetd_host.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "base/parse_number.h"

namespace corosync_exporter::model {
namespace {

using Groups = std::vector<std::uint16_t>;

// "fd00:0:1" -> {0xfd00, 0, 1}. Empty if a group is no number.
std::optional<Groups> groups_in(std::string_view text) {
  constexpr int hexadecimal = 16;
  Groups groups;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(':'), text.size());
    const auto group = parse_number<std::uint16_t>(text.substr(0, end), hexadecimal);
    if (!group) {
      return std::nullopt;
    }
    groups.push_back(*group);
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return groups;
}

// The eight groups of an IPv6 address, without its zone. Empty for other texts.
std::optional<Groups> ipv6_groups(std::string_view text) {
  constexpr std::size_t all = 8;
  text = text.substr(0, text.find('%'));
  const std::size_t gap = text.find("::");
  const bool has_gap = gap != std::string_view::npos;
  auto groups = groups_in(text.substr(0, gap));
  const auto tail = groups_in(has_gap ? text.substr(gap + 2) : "");
  if (!groups || !tail ||
      (has_gap ? groups->size() + tail->size() >= all : groups->size() != all)) {
    return std::nullopt;
  }
  groups->resize(all - tail->size());
  groups->insert(groups->end(), tail->begin(), tail->end());
  return groups;
}

bool is_ipv4(std::string_view text) {
  return text.find_first_not_of("0123456789.") == std::string_view::npos;
}

// In lower case, and without the dot at the end of an absolute name.
std::string plain_name(std::string_view text) {
  std::string name{text.substr(0, text.size() - (text.ends_with('.') ? 1 : 0))};
  for (char& letter : name) {
    if (letter >= 'A' && letter <= 'Z') {
      letter = static_cast<char>(letter - 'A' + 'a');
    }
  }
  return name;
}

bool is_short_for(const std::string& name, const std::string& full) {
  return !name.empty() && !name.contains('.') && !is_ipv4(full) && full.starts_with(name + ".");
}

}  // namespace

bool is_equal_host(std::string_view one, std::string_view other) {
  if (one.empty() || other.empty()) {
    return false;
  }
  if (const auto groups = ipv6_groups(one)) {
    return groups == ipv6_groups(other);
  }
  return plain_name(one) == plain_name(other);
}

bool is_same_host(std::string_view one, std::string_view other) {
  const std::string first = plain_name(one);
  const std::string second = plain_name(other);
  return is_equal_host(one, other) || is_short_for(first, second) || is_short_for(second, first);
}

bool is_qnetd_host(const DeviceConfiguration& device, std::string_view text) {
  const bool is_unresolvable = device.addresses.empty() && !device.is_lookup_pending;
  const auto is_text = [&](const std::string& host) { return is_equal_host(host, text); };
  return is_text(device.host) || std::ranges::any_of(device.addresses, is_text) ||
         (is_unresolvable && is_same_host(device.host, text));
}

std::optional<NodeId> qnetd_node(const View& view) {
  const DeviceConfiguration* const device = view.configured_device();
  if (device == nullptr || device->model != "net") {
    return std::nullopt;
  }
  const auto is_host = [&](const std::string& text) { return is_qnetd_host(*device, text); };
  for (const auto& [id, node] : view.state().nodes) {
    if ((node.name && is_host(*node.name)) || std::ranges::any_of(node.addresses, is_host)) {
      return id;
    }
  }
  // corosync.conf may have names where the links have addresses.
  for (const auto& [id, node] : view.reachability()) {
    for (const auto& [number, link] : node.links) {
      if (is_host(link.remote_address)) {
        return id;
      }
      if (is_host(link.local_address)) {
        return view.local_node();
      }
    }
  }
  return device->is_this_machine ? view.local_node() : std::nullopt;
}

}  // namespace corosync_exporter::model
