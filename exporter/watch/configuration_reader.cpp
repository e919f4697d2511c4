// SPDX-License-Identifier: Apache-2.0
#include "watch/configuration_reader.h"

#include <corosync/cfg.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <iterator>
#include <string>
#include <string_view>
#include <utility>

#include "base/parse_number.h"
#include "model/node_list.h"
#include "watch/cmap_keys.h"
#include "watch/configuration_checksum.h"
#include "watch/corosync2_keys.h"

namespace corosync_exporter::watch {

using namespace model;

namespace {

constexpr const char* device_prefix = "quorum.device.";
constexpr const char* reload_key = "config.totemconfig_reload_in_progress";

// If one of these keys changes, all parts that `current` keeps are read again.
//
// NEVER add a prefix of quorum.cancel_wait_for_all, such as "quorum.": corosync would crash when
// somebody cancels wait_for_all (`pcs quorum unblock`). votequorum resets that key while it is
// being notified of it, which frees the value that later trackers get (votequorum.c:
// votequorum_refresh_config, in all versions). The same is true of "resources." and "runtime.".
constexpr std::array tracked_prefixes{"totem.",
                                      "nodelist.",
                                      "runtime.config.totem.",
                                      device_prefix,
                                      reload_key,
                                      "quorum.allow_downscale",
                                      "quorum.auto_tie_breaker",
                                      "quorum.expected_votes",
                                      "quorum.last_man_standing",
                                      "quorum.two_node",
                                      "quorum.wait_for_all"};

// "nodelist.node.N." for each node. Positions have no gaps (coroparse.c), and each node has an id
// or an address. Not listed, see compared_node_fields.
std::vector<std::string> node_prefixes(CmapReader& cmap) {
  std::vector<std::string> prefixes;
  for (;;) {
    std::string prefix = "nodelist.node." + std::to_string(prefixes.size()) + ".";
    if (!cmap.text_of_any(prefix + "nodeid") && !cmap.text_of_any(prefix + "ring0_addr")) {
      return prefixes;
    }
    prefixes.push_back(std::move(prefix));
  }
}

std::vector<std::string> read_addresses(CmapReader& cmap, const std::string& node_prefix) {
  std::vector<std::string> addresses;
  for (int link = 0; link < CFG_MAX_LINKS; ++link) {
    if (auto address = cmap.text(node_prefix + "ring" + std::to_string(link) + "_addr")) {
      addresses.push_back(std::move(*address));
    }
  }
  return addresses;
}

std::map<NodeId, NodeConfiguration> read_nodelist(CmapReader& cmap, Generation generation) {
  std::map<NodeId, NodeConfiguration> nodes;
  for (const std::string& prefix : node_prefixes(cmap)) {
    std::optional<NodeId> found;
    if (const auto number = cmap.number(prefix + "nodeid")) {
      found = NodeId{static_cast<std::uint32_t>(*number)};
    } else if (generation == Generation::v2) {
      found = corosync2::read_generated_id(cmap, prefix);
      if (!found) {
        return {};  // with a part of the list, the other nodes would never count as missing
      }
    }
    if (found) {
      const NodeId id = *found;
      auto name = cmap.text(prefix + "name").value_or("");
      if (name.empty()) {  // Prometheus would drop the label
        name = cmap.text(prefix + "ring0_addr").value_or(to_string(id));
      }
      nodes[id] = {
          .name = std::move(name),
          .configured = true,
          .votes = static_cast<std::uint32_t>(cmap.number(prefix + "quorum_votes").value_or(1)),
          .addresses = read_addresses(cmap, prefix)};
    }
  }
  return nodes;
}

// Like votequorum, takes a quorum device as configured if it has a model (votequorum.c).
std::optional<DeviceConfiguration> read_device(CmapReader& cmap) {
  const std::string prefix = device_prefix;
  auto model = cmap.text(prefix + "model").value_or("");
  if (model.empty()) {
    return std::nullopt;
  }
  DeviceConfiguration device{.model = std::move(model),
                             .host = cmap.text(prefix + "net.host").value_or(""),
                             .algorithm = cmap.text(prefix + "net.algorithm").value_or("")};
  const auto timeout = [&](const char* key, std::chrono::milliseconds by_default) {
    const auto count = parse_number<std::uint32_t>(cmap.text_of_any(prefix + key).value_or(""));
    return count ? std::chrono::milliseconds{*count} : by_default;
  };
  device.timeout = timeout("timeout", device.timeout);
  device.sync_timeout = timeout("sync_timeout", device.sync_timeout);
  if (cmap.text(prefix + "heuristics.mode").value_or("off") != "off") {
    device.heuristics_timeout = timeout("heuristics.sync_timeout", device.sync_timeout / 2);
  }
  return device;
}

bool read_has_version(CmapReader& cmap) {
  return cmap.number("totem.config_version").value_or(0) != 0;
}

// A node that is not in the nodelist: it was removed, or the cluster has no nodelist.
NodeConfiguration read_unlisted_node(CmapReader& cmap, Generation generation, NodeId id) {
  const auto addresses = cmap.text(members_prefix(generation) + to_string(id) + ".ip");
  const auto address = addresses ? first_address(*addresses) : std::nullopt;
  if (!address) {
    return {.name = to_string(id)};
  }
  return {.name = std::string{*address}, .addresses = {std::string{*address}}};
}

std::vector<std::string> read_link_transports(CmapReader& cmap) {
  std::vector<std::string> transports;
  for (int link = 0; link < CFG_MAX_LINKS; ++link) {
    const std::string key = "totem.interface." + std::to_string(link) + ".knet_transport";
    transports.push_back(cmap.text(key).value_or("udp"));
  }
  return transports;
}

// Applies the same rules as corosync (totem_get_crypto in totemconfig.c).
std::optional<Crypto> read_crypto(CmapReader& cmap, Generation generation) {
  if (generation == Generation::v2) {
    return corosync2::read_crypto(cmap);
  }
  const auto secauth = cmap.text("totem.secauth");
  const auto cipher = cmap.text("totem.crypto_cipher");
  const auto hash = cmap.text("totem.crypto_hash");
  const std::string model = cmap.text("totem.crypto_model").value_or("nss");
  if (!secauth && !cipher) {  // versions differ in their default
    if (!hash || hash == "none") {
      return std::nullopt;
    }
    // knet counts signed packets as encrypted ones, so its statistics do not show the cipher.
    return Crypto{.model = model, .cipher = "unknown", .hash = *hash};
  }
  const bool secure = secauth == "on";
  Crypto crypto{.cipher = cipher.value_or(secure ? "aes256" : "none")};
  crypto.hash = hash.value_or(secure || crypto.cipher != "none" ? "sha256" : "none");
  const bool has_none = crypto.cipher == "none" && crypto.hash == "none";
  crypto.model = has_none ? "none" : model;
  return crypto;
}

// corosync.conf(5)
std::string default_transport(Generation generation) {
  return generation == Generation::v2 ? "udp" : "knet";
}

std::uint64_t read_checksum(CmapReader& cmap, Generation generation) {
  std::map<std::string, std::string> values{{"totem.transport", default_transport(generation)}};
  const auto read = [&](const std::string& key) {
    if (const auto value = cmap.text_of_any(key)) {
      values[key] = *value;
    }
  };
  for (const char* const key : compared_quorum_keys) {
    read(key);
  }
  for (const std::string& node : node_prefixes(cmap)) {
    for (const char* const field : compared_node_fields) {
      read(node + field);
    }
  }
  for (const char* const prefix : compared_prefixes) {
    for (const std::string& key : cmap.keys(prefix)) {
      if (is_compared(key)) {
        read(key);
      }
    }
  }
  return checksum_of(values);
}

// Unknown before the first reload. Corosync does not answer during a reload, so no reading can see
// one in progress. But if corosync cannot parse corosync.conf, it leaves that key at 1 (cfg.c). A
// message means that a part of the new configuration is not in force (corosync-cfgtool.c).
std::optional<bool> read_last_reload(CmapReader& cmap) {
  if (cmap.number(reload_key) == 1U) {
    return false;
  }
  const auto status = cmap.text_of_any("config.reload_status");
  if (!status) {
    return std::nullopt;
  }
  return status == std::to_string(CS_OK) && !cmap.text_of_any("config.reload_error_message");
}

// The messages of corosync-cfgtool -R that this node has received
// (MESSAGE_REQ_EXEC_CFG_RELOAD_CONFIG in cfg.c).
std::optional<std::uint64_t> read_reloads(CmapReader& cmap) {
  return cmap.number("runtime.services.cfg.3.rx");
}

Settings read_settings(CmapReader& cmap, Generation generation) {
  using std::chrono::milliseconds;
  return {.token_timeout = cmap.duration<milliseconds>("runtime.config.totem.token"),
          .consensus_timeout = cmap.duration<milliseconds>("runtime.config.totem.consensus"),
          .version = cmap.number("totem.config_version"),
          .crypto = read_crypto(cmap, generation),
          .checksum = read_checksum(cmap, generation),
          .last_reload_succeeded = read_last_reload(cmap),
          .reloads = read_reloads(cmap)};
}

// votequorum reads the setting only when corosync starts, but a reload changes the key. If a tie
// breaker is in force, its kind has a key of its own (atb_type in votequorum.c). A list of nodes
// has none, nor has a tie breaker that is off until the number of votes is even. So both are
// unknown if there was a reload before: only that creates config.reload_status, from 3.1 on
// (cfg.c).
TieBreaker read_tie_breaker(CmapReader& cmap, Generation generation) {
  constexpr std::uint64_t lowest = 1;
  constexpr std::uint64_t highest = 2;
  const auto kind = cmap.number("runtime.votequorum.atb_type");
  if (kind == lowest) {
    return {.kind = TieBreaker::Kind::lowest};
  }
  if (kind == highest) {
    return {.kind = TieBreaker::Kind::highest};
  }
  if (generation == Generation::v3_1 ? cmap.text_of_any("config.reload_status").has_value()
                                     : corosync2::was_reloaded(cmap)) {
    return {.kind = TieBreaker::Kind::unknown};
  }
  return parse_tie_breaker(cmap.text("quorum.auto_tie_breaker_node").value_or("lowest"));
}

std::optional<std::uint32_t> votes(std::optional<std::uint64_t> number) {
  return number ? std::optional{static_cast<std::uint32_t>(*number)} : std::nullopt;
}

// Corosync writes a node's addresses once, when it first joins, and without the numbers of their
// links (member_object_joined in main.c). So they are used only for names, and only while the node
// has as many links.
void read_resolved(CmapReader& cmap, Generation generation, ListedNode& node) {
  const auto has_name = [](const ListedLink& link) { return is_host_name(link.configured); };
  if (!node.id || std::ranges::none_of(node.links, has_name)) {
    return;
  }
  const auto addresses = all_addresses(
      cmap.text(members_prefix(generation) + to_string(*node.id) + ".ip").value_or(""));
  for (std::size_t i = 0; addresses.size() == node.links.size() && i < addresses.size(); ++i) {
    node.links[i].resolved = has_name(node.links[i]) ? addresses[i] : "";
  }
}

ListedNode read_listed_node(CmapReader& cmap, Generation generation, const std::string& prefix) {
  ListedNode node{.name = cmap.text(prefix + "name").value_or("")};
  if (const auto number = cmap.number(prefix + "nodeid")) {
    node.id = NodeId{static_cast<std::uint32_t>(*number)};
  } else if (generation == Generation::v2) {
    node.id = corosync2::read_generated_id(cmap, prefix);
  }
  for (LinkNumber link = 0; link < CFG_MAX_LINKS; ++link) {
    if (auto address = cmap.text(prefix + "ring" + std::to_string(link) + "_addr")) {
      node.links.push_back({.number = link, .configured = std::move(*address)});
    }
  }
  read_resolved(cmap, generation, node);
  return node;
}

// The keys and defaults of votequorum_readconfig in votequorum.c.
QuorumOptions read_quorum_options(CmapReader& cmap, const std::vector<ListedNode>& nodes) {
  const auto is_on = [&](const char* key) { return cmap.number(key).value_or(0) != 0; };
  QuorumOptions options{.lists_this_node = cmap.number("nodelist.local_node_pos").has_value(),
                        .expected_votes_tracking = is_on("quorum.expected_votes_tracking"),
                        .two_node = is_on("quorum.two_node"),
                        .last_man_standing = is_on("quorum.last_man_standing"),
                        .auto_tie_breaker = is_on("quorum.auto_tie_breaker"),
                        .allow_downscale = is_on("quorum.allow_downscale"),
                        .has_device = !cmap.text("quorum.device.model").value_or("").empty(),
                        .device_votes = votes(cmap.number("quorum.device.votes"))};
  for (const std::string& prefix : node_prefixes(cmap)) {
    options.node_votes.push_back(votes(cmap.number(prefix + "quorum_votes")).value_or(1));
  }
  if (const auto expected = votes(cmap.number("quorum.expected_votes")); expected != 0U) {
    options.expected_votes = expected;
  }
  if (const auto waits = cmap.number("quorum.wait_for_all")) {
    options.wait_for_all = *waits != 0;
  }
  const TieBreaker breaker =
      parse_tie_breaker(cmap.text("quorum.auto_tie_breaker_node").value_or("lowest"));
  options.has_invalid_tie_breaker_node =
      breaker == TieBreaker{.kind = TieBreaker::Kind::list, .list = {}};
  options.tie_breakers = tie_breakers_among(nodes, breaker);
  return options;
}

// All nodes have the same links (totem_config_validate). Corosync 2 may define its two rings by
// their networks alone.
std::optional<std::uint32_t> read_link_count(CmapReader& cmap) {
  constexpr int most_rings = 2;
  std::uint32_t links = 0;
  for (int link = 0; link < CFG_MAX_LINKS; ++link) {
    const std::string number = std::to_string(link);
    if (cmap.text("nodelist.node.0.ring" + number + "_addr") ||
        (link < most_rings && cmap.text("totem.interface." + number + ".bindnetaddr"))) {
      ++links;
    }
  }
  return links > 0 ? std::optional{links} : std::nullopt;
}

// Without the line, it is the default of this version: the timeout in force, less what corosync has
// added for each node after the second (totem_volatile_config_read in totemconfig.c).
std::optional<std::chrono::milliseconds> read_configured_token(
    CmapReader& cmap, const RunningConfiguration& running) {
  using std::chrono::milliseconds;
  constexpr milliseconds usual_coefficient{650};
  if (const auto token = cmap.duration<milliseconds>("totem.token");
      token || !running.token_timeout) {
    return token;
  }
  const auto more_nodes = std::max(std::ssize(running.nodes) - 2, std::ptrdiff_t{0});
  return *running.token_timeout -
         more_nodes *
             cmap.duration<milliseconds>("totem.token_coefficient").value_or(usual_coefficient);
}

Shared<RunningConfiguration> read_running_configuration(CmapReader& cmap, Generation generation) {
  using std::chrono::milliseconds;
  RunningConfiguration running{
      .token_timeout = cmap.duration<milliseconds>("runtime.config.totem.token"),
      .consensus_timeout = cmap.duration<milliseconds>("runtime.config.totem.consensus"),
      .last_reload_succeeded = read_last_reload(cmap)};
  if (const auto status = cmap.text_of_any("config.reload_status");
      !status || status == std::to_string(CS_OK)) {
    for (const std::string& prefix : node_prefixes(cmap)) {
      running.nodes.push_back(read_listed_node(cmap, generation, prefix));
    }
    running.listed_twice = find_listed_twice(running.nodes);
    running.quorum = read_quorum_options(cmap, running.nodes);
    running.links = read_link_count(cmap);
    running.configured_token = read_configured_token(cmap, running);
    running.crypto = read_crypto(cmap, generation);
  }
  return running;
}

}  // namespace

ConfigurationReader::ConfigurationReader(Calls& calls)
    : cmap_{calls, CMAP_MAP_ICMAP}, generation_{find_generation(cmap_)} {
  for (const char* const prefix : tracked_prefixes) {
    cmap_.track(prefix);
  }
}

void ConfigurationReader::forget_changed() {
  if (cmap_.has_changed()) {
    has_changed_ = true;
    nodelist_.reset();
    device_.reset();
    link_transports_.reset();
    settings_.reset();
    has_version_.reset();
    running_.reset();
  }
}

// Before 3.1, a reload that cannot be parsed changes no key, and any other changes one. Of several
// reloads since the last reading, it is unknown which ones have changed keys.
void ConfigurationReader::follow_old_reloads() {
  bool has_parsed = false;
  std::uint64_t reloads = 0;
  for (bool is_changing = true; is_changing;) {
    reloads = read_reloads(cmap_).value_or(0);
    forget_changed();
    is_changing = std::exchange(has_changed_, false);
    has_parsed = has_parsed || is_changing;
  }
  if (!reloads_) {
    has_parsed = corosync2::was_reloaded(cmap_);
  }
  const std::uint64_t before = std::exchange(reloads_, reloads).value_or(0);
  if (reloads > before) {
    const bool is_unknown = has_parsed && reloads > before + 1;
    was_last_reload_parsed_ = is_unknown ? std::nullopt : std::optional{has_parsed};
  }
}

// The configuration may change between two calls, and each key takes a call. Then the part is read
// again, so that no node gets the name of another one.
template <class Part, class... More>
const Part& ConfigurationReader::current(std::optional<Part>& part,
                                         Part (*read)(CmapReader&, More...), More... more) {
  for (forget_changed(); !part; forget_changed()) {
    part = read(cmap_, more...);
  }
  return *part;
}

ConfigurationRead ConfigurationReader::cluster(const std::vector<NodeId>& nodes) {
  if (generation_ < Generation::v3_1) {
    follow_old_reloads();
  }
  auto running = current(running_, read_running_configuration, generation_);
  if (was_last_reload_parsed_ != true) {
    RunningConfiguration doubtful = *running;
    doubtful.last_reload_succeeded = was_last_reload_parsed_;
    doubtful.may_reload_have_failed = !was_last_reload_parsed_.has_value();
    running = std::move(doubtful);
  }
  const bool has_version = current(has_version_, read_has_version);
  const auto device = current(device_, read_device);
  const auto& nodelist = current(nodelist_, read_nodelist, generation_);
  if (!info_) {
    info_ = {.cluster_name = cmap_.text("totem.cluster_name").value_or(""),
             .transport = cmap_.text("totem.transport").value_or(default_transport(generation_)),
             .provider = cmap_.text("quorum.provider").value_or("")};
    tie_breaker_ = read_tie_breaker(cmap_, generation_);
  }
  ConfigurationRead reading{
      .info = *info_,
      .wait_for_all_status = cmap_.number("runtime.votequorum.wait_for_all_status") == 1U,
      .rules = {.tie_breaker = *tie_breaker_,
                .least_expected = votes(cmap_.number("runtime.votequorum.ev_barrier"))},
      .device = device,
      .nodes = nodelist};
  reading.running = running;
  for (const NodeId id : nodes) {
    if (!reading.nodes.contains(id)) {
      reading.nodes[id] = read_unlisted_node(cmap_, generation_, id);
    }
    if (has_version) {
      reading.nodes[id].version =
          cmap_.number(members_prefix(generation_) + to_string(id) + ".config_version");
    }
  }
  return reading;
}

const std::vector<std::string>& ConfigurationReader::link_transports() {
  return current(link_transports_, read_link_transports);
}

RedundantRings ConfigurationReader::redundant_rings() {
  return generation_ == Generation::v2 ? corosync2::read_redundant_rings(cmap_) : RedundantRings{};
}

bool ConfigurationReader::may_list_clients() {
  if (!may_list_clients_) {
    may_list_clients_ =
        generation_ >= Generation::v3_1 && cmap_.number("runtime.config.totem.knet_mtu");
  }
  return *may_list_clients_;
}

Settings ConfigurationReader::settings() {
  // If corosync 3.1 cannot parse corosync.conf a second time, no tracked key changes.
  if (generation_ >= Generation::v3_1 && settings_ && settings_->last_reload_succeeded == false) {
    settings_->reloads = read_reloads(cmap_);
  }
  Settings settings = current(settings_, read_settings, generation_);
  if (reloads_) {
    settings.reloads = reloads_;
  }
  if (was_last_reload_parsed_ == false) {
    settings.last_reload_succeeded = false;
  }
  return settings;
}

}  // namespace corosync_exporter::watch
