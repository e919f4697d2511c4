// SPDX-License-Identifier: Apache-2.0
#include "config/in_force.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <utility>

#include "config/defaults.h"
#include "config/key_values.h"
#include "config/known_keys.h"
#include "model/qnetd_host.h"

namespace corosync_exporter::config {
namespace {

using std::string_view;

constexpr auto of_crypto = std::to_array<string_view>(
    {"secauth", "crypto_cipher", "crypto_hash", "crypto_model", "keyfile", "key"});
// The options that votequorum reads only at its start: votequorum_readconfig in exec/votequorum.c.
constexpr auto of_votequorums_start = std::to_array<string_view>(
    {"provider", "wait_for_all", "last_man_standing", "last_man_standing_window",
     "auto_tie_breaker", "auto_tie_breaker_node", "allow_downscale", "expected_votes_tracking"});
// The keys that a reload can delete from cmap, but cannot set: remove_ro_entries in exec/cfg.c.
constexpr auto refused_by_reloads =
    std::to_array<string_view>({"version", "ip_version", "rrp_mode", "netmtu", "ip_dscp",
                                "transport", "cluster_name", "provider"});
// The settings that a reload writes into cmap, and whose value in force nothing shows.
constexpr auto unobservable = std::to_array<string_view>(
    {"link_mode", "ttl", "heartbeat_failures_allowed", "max_network_delay",
     "last_man_standing_window", "expected_votes_tracking"});
// The same, but `corrected` can often observe them.
constexpr auto observable = std::to_array<string_view>(
    {"mcastport", "mcastaddr", "broadcast", "bindnetaddr", "auto_tie_breaker_node"});

// Before the copies that corosync makes of some settings.
constexpr string_view copy_prefix = "runtime.config.";

// Whether it is the key of one of these settings, and not of its copy.
template <class Names>
bool has_name(string_view key, const Names& names) {
  return !key.starts_with(copy_prefix) && std::ranges::contains(names, name_in(key));
}

// Before 3.1, corosync treats the settings of encryption like those of refused_by_reloads.
bool is_refused_by_reloads(const InForce& state, string_view key) {
  return has_name(key, refused_by_reloads) || (!state.reloads_crypto && has_name(key, of_crypto));
}

// A default is in no doubt: that would be true of each line that a file lacks. Encryption is the
// exception, because corosync 2 turns it on when a line is removed.
bool is_in_doubt(const InForce& state, const std::string& key) {
  const bool is_lost = is_refused_by_reloads(state, key) && !state.loaded.contains(key);
  if (!is_lost && !has_name(key, unobservable) && !has_name(key, observable)) {
    return false;
  }
  Keys without = state.keys;
  without.erase(key);
  return has_name(key, of_crypto) || !has_same_effect(state, without, key);
}

std::string transport_of(const InForce& state) {
  return value_of(state.keys, "totem.transport", state.dialect).value_or("");
}

// A file may give totem.ip_dscp as a name, such as af41, but cmap has its number (get_dscp_value in
// exec/coroparse.c, from 3.1.10 on).
long dscp_of(const std::string& text) {
  constexpr long expedited = 46;
  constexpr long per_class = 8;
  if (text.starts_with("cs") || text.starts_with("af")) {
    const std::string digits = text.substr(2) + "00";
    return (digits[0] - '0') * per_class + (digits[1] - '0') * 2L;
  }
  return text == "ef" ? expedited : std::strtol(text.c_str(), nullptr, 0);
}

// Whether the key, an mcastaddr, may stand for this group. Its default has the family of the node's
// address, which a name does not show. So both defaults count; a new family shows in the addresses.
bool may_be_group(const Keys& keys, string_view key, const std::string& group) {
  const auto is_it = [&](const std::string& one) { return model::is_equal_host(one, group); };
  const auto written = text_in(keys, key);
  return written ? is_it(*written)
                 : std::ranges::any_of(default_groups(keys, link_of(key).value_or(0)), is_it);
}

// Gives the key this value. If that is its default, the key is left out, as most files do.
void set(InForce& state, const std::string& key, const std::string& value) {
  if (value_of(state.keys, key, state.dialect) != value) {
    state.keys.erase(key);
  }
  if (value_of(state.keys, key, state.dialect) != value) {
    state.keys[key] = value;
  }
}

void set_unknown(InForce& state, const std::string& key) {
  state.keys[key] = "unknown";
  state.unknown.insert(key);
}

// The multicast groups that corosync may use. With the transport udp, it binds the group's address
// and port, and the node's own address with the port below that one.
std::vector<kernel::UdpSocket> groups_among(const std::vector<kernel::UdpSocket>& bound) {
  std::vector<kernel::UdpSocket> groups;
  std::ranges::copy_if(bound, std::back_inserter(groups), [&](const kernel::UdpSocket& group) {
    return group.is_group && std::ranges::any_of(bound, [&](const kernel::UdpSocket& one) {
             return !one.is_group && one.port + 1 == group.port;
           });
  });
  return groups;
}

// A reload never changes totem.transport in cmap, but deletes that key if its line is gone. Then
// corosync's sockets show the transport.
void correct_transport(InForce& state, const Observed& observed) {
  const std::string key = "totem.transport";
  if (state.has_seen_start || state.keys.contains(key) || observed.is_knet == true) {
    return;
  }
  if (observed.bound && observed.is_knet == false) {
    set(state, key, groups_among(*observed.bound).empty() ? "udpu" : "udp");
  } else if (observed.is_knet == false && state.dialect == Dialect::v3) {
    set_unknown(state, key);
  }
}

// Corosync 2 sets its rings up only at its start, but a reload changes their addresses in cmap.
void correct_rings(InForce& state, int rings) {
  if (rings > 1 && !has_link(state.keys, 1)) {
    state.keys[link_prefix(1) + "bindnetaddr"] = "unknown";
  } else if (rings == 1) {
    for (const Address& address : addresses_in(state.keys)) {
      if (address.link > 0) {
        state.keys.erase(address.key);
      }
    }
    std::erase_if(state.keys, [](const auto& one) { return link_of(one.first) > 0; });
  }
}

void correct_group(InForce& state, const std::string& prefix,
                   const std::vector<kernel::UdpSocket>& groups) {
  const auto value = [&](const char* name) {
    return value_of(state.keys, prefix + name, state.dialect).value_or("");
  };
  const auto is_configured = [&](const kernel::UdpSocket& group) {
    const bool has_address = broadcasts(state.keys)
                                 ? group.address == "255.255.255.255"
                                 : may_be_group(state.keys, prefix + "mcastaddr", group.address);
    return has_address && std::to_string(group.port) == value("mcastport");
  };
  if (groups.empty()) {
    return;
  }
  for (const char* const name : {"broadcast", "mcastaddr", "mcastport"}) {
    state.unproven.erase(prefix + name);
  }
  if (std::ranges::any_of(groups, is_configured)) {
    return;
  }
  if (groups.size() == 1) {
    set(state, prefix + "broadcast", groups.front().address == "255.255.255.255" ? "yes" : "no");
    set(state, prefix + "mcastaddr", groups.front().address);
    set(state, prefix + "mcastport", std::to_string(groups.front().port));
  } else {
    set_unknown(state, prefix + "mcastaddr");
  }
}

// Finds the port of a link among the bound ones. The kernel does not say which program has a
// socket. So this takes the remembered, the loaded or the default port, the first one that is
// bound.
void correct_port(InForce& state, int link, const std::string& address,
                  const std::vector<kernel::UdpSocket>& bound) {
  const std::string prefix = link_prefix(link);
  const std::string key = prefix + "mcastport";
  const auto loaded = value_of(state.loaded, key, state.dialect);
  // Knet binds no port while its node is the only one. It binds the loaded port once a peer is
  // added.
  if (transport_of(state) == "knet" && addresses_on(state.loaded, link) == 1) {
    set(state, key, loaded.value_or(""));
    state.unproven.erase(key);
    return;
  }
  std::set<std::optional<std::string>> ports;
  for (const kernel::UdpSocket& socket : bound) {
    if (model::is_equal_host(socket.address, address)) {
      ports.insert(std::to_string(socket.port));
    }
  }
  if (ports.empty() || text_in(state.keys, prefix + "knet_transport") == "sctp") {
    return;
  }
  const auto usual = default_of(state.keys, key, state.dialect);
  for (const auto& port : {value_of(state.keys, key, state.dialect), loaded, usual}) {
    if (ports.contains(port)) {
      set(state, key, port.value());
      if (port == usual || !ports.contains(usual)) {
        state.unproven.erase(key);
      }
      return;
    }
  }
  set_unknown(state, key);
}

// Without a node list, corosync binds its port to the own address that fits bindnetaddr.
void prove_networks(InForce& state, const Observed& observed) {
  for (const auto& [link, address] : observed.in_network) {
    const std::string prefix = link_prefix(link);
    for (const auto& socket : observed.bound.value_or(std::vector<kernel::UdpSocket>{})) {
      if (model::is_equal_host(socket.address, address) &&
          std::to_string(socket.port) ==
              value_of(state.keys, prefix + "mcastport", state.dialect)) {
        state.unproven.erase(prefix + "bindnetaddr");
        state.unproven.erase(prefix + "mcastport");
      }
    }
  }
}

// The detail of an option that is off needs no proof.
void prove_options(InForce& state, const Observed& observed) {
  const std::string node = "quorum.auto_tie_breaker_node";
  if (value_of(state.keys, "quorum.auto_tie_breaker", state.dialect) == "0" ||
      (observed.tie_breaker == model::TieBreaker::Kind::highest &&
       text_in(state.keys, node) == "highest")) {
    state.unproven.erase(node);
  }
  if (value_of(state.keys, "quorum.last_man_standing", state.dialect) == "0") {
    state.unproven.erase("quorum.last_man_standing_window");
  }
  if (value_of(state.keys, "totem.heartbeat_failures_allowed", state.dialect) == "0") {
    state.unproven.erase("totem.max_network_delay");
  }
}

// Whether a node has more than one vote. Votequorum turns last_man_standing off when it meets such
// a node, and would do so again after a restart.
bool has_weighted_node(const Keys& loaded, const model::Votes& votes) {
  const auto is_listed = [](const auto& node) {
    return number_in(node.second, "quorum_votes") > 1U;
  };
  const auto is_met = [](const auto& node) { return node.second.votes > 1; };
  return std::ranges::any_of(nodes_in(loaded), is_listed) ||
         std::ranges::any_of(votes.nodes, is_met);
}

void correct_flags(InForce& state, const model::Votes& votes, bool is_tie_breaker_due) {
  const auto correct = [&](const std::string& key, bool is_on) {
    if ((value_of(state.keys, key, state.dialect) != "0") != is_on) {
      set(state, key, is_on ? "1" : "0");
    }
  };
  set(state, "quorum.provider", "corosync_votequorum");
  if (votes.last_man_standing || !has_weighted_node(state.loaded, votes)) {
    correct("quorum.last_man_standing", votes.last_man_standing);
  }
  correct("quorum.allow_downscale", votes.allow_downscale);
  if (votes.auto_tie_breaker || is_tie_breaker_due) {
    correct("quorum.auto_tie_breaker", votes.auto_tie_breaker);
  }
  // An older corosync 2 keeps wait_for_all on after a reload has removed two_node. That does no
  // harm, so the flag counts there only if a file names it.
  if (state.dialect == Dialect::v3 || state.keys.contains("quorum.wait_for_all") ||
      state.loaded.contains("quorum.wait_for_all")) {
    correct("quorum.wait_for_all", votes.wait_for_all);
  }
}

// Whether it is known that a reload puts `next`'s value of the key into force.
bool is_reloadable(const InForce& state, const Keys& next, string_view key) {
  if (key.starts_with(copy_prefix)) {
    return is_reloaded_in_totem(name_in(key));
  }
  if (!key.starts_with("totem.")) {
    return !key.starts_with("quorum.") || key.starts_with("quorum.device.") ||
           !has_name(key, of_votequorums_start);
  }
  const bool is_knet = transport_of(state) == "knet";
  const auto link = link_of(key);
  const bool is_of_a_new_or_removed_link =
      link && !(has_link(state.keys, *link) && has_link(next, *link));
  return is_reloaded_in_totem(name_in(key)) || (is_knet && is_of_a_new_or_removed_link) ||
         (is_knet && state.reloads_crypto && has_name(key, of_crypto));
}

}  // namespace

bool needs_restart(const InForce& state, const Keys& next, string_view key) {
  const bool is_known = default_of(next, key, state.dialect) || link_of(key) ||
                        has_name(key, refused_by_reloads) || has_name(key, of_crypto);
  // If corosync has started without this line, each reload gives it the value of two_node.
  const auto is_default = [&](const Keys& keys) {
    return value_of(keys, key, state.dialect) == default_of(keys, key, state.dialect);
  };
  const bool may_follow =
      key == "quorum.wait_for_all" && is_default(state.keys) && is_default(next);
  return is_known && !may_follow && !is_reloadable(state, next, key);
}

bool is_settable(string_view key) {
  return (key.starts_with("totem.") && is_reloaded_in_totem(name_in(key))) ||
         key == "quorum.expected_votes" || key == "quorum.two_node" || key == "quorum.votes" ||
         key.starts_with("quorum.device.");
}

bool has_same_effect(const InForce& state, const Keys& next, string_view key) {
  const auto now = value_of(state.keys, key, state.dialect);
  const auto then = value_of(next, key, state.dialect);
  const string_view name = name_in(key);
  if (name == "ip_dscp") {
    return dscp_of(now.value_or("0")) == dscp_of(then.value_or("0"));
  }
  if (name == "mcastaddr" && now && then &&
      (may_be_group(next, key, *now) || may_be_group(state.keys, key, *then))) {
    return true;
  }
  // These settings have no effect of their own. secauth only selects the defaults of cipher and
  // hash, only pcs reads cluster_uuid, and corosync writes local_node_pos itself.
  constexpr auto harmless =
      std::to_array<string_view>({"secauth", "cluster_uuid", "local_node_pos"});
  return now == then || has_name(key, harmless) || is_unused(state.keys, key, state.dialect) ||
         is_unused(next, key, state.dialect);
}

InForce after_loading(InForce state, const Keys& loaded) {
  state.loaded = loaded;
  if (state.keys.empty()) {
    state.keys = loaded;
    for (const auto& [key, value] : loaded) {
      if (!state.has_seen_start && has_name(key, unobservable) &&
          value != default_of(loaded, key, state.dialect) &&
          !is_unused(loaded, key, state.dialect)) {
        state.unknown.insert(key);
      }
    }
    if (!state.has_seen_start) {
      state.unproven = keys_in_doubt(state);
    }
    return state;
  }
  InForce next = state;
  next.keys = loaded;
  Keys all = loaded;
  all.insert(state.keys.begin(), state.keys.end());
  for (const auto& [key, value] : all) {
    if (is_reloadable(state, loaded, key)) {
      next.unknown.erase(key);
      next.unproven.erase(key);
    } else if (!has_same_effect(state, loaded, key) || key == "totem.secauth") {
      next.keys.erase(key);
      if (const auto kept = text_in(state.keys, key)) {
        next.keys[key] = *kept;
      }
    }
  }
  return next;
}

InForce corrected(InForce state, const Observed& observed) {
  correct_transport(state, observed);
  if (observed.rings) {
    correct_rings(state, *observed.rings);
  }
  const std::string transport = transport_of(state);
  if (state.dialect == Dialect::v3 && transport != "knet" &&
      value_of(state.keys, "totem.crypto_hash", state.dialect) != "none") {
    for (const string_view name : of_crypto) {
      state.keys.erase("totem." + std::string{name});
    }
  }
  for (int link = 0; observed.bound && link < most_links; ++link) {
    const auto address = observed.own_addresses.find(static_cast<model::LinkNumber>(link));
    if (transport == "udp" && has_link(state.keys, link) && !state.has_seen_start) {
      correct_group(state, link_prefix(link), groups_among(*observed.bound));
    } else if (transport != "udp" && address != observed.own_addresses.end()) {
      correct_port(state, link, address->second, *observed.bound);
    }
  }
  if (observed.votes) {
    correct_flags(state, *observed.votes, observed.is_tie_breaker_due);
  }
  prove_networks(state, observed);
  prove_options(state, observed);
  return state;
}

// A line that cmap has lost looks like a new line that no reload could apply. So a line counts as
// lost only if it was there when the exporter first saw the file. The transport and the provider
// are left out, because `corrected` observes them.
InForce with_lines_put_back(InForce state, const Keys& file) {
  if (!state.may_have_lost_lines || !state.first_file) {
    return state;
  }
  for (const auto& [key, value] : file) {
    if (is_refused_by_reloads(state, key) && key.starts_with("totem.") &&
        key != "totem.transport" && text_in(*state.first_file, key) == value &&
        !state.keys.contains(key)) {
      state.keys.emplace(key, key == "totem.ip_dscp" ? std::to_string(dscp_of(value)) : value);
      if (is_in_doubt(state, key)) {
        state.unproven.insert(key);
      }
    }
  }
  return state;
}

InForce without_memory(const InForce& state) {
  return after_loading({.dialect = state.dialect,
                        .reloads_crypto = state.reloads_crypto,
                        .has_seen_start = !state.was_reloaded,
                        .was_reloaded = state.was_reloaded},
                       state.loaded);
}

bool awaits_observation(const InForce& state) {
  return !std::ranges::all_of(state.unknown,
                              [](string_view key) { return has_name(key, unobservable); });
}

std::set<std::string> keys_in_doubt(const InForce& state) {
  Keys keys = state.keys;
  const Keys crypto{{"totem.secauth", ""}, {"totem.crypto_cipher", ""}, {"totem.crypto_hash", ""}};
  const auto is_written = [&](const auto& one) { return state.keys.contains(one.first); };
  if (state.has_seen_start) {  // the memory also knows which lines were not there
    keys.insert(crypto.begin(), crypto.end());
  } else if (state.dialect == Dialect::v2 && std::ranges::none_of(crypto, is_written)) {
    keys.emplace("totem.secauth", "");
  }
  std::set<std::string> in_doubt;
  for (const auto& [key, value] : keys) {
    if (is_in_doubt(state, key)) {
      in_doubt.insert(key);
    }
  }
  return in_doubt;
}

std::optional<model::Crypto> crypto_of(const InForce& state) {
  const bool is_guessed =
      std::ranges::any_of(state.unproven, [](string_view key) { return has_name(key, of_crypto); });
  return is_guessed ? std::nullopt : crypto_in(state.keys, state.dialect, !state.has_seen_start);
}

Keys last_file(const InForce& state) {
  Keys keys = state.loaded;
  for (const auto& [key, value] : state.keys) {
    if (is_refused_by_reloads(state, key)) {
      keys.emplace(key, value);
    }
  }
  return keys;
}

}  // namespace corosync_exporter::config
