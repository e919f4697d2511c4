// SPDX-License-Identifier: Apache-2.0
// Mistakes in the node list that corosync accepts: entries that share what must be unique, loopback
// addresses, and files that would cut a member off.
//
// Pure. No name is resolved: the addresses of names are those that corosync reports.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "model/facts.h"
#include "model/running_configuration.h"
#include "model/view.h"

namespace corosync_exporter::model {

// Compares each pair of entries, so its result is kept in RunningConfiguration.
[[nodiscard]] std::optional<ListedTwice> find_listed_twice(const std::vector<ListedNode>& nodes);

// That result for the file, or for what was loaded; or else an address that knet has for two nodes,
// however the list spells it. Empty if there is neither, and while the configuration is unknown.
[[nodiscard]] std::optional<ListedTwice> listed_twice(const View& view);

// A clause that can follow "because", such as "the node list has the name node4 twice (ids 5 and
// 4)". It contains text of corosync.conf.
[[nodiscard]] std::string reason_of(const ListedTwice& twice);

struct OtherEntry {
  std::string host_name{};
  NodeId id{};
  bool operator==(const OtherEntry&) const = default;
};
// The entry of another node that corosync would take for its own, by one of this machine's names.
[[nodiscard]] std::optional<OtherEntry> mistaken_for(const View& view,
                                                     const std::vector<std::string>& host_names);

struct LoopbackLink {
  std::string node{};  // its name
  LinkNumber link = 0;
  std::string configured{};  // a host name, or the same as `address`
  std::string address{};
};
// The first link of the node list that has a loopback address on this machine.
[[nodiscard]] std::optional<LoopbackLink> loopback_link(const std::vector<ListedNode>& nodes);
// The same for the loaded list, with the addresses that knet has.
[[nodiscard]] std::optional<LoopbackLink> loopback_link(const View& view);

// Whether corosync.conf has no entry with a member's id and one of its working links. False if the
// file or the members are unknown, and in a cluster without a node list.
[[nodiscard]] bool file_lacks_a_member(const View& view);
// Whether it leaves a member only links that are down now, so that a restart would not help either.
[[nodiscard]] bool file_keeps_only_dead_links(const View& view);
// The first node that an edit of the node list leaves without any address, in words. That node
// cannot start, but `corosync -t` refuses the file only there, and the node may be off. An entry
// that corosync has already loaded without an address does not count, unless a rejected reload
// hides that.
[[nodiscard]] std::optional<std::string> node_left_without_address(const View& view);

}  // namespace corosync_exporter::model
