// SPDX-License-Identifier: Apache-2.0
#include "model/node_list.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <string_view>
#include <utility>

#include "model/qnetd_host.h"

namespace corosync_exporter::model {
namespace {

using Kind = ListedTwice::Kind;

// Corosync 3 takes the first entry whose name or ring0_addr is the machine's host name, with or
// without its domain (find_local_node in totemconfig.c).
bool has_name_of(const ListedNode& node, const ListedNode& other) {
  return is_same_host(node.name, other.name) ||
         std::ranges::any_of(node.links, [&](const ListedLink& link) {
           return link.number == 0 && is_same_host(link.configured, other.name);
         });
}

// The order of find_local_node: the whole host name, ever shorter parts of it, and then the
// entries' names without their domains.
const ListedNode* entry_for(const std::vector<ListedNode>& nodes, std::string_view host) {
  for (bool cuts_domains = false; !host.empty();) {
    const auto fits = [&](std::string_view name) {
      return host == (cuts_domains ? name.substr(0, name.find('.')) : name);
    };
    for (const ListedNode& node : nodes) {
      if (fits(node.name) || std::ranges::any_of(node.links, [&](const ListedLink& link) {
            return link.number == 0 && fits(link.configured);
          })) {
        return &node;
      }
    }
    if (cuts_domains) {
      break;
    }
    cuts_domains = !host.contains('.');
    host = host.substr(0, host.rfind('.'));
  }
  return nullptr;
}

// Corosync makes an id from the address if the entry has none.
std::optional<NodeId> id_of_entry(const View& view, const ListedNode& entry) {
  if (entry.id || entry.links.empty()) {
    return entry.id;
  }
  for (const auto& [id, node] : view.state().nodes) {
    if (std::ranges::contains(node.addresses, entry.links.front().configured)) {
      return id;
    }
  }
  return std::nullopt;
}

std::optional<ListedTwice> shared_by(const ListedNode& first, const ListedNode& second) {
  if (first.id && first.id == second.id) {
    return ListedTwice{.kind = Kind::id, .value = to_string(*first.id)};
  }
  const auto both = [&](Kind kind, const std::string& value) {
    ListedTwice twice{.kind = kind, .value = value};
    if (first.id && second.id) {
      twice.ids = {*first.id, *second.id};
    }
    return twice;
  };
  if (has_name_of(first, second)) {
    return both(Kind::name, second.name);
  }
  if (has_name_of(second, first)) {
    return both(Kind::name, first.name);
  }
  for (const ListedLink& one : first.links) {
    for (const ListedLink& other : second.links) {
      if (is_same_host(one.configured, other.configured)) {
        return both(Kind::address, one.configured);
      }
    }
  }
  return std::nullopt;
}

std::optional<ListedTwice> shared_in_knet(const View& view) {
  std::map<std::string_view, NodeId> owners;
  std::optional<ListedTwice> twice;
  const auto add = [&](const std::string& address, NodeId id) {
    const NodeId owner = owners.try_emplace(address, id).first->second;
    if (owner != id && !address.empty() && !twice) {
      twice = ListedTwice{.kind = Kind::address, .value = address, .ids = std::pair{owner, id}};
    }
  };
  for (const auto& [id, node] : view.reachability()) {
    for (const auto& [number, link] : node.links) {
      if (const auto local = view.local_node()) {
        add(link.local_address, *local);
      }
      add(link.remote_address, id);
    }
  }
  return twice;
}

bool is_loopback(std::string_view host) {
  if (host.contains(':')) {
    return is_same_host(host, "::1");
  }
  return host.starts_with("127.") && host.find_first_not_of("0123456789.") == std::string::npos;
}

const std::string& address_of(const ListedLink& link) {
  return link.resolved.empty() ? link.configured : link.resolved;
}

// knet's addresses are always current, but only corosync 3.1 reports them.
const std::string& address_of(const View& view, const ListedNode& node, const ListedLink& link) {
  const bool is_local = node.id == view.local_node();
  for (const auto& [id, other] : view.reachability()) {
    if (is_local || node.id == id) {
      if (const auto found = other.links.find(link.number); found != other.links.end()) {
        return is_local ? found->second.local_address : found->second.remote_address;
      }
    }
  }
  return address_of(link);
}

template <class AddressOf>
std::optional<LoopbackLink> first_loopback(const std::vector<ListedNode>& nodes, AddressOf find) {
  for (const ListedNode& node : nodes) {
    for (const ListedLink& link : node.links) {
      if (const std::string address = find(node, link); is_loopback(address)) {
        return LoopbackLink{.node = node.name.empty() ? node.links.front().configured : node.name,
                            .link = link.number,
                            .configured = is_loopback(link.configured) ? address : link.configured,
                            .address = address};
      }
    }
  }
  return std::nullopt;
}

// With its number and its address. If a reload renumbers the only link, it may not reach the other
// nodes any more.
bool is_loaded(const View& view, const ListedNode& loaded, const ListedLink& link) {
  const auto old = std::ranges::find(loaded.links, link.number, &ListedLink::number);
  return old != loaded.links.end() &&
         (old->configured == link.configured ||
          is_equal_host(address_of(link), address_of(view, loaded, *old)));
}

// It is down, while another link to that node works.
bool is_dead(const View& view, NodeId id, LinkNumber number) {
  const auto node = view.reachability().find(id);
  if (node == view.reachability().end()) {
    return false;
  }
  const auto& links = node->second.links;
  return links.contains(number) && !links.at(number).connected &&
         std::ranges::any_of(links, [](const auto& link) { return link.second.connected; });
}

// The loaded list is unknown after a rejected reload, and may lack the ids that corosync has made.
bool has_entry_for(const View& view, const std::vector<ListedNode>& file, NodeId id,
                   const Node& member) {
  const std::vector<ListedNode>& list = view.running_configuration()->nodes;
  const auto loaded = std::ranges::find(list, std::optional{id}, &ListedNode::id);
  const auto works = [&](const ListedLink& link) {
    return is_loaded(view, *loaded, link) && !is_dead(view, id, link.number);
  };
  const auto is_its = [&](const ListedLink& link) {
    return std::ranges::contains(member.addresses, address_of(link));
  };
  return std::ranges::any_of(file, [&](const ListedNode& entry) {
    if (entry.id.value_or(id) != id) {
      return false;
    }
    if (loaded != list.end()) {
      return loaded->links.empty() || std::ranges::any_of(entry.links, works);
    }
    return entry.id ? !entry.links.empty() : std::ranges::any_of(entry.links, is_its);
  });
}

}  // namespace

std::optional<ListedTwice> find_listed_twice(const std::vector<ListedNode>& nodes) {
  std::optional<ListedTwice> worst;
  for (std::size_t first = 0; first < nodes.size(); ++first) {
    for (std::size_t second = first + 1; second < nodes.size(); ++second) {
      const auto twice = shared_by(nodes[first], nodes[second]);
      if (twice && (!worst || twice->kind < worst->kind)) {
        worst = twice;
      }
    }
  }
  return worst;
}

std::optional<ListedTwice> listed_twice(const View& view) {
  const RunningConfiguration* const running = view.running_configuration();
  if (const NextStart* const next = view.next_start(); next != nullptr && next->is_parsed) {
    return next->listed_twice ? next->listed_twice : shared_in_knet(view);
  }
  if (running == nullptr || running->nodes.empty()) {
    return std::nullopt;
  }
  return running->listed_twice ? running->listed_twice : shared_in_knet(view);
}

std::string reason_of(const ListedTwice& twice) {
  const char* const what = twice.kind == Kind::id     ? "id "
                           : twice.kind == Kind::name ? "name "
                                                      : "address ";
  std::string reason = std::string{"the node list has the "} + what + twice.value + " twice";
  if (twice.ids) {
    reason += " (ids " + to_string(twice.ids->first) + " and " + to_string(twice.ids->second) + ")";
  }
  return reason;
}

// Corosync 2 looks only at the addresses.
std::optional<OtherEntry> mistaken_for(const View& view,
                                       const std::vector<std::string>& host_names) {
  const NextStart* const next = view.next_start();
  const RunningConfiguration* const running = view.running_configuration();
  if (next == nullptr || next->is_corosync_2 || running == nullptr || !view.local_node()) {
    return std::nullopt;
  }
  for (const std::string& name : host_names) {
    const ListedNode* const entry = entry_for(next->is_parsed ? next->nodes : running->nodes, name);
    const auto id = entry != nullptr ? id_of_entry(view, *entry) : std::nullopt;
    if (id && id != view.local_node()) {
      return OtherEntry{.host_name = name, .id = *id};
    }
  }
  return std::nullopt;
}

std::optional<LoopbackLink> loopback_link(const std::vector<ListedNode>& nodes) {
  return first_loopback(nodes,
                        [](const ListedNode&, const ListedLink& link) { return address_of(link); });
}

std::optional<LoopbackLink> loopback_link(const View& view) {
  const RunningConfiguration* const running = view.running_configuration();
  if (running == nullptr) {
    return std::nullopt;
  }
  return first_loopback(running->nodes, [&](const ListedNode& node, const ListedLink& link) {
    return address_of(view, node, link);
  });
}

bool file_lacks_a_member(const View& view) {
  const NextStart* const next = view.next_start();
  const RunningConfiguration* const running = view.running_configuration();
  if (next == nullptr || !next->is_parsed || running == nullptr ||
      (next->nodes.empty() && running->nodes.empty())) {
    return false;
  }
  return std::ranges::any_of(view.state().nodes, [&](const auto& known) {
    const auto& [id, node] = known;
    return view.member(id).value_or(false) && !has_entry_for(view, next->nodes, id, node);
  });
}

bool file_keeps_only_dead_links(const View& view) {
  const NextStart* const next = view.next_start();
  const RunningConfiguration* const running = view.running_configuration();
  if (next == nullptr || running == nullptr) {
    return false;
  }
  return std::ranges::any_of(next->nodes, [&](const ListedNode& entry) {
    const auto loaded = std::ranges::find(running->nodes, entry.id, &ListedNode::id);
    return entry.id && loaded != running->nodes.end() && !entry.links.empty() &&
           std::ranges::all_of(entry.links, [&](const ListedLink& link) {
             return is_dead(view, entry.id.value(), link.number) && is_loaded(view, *loaded, link);
           });
  });
}

std::optional<std::string> node_left_without_address(const View& view) {
  const NextStart* const next = view.next_start();
  const RunningConfiguration* const running = view.running_configuration();
  const auto has_address = [](const ListedNode& node) { return !node.links.empty(); };
  // The changes are known even after a rejected reload, unlike the loaded list.
  const auto may_take_one = [](const SettingChange& change) {
    return change.key == "nodelist.node" || change.key.ends_with("_addr");
  };
  if (next == nullptr || running == nullptr || std::ranges::none_of(next->changes, may_take_one) ||
      std::ranges::none_of(next->nodes, has_address)) {
    return std::nullopt;
  }
  for (const ListedNode& node : next->nodes) {
    if (!has_address(node) && !std::ranges::contains(running->nodes, node)) {
      return !node.name.empty() ? node.name : node.id ? "node " + to_string(*node.id) : "a node";
    }
  }
  return std::nullopt;
}

}  // namespace corosync_exporter::model
