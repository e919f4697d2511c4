// SPDX-License-Identifier: Apache-2.0
#include "config/in_force.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <utility>

#include "base/parse_number.h"

namespace corosync_exporter::config {
namespace {

using std::string_view;

// totem_volatile_config_read in corosync's exec/totemconfig.c, and totemknet_refresh_config.
constexpr auto reloaded_in_totem =
    std::to_array<string_view>({"token",
                                "token_coefficient",
                                "token_warning",
                                "token_retransmit",
                                "hold",
                                "token_retransmits_before_loss_const",
                                "join",
                                "send_join",
                                "consensus",
                                "merge",
                                "downcheck",
                                "fail_recv_const",
                                "seqno_unchanged_const",
                                "heartbeat_failures_allowed",
                                "max_network_delay",
                                "window_size",
                                "max_messages",
                                "miss_count_const",
                                "block_unlisted_ips",
                                "cancel_token_hold_on_retransmit",
                                "rrp_token_expired_timeout",
                                "rrp_problem_count_timeout",
                                "rrp_problem_count_threshold",
                                "rrp_problem_count_mcast_threshold",
                                "rrp_autorecovery_check_timeout",
                                "config_version",
                                "knet_pmtud_interval",
                                "knet_mtu",
                                "knet_compression_model",
                                "knet_compression_level",
                                "knet_compression_threshold",
                                "knet_link_priority",
                                "knet_ping_interval",
                                "knet_ping_timeout",
                                "knet_ping_precision",
                                "knet_pong_count"});
constexpr auto of_crypto = std::to_array<string_view>(
    {"secauth", "crypto_cipher", "crypto_hash", "crypto_model", "keyfile", "key"});
// votequorum_readconfig in exec/votequorum.c.
constexpr auto of_votequorums_start = std::to_array<string_view>(
    {"provider", "wait_for_all", "last_man_standing", "last_man_standing_window",
     "auto_tie_breaker", "auto_tie_breaker_node", "allow_downscale", "expected_votes_tracking"});
// These reach cmap with a reload, and nothing shows whether they act.
constexpr auto unobservable = std::to_array<string_view>(
    {"link_mode", "ttl", "last_man_standing_window", "expected_votes_tracking"});

string_view name_in(string_view key) { return key.substr(key.rfind('.') + 1); }

template <class Names>
bool has_name(string_view key, const Names& names) {
  return std::ranges::find(names, name_in(key)) != names.end();
}

std::optional<int> link_of(string_view key) {
  constexpr string_view prefix = "totem.interface.";
  return key.starts_with(prefix) ? parse_number<int>(key.substr(prefix.size(), 1)) : std::nullopt;
}

std::string transport_of(const InForce& state) {
  return value_of(state.keys, "totem.transport", state.dialect).value_or("");
}

// From 3.1.9 on, cmap has totem.ip_dscp as a number (get_dscp_value in exec/coroparse.c).
long dscp_of(const std::string& text) {
  constexpr long expedited = 46;
  constexpr long per_class = 8;
  if (text.starts_with("cs") || text.starts_with("af")) {
    const std::string digits = text.substr(2) + "00";
    return (digits[0] - '0') * per_class + (digits[1] - '0') * 2L;
  }
  return text == "ef" ? expedited : std::strtol(text.c_str(), nullptr, 0);
}

// Leaves a default unwritten, as it probably was.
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

// With udp, corosync binds a group's address, and its own with that port and the one below.
std::vector<kernel::UdpSocket> groups_among(const std::vector<kernel::UdpSocket>& bound) {
  std::vector<kernel::UdpSocket> groups;
  std::ranges::copy_if(bound, std::back_inserter(groups), [&](const kernel::UdpSocket& group) {
    return group.is_group && std::ranges::any_of(bound, [&](const kernel::UdpSocket& one) {
             return !one.is_group && one.port + 1 == group.port;
           });
  });
  return groups;
}

// A reload changes no transport that cmap has, but it deletes one whose line is gone.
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

void correct_group(InForce& state, const std::string& prefix,
                   const std::vector<kernel::UdpSocket>& groups) {
  const auto is_configured = [&](const kernel::UdpSocket& group) {
    return group.address == value_of(state.keys, prefix + "mcastaddr", state.dialect) &&
           std::to_string(group.port) == value_of(state.keys, prefix + "mcastport", state.dialect);
  };
  if (groups.size() == 1) {
    set(state, prefix + "mcastaddr", groups.front().address);
    set(state, prefix + "mcastport", std::to_string(groups.front().port));
  } else if (!groups.empty() && std::ranges::none_of(groups, is_configured)) {
    set_unknown(state, prefix + "mcastaddr");
  }
}

// The kernel does not say whose a port is. So the configured one holds while anybody has it.
void correct_port(InForce& state, const std::string& prefix, const std::string& address,
                  const std::vector<kernel::UdpSocket>& bound) {
  const std::string key = prefix + "mcastport";
  std::set<std::optional<std::string>> ports;
  for (const kernel::UdpSocket& socket : bound) {
    if (socket.address == address) {
      ports.insert(std::to_string(socket.port));
    }
  }
  if (ports.empty() || ports.contains(value_of(state.keys, key, state.dialect)) ||
      text_in(state.keys, prefix + "knet_transport") == "sctp") {
    return;
  }
  if (ports.contains(value_of({}, key, state.dialect))) {
    state.keys.erase(key);
  } else {
    set_unknown(state, key);
  }
}

void correct_flags(InForce& state, const model::Votes& votes, bool is_tie_breaker_due) {
  const auto correct = [&](const std::string& key, bool is_on) {
    if ((value_of(state.keys, key, state.dialect) != "0") != is_on) {
      set(state, key, is_on ? "1" : "0");
    }
  };
  set(state, "quorum.provider", "corosync_votequorum");
  correct("quorum.last_man_standing", votes.last_man_standing);
  correct("quorum.allow_downscale", votes.allow_downscale);
  if (votes.auto_tie_breaker || is_tie_breaker_due) {
    correct("quorum.auto_tie_breaker", votes.auto_tie_breaker);
  }
  // Corosync 2 keeps what two_node implied at its start, which does no harm.
  if (state.dialect == Dialect::v3 || state.keys.contains("quorum.wait_for_all")) {
    correct("quorum.wait_for_all", votes.wait_for_all);
  }
}

}  // namespace

bool is_reloadable(const InForce& state, const Keys& next, string_view key) {
  if (!key.starts_with("totem.")) {
    return !key.starts_with("quorum.") || key.starts_with("quorum.device.") ||
           !has_name(key, of_votequorums_start);
  }
  const bool is_knet = transport_of(state) == "knet";
  const auto link = link_of(key);
  const bool is_of_a_new_or_removed_link =
      link && !(has_link(state.keys, *link) && has_link(next, *link));
  return has_name(key, reloaded_in_totem) || (is_knet && is_of_a_new_or_removed_link) ||
         (is_knet && state.reloads_crypto && has_name(key, of_crypto));
}

bool has_same_effect(const InForce& state, const Keys& next, string_view key) {
  const auto now = value_of(state.keys, key, state.dialect);
  const auto then = value_of(next, key, state.dialect);
  const string_view name = name_in(key);
  if (name == "ip_dscp") {
    return dscp_of(now.value_or("0")) == dscp_of(then.value_or("0"));
  }
  // With a node list, corosync writes bindnetaddr itself.
  const bool is_unused = (name == "mcastaddr" && transport_of(state) != "udp") ||
                         (name == "bindnetaddr" && next.contains("nodelist.node.0.ring0_addr"));
  const bool follows_two_node =
      name == "wait_for_all" && !state.keys.contains(key) && !next.contains(key);
  // secauth counts through the cipher and the hash. Only pcs reads cluster_uuid.
  constexpr auto harmless = std::to_array<string_view>(
      {"secauth", "cluster_uuid", "local_node_pos", "linknumber", "ringnumber"});
  return now == then || is_unused || follows_two_node || has_name(key, harmless);
}

InForce after_loading(InForce state, const Keys& loaded) {
  if (state.keys.empty()) {
    state.keys = loaded;
    for (const auto& [key, value] : loaded) {
      if (!state.has_seen_start && has_name(key, unobservable) &&
          value != value_of({}, key, state.dialect)) {
        state.unknown.insert(key);
      }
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
      correct_port(state, link_prefix(link), address->second, *observed.bound);
    }
  }
  if (observed.votes && !state.has_seen_start) {
    correct_flags(state, *observed.votes, observed.is_tie_breaker_due);
  }
  // A start of corosync 2 writes these for any transport, and a reload deletes them.
  for (int link = 0; state.dialect == Dialect::v2 && has_link(state.keys, link); ++link) {
    for (const std::string& key :
         {link_prefix(link) + "mcastaddr", link_prefix(link) + "mcastport"}) {
      state.keys.emplace(key, value_of(state.keys, key, state.dialect).value_or(""));
    }
  }
  return state;
}

}  // namespace corosync_exporter::config
