// SPDX-License-Identifier: Apache-2.0
#include "watch/configuration_reader.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <iterator>
#include <string>
#include <string_view>
#include <utility>

#include "config/cmap_keys.h"
#include "config/configuration_checksum.h"
#include "config/defaults.h"
#include "config/key_values.h"
#include "config/known_keys.h"
#include "config/secrets.h"
#include "config/this_machine.h"
#include "model/node_list.h"
#include "watch/corosync2_keys.h"

namespace corosync_exporter::watch {

using namespace model;
using config::Keys;
using std::chrono::milliseconds;

namespace {

constexpr const char* device_prefix = "quorum.device.";
constexpr const char* barrier_key = "runtime.votequorum.ev_barrier";
constexpr const char* tracking_key = "runtime.votequorum.ev_tracking_barrier";
constexpr const char* barriers_prefix = "runtime.votequorum.ev_";
constexpr const char* reload_key = "config.totemconfig_reload_in_progress";

// If one of these keys changes, all are read again.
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

// A node that is not in the nodelist: it was removed, or the cluster has no nodelist.
NodeConfiguration read_unlisted_node(CmapReader& cmap, Generation generation, NodeId id) {
  const auto addresses = cmap.text(members_prefix(generation) + to_string(id) + ".ip");
  const auto address = addresses ? config::first_address(*addresses) : std::nullopt;
  if (!address) {
    return {.name = to_string(id)};
  }
  return {.name = std::string{*address}, .addresses = {std::string{*address}}};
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

// One reload removes a line, and another one brings it back.
bool can_lose_lines(std::optional<std::uint64_t> reloads) { return reloads >= 2U; }

// votequorum reads the setting only when corosync starts, but a reload changes the key. If a tie
// breaker is in force, its kind has a key of its own (atb_type in votequorum.c). A list of nodes
// has none, nor has a tie breaker that is off until the number of votes is even. So both are
// unknown if there was a reload before.
TieBreaker read_tie_breaker(CmapReader& cmap, const config::InForce& in_force) {
  constexpr std::uint64_t lowest = 1;
  constexpr std::uint64_t highest = 2;
  const auto kind = cmap.number("runtime.votequorum.atb_type");
  if (kind == lowest) {
    return {.kind = TieBreaker::Kind::lowest};
  }
  if (kind == highest) {
    return {.kind = TieBreaker::Kind::highest};
  }
  return in_force.has_seen_start
             ? config::parse_tie_breaker(
                   config::text_in(in_force.keys, "quorum.auto_tie_breaker_node")
                       .value_or("lowest"))
             : TieBreaker{.kind = TieBreaker::Kind::unknown};
}

// Corosync writes a node's addresses once, when it first joins, and without the numbers of their
// links (member_object_joined in main.c). So they count only while the node has as many links.
std::vector<std::string> read_first_addresses(CmapReader& cmap, Generation generation,
                                              const ListedNode& node) {
  const auto text =
      node.id ? cmap.text(members_prefix(generation) + to_string(*node.id) + ".ip") : std::nullopt;
  const auto addresses = config::all_addresses(text.value_or(""));
  return addresses.size() == node.links.size() ? addresses : std::vector<std::string>{};
}

std::optional<milliseconds> timeout_in(const Keys& keys, std::string_view key) {
  const auto count = config::number_in(keys, key);
  return count ? std::optional{milliseconds{*count}} : std::nullopt;
}

// Knet knows the present address of a name; the first join may have been on other links.
config::Observed observed_with(const Observe& observe, const Keys& keys,
                               const QuorumOptions& options, const TieBreaker& tie_breaker,
                               const ListedNode* self) {
  config::Observed observed = observe ? observe() : config::Observed{};
  observed.is_tie_breaker_due = starts_with_tie_breaker(options);
  observed.tie_breaker = tie_breaker.kind;
  for (int link = 0; link < config::most_links; ++link) {
    const auto network = config::text_in(keys, config::link_prefix(link) + "bindnetaddr");
    if (network && config::addresses_on(keys, link) == 0) {
      for (const std::string& address : config::own_addresses_in(*network)) {
        observed.in_network.emplace(link, address);
      }
    }
  }
  for (const ListedLink& link : self != nullptr ? self->links : std::vector<ListedLink>{}) {
    if (config::is_host_name(link.configured)) {
      observed.own_addresses.emplace(link.number, link.resolved);
    } else {
      observed.own_addresses[link.number] = link.configured;
    }
  }
  return observed;
}

}  // namespace

ConfigurationReader::ConfigurationReader(Calls& calls, Shared<config::InForce> earlier)
    : cmap_{calls, CMAP_MAP_ICMAP},
      generation_{find_generation(cmap_)},
      memory_{std::move(earlier)} {
  for (const char* const prefix : tracked_prefixes) {
    cmap_.track(prefix);
  }
  for (const std::string& prefix : {members_prefix(generation_), std::string{barriers_prefix}}) {
    cmap_.track(prefix, CmapReader::set_flag, has_runtime_changed_.get());
  }
}

void ConfigurationReader::look_for(const Keys& file) {
  constexpr std::size_t most_commands = 128;
  constexpr std::size_t most_positions = 1024;
  for (const auto& [key, value] : file) {
    const auto node = config::parse_nodelist_key(key);
    if (node && node->position < most_positions && positions_.insert(node->position).second &&
        !(memory_ && memory_->loaded.contains(key))) {
      known_.reset();
    }
    if (config::is_command(key) && commands_.size() < most_commands &&
        commands_.insert(key).second) {
      known_.reset();
    }
  }
}

void ConfigurationReader::see_file(const Keys& file) {
  const auto before = std::exchange(file_, file);
  if (known_ && (!before || (before != file && can_lose_lines(known_->settings.reloads)))) {
    known_.reset();
  }
}

bool ConfigurationReader::is_outdated() {
  try {
    is_outdated_ = cmap_.has_changed() || is_outdated_;
  } catch (const CorosyncError&) {  // the next reading reports it
    is_outdated_ = true;
  }
  return is_outdated_;
}

void ConfigurationReader::forget_changed() {
  if (cmap_.has_changed() || is_outdated_) {
    is_outdated_ = false;
    has_changed_ = true;
    known_.reset();
  }
  if (std::exchange(*has_runtime_changed_, false)) {
    runtime_.clear();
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

// By name; see known_keys.h. Each empty `node { }` leaves a gap in the positions, so the search
// goes on for a while, and as far as the file does.
Keys ConfigurationReader::read_keys() {
  Keys keys;
  const auto read = [&](const std::string& key) {
    if (auto value = keys.contains(key) ? std::nullopt : cmap_.text_of_any(key)) {
      keys[key] = config::concealed(key, *std::move(value));
    }
    return keys.contains(key);
  };
  std::ranges::for_each(config::totem_keys(), read);
  for (int link = 0; link < config::most_links; ++link) {
    for (int member = 0; read(config::member_prefix(link) + std::to_string(member));) {
      ++member;
    }
  }
  config::sort_members(keys);
  std::ranges::for_each(config::compared_quorum_keys, read);
  std::ranges::for_each(config::other_known_keys, read);
  std::ranges::for_each(commands_, read);
  constexpr std::size_t longest_gap = 16;
  std::size_t end = std::max(longest_gap, positions_.empty() ? 0 : *positions_.rbegin() + 1);
  for (std::size_t position = 0; position < end; ++position) {
    const std::string prefix = config::node_prefix(position);
    if (positions_.contains(position) || read(prefix + "nodeid") || read(prefix + "ring0_addr") ||
        read(prefix + "name")) {
      end = std::max(end, position + 2 + longest_gap);
      for (const char* const field : config::compared_node_fields) {
        read(prefix + field);
      }
    }
  }
  return keys;
}

ConfigurationReader::Known ConfigurationReader::read(const Observe& observe) {
  const config::Dialect dialect = dialect_of(generation_);
  const Keys loaded = read_keys();
  const auto status = cmap_.text_of_any("config.reload_status");
  const bool is_intact = !status || status == std::to_string(CS_OK);
  const auto reloads = read_reloads(cmap_);
  const bool was_reloaded = status || corosync2::was_reloaded(cmap_);

  Known known;
  std::vector<ListedNode> nodes = config::listed_nodes(loaded, dialect);
  const auto own = config::own_entry(loaded);
  const ListedNode* const self = own ? &nodes.at(*own) : nullptr;
  std::map<LinkId, std::string> first_addresses;
  for (ListedNode& node : nodes) {
    const auto has_name = [](const ListedLink& link) {
      return config::is_host_name(link.configured);
    };
    if (&node == self || std::ranges::any_of(node.links, has_name)) {
      for (std::size_t i = 0;
           const auto& address : read_first_addresses(cmap_, generation_, node)) {
        ListedLink& link = node.links[i++];
        link.resolved = has_name(link) ? address : "";
        first_addresses[{node.id.value_or(NodeId{}), link.number}] = address;
      }
    }
  }
  const QuorumOptions options = config::quorum_options(loaded, nodes);

  config::InForce memory = memory_
                               ? *memory_
                               : config::InForce{.dialect = dialect,
                                                 .reloads_crypto = generation_ >= Generation::v3_1,
                                                 .has_seen_start = !was_reloaded,
                                                 .may_have_lost_lines = can_lose_lines(reloads)};
  memory.was_reloaded = was_reloaded;
  memory.first_file = memory.first_file ? memory.first_file : file_;
  if (is_intact || !memory_) {
    memory = after_loading(std::move(memory), loaded);
  }
  const TieBreaker tie_breaker = tie_breaker_ ? *tie_breaker_ : read_tie_breaker(cmap_, memory);
  config::InForce in_force = memory;
  config::InForce unremembered = memory;
  if (was_reloaded) {
    const config::Observed observed =
        observed_with(observe, memory.keys, options, tie_breaker, self);
    unremembered = without_memory(memory);
    unremembered.may_have_lost_lines = can_lose_lines(reloads);
    unremembered.first_file = file_;
    in_force = observed_in(memory, observed);
    unremembered = observed_in(unremembered, observed);
  }
  const auto value = [&](const std::string& key) {
    return value_of(in_force.keys, key, dialect).value_or("");
  };
  const bool is_knet = value("totem.transport") == "knet";
  // A reload can give any node other addresses, and knet this one, too.
  std::erase_if(first_addresses, [&](const auto& link) {
    return was_reloaded && (is_knet || self == nullptr || link.first.first != self->id);
  });
  known.addresses = std::move(first_addresses);
  for (int link = 0; link < config::most_links; ++link) {
    known.link_transports.push_back(value(config::link_prefix(link) + "knet_transport"));
  }
  known.settings = {.token_timeout = timeout_in(loaded, "runtime.config.totem.token"),
                    .consensus_timeout = timeout_in(loaded, "runtime.config.totem.consensus"),
                    .version = config::config_version_in(in_force.keys),
                    .crypto = crypto_of(in_force),
                    .last_reload_succeeded = read_last_reload(cmap_),
                    .reloads = reloads};
  RunningConfiguration running{
      .token_timeout = known.settings.token_timeout,
      .consensus_timeout = known.settings.consensus_timeout,
      .last_reload_succeeded = known.settings.last_reload_succeeded,
      .fail_recv_const = config::number_in(loaded, "runtime.config.totem.fail_recv_const"),
      .merge_timeout = timeout_in(loaded, "runtime.config.totem.merge")};
  if (is_intact) {
    running.quorum = options;
    running.listed_twice = find_listed_twice(nodes);
    running.nodes = std::move(nodes);
    running.links = config::link_count(in_force.keys, dialect == config::Dialect::v3 && !is_knet);
    if (loaded.contains("totem.token") || running.token_timeout) {
      running.configured_token = milliseconds{totem_number(loaded, "token", dialect)};
    }
    running.crypto = known.settings.crypto;
  }
  known.cluster = {.info = {.cluster_name = value("totem.cluster_name"),
                            .transport = value("totem.transport"),
                            .provider = value("quorum.provider")},
                   .rules = {.tie_breaker = tie_breaker},
                   .device = config::device_in(loaded),
                   .nodes = config::configured_nodes(loaded, dialect),
                   .running = std::move(running)};
  if (is_intact || memory_) {
    known.settings.checksum = agreed_checksum(in_force, unremembered);
    known.memory = std::move(memory);
    known.in_force = std::move(in_force);
  }
  return known;
}

config::InForce ConfigurationReader::observed_in(const config::InForce& memory,
                                                 const config::Observed& observed) const {
  return corrected(with_lines_put_back(memory, file_.value_or(Keys{})), observed);
}

// No key changes when a socket comes or goes.
bool ConfigurationReader::sees_more(const Observe& observe) const {
  if (!known_ || !known_->in_force || !awaits_observation(*known_->in_force)) {
    return false;
  }
  const RunningConfiguration& running = *known_->cluster.running;
  const auto own = config::own_entry(known_->memory->loaded);
  return running.quorum &&
         observed_in(*known_->memory, observed_with(observe, known_->memory->keys, *running.quorum,
                                                    known_->cluster.rules.tie_breaker,
                                                    own ? &running.nodes.at(*own) : nullptr)) !=
             *known_->in_force;
}

ConfigurationRead ConfigurationReader::cluster(const std::vector<NodeId>& nodes,
                                               const Observe& observe) {
  if (generation_ < Generation::v3_1) {
    follow_old_reloads();
  }
  if (sees_more(observe)) {
    known_.reset();
  }
  // The configuration may change between two calls. Then all is read again, so that no node gets
  // the name of another one.
  for (forget_changed(); !known_; forget_changed()) {
    known_ = read(observe);
  }
  memory_ = known_->memory;
  ConfigurationRead reading = known_->cluster;
  tie_breaker_ = reading.rules.tie_breaker;
  if (was_last_reload_parsed_ != true) {
    RunningConfiguration doubtful = *reading.running;
    doubtful.last_reload_succeeded = was_last_reload_parsed_;
    doubtful.may_reload_have_failed = !was_last_reload_parsed_.has_value();
    reading.running = std::move(doubtful);
  }
  // Always asked: a reading is a sign of life, so it must not come from memory alone.
  reading.wait_for_all_status = cmap_.number("runtime.votequorum.wait_for_all_status") == 1U;
  if (const auto barrier = runtime(barrier_key)) {
    reading.rules.least_expected = static_cast<std::uint32_t>(*barrier);
  }
  if (const auto tracked = runtime(tracking_key)) {
    reading.rules.tracked_expected = static_cast<std::uint32_t>(*tracked);
  }
  for (const NodeId id : nodes) {
    if (!reading.nodes.contains(id)) {
      reading.nodes[id] = read_unlisted_node(cmap_, generation_, id);
    }
    if (known_->settings.version > 0U) {
      reading.nodes[id].version =
          runtime(members_prefix(generation_) + to_string(id) + ".config_version");
    }
  }
  return reading;
}

std::optional<std::uint64_t> ConfigurationReader::runtime(const std::string& key) {
  if (!runtime_.contains(key)) {
    runtime_.emplace(key, cmap_.number(key));
  }
  return runtime_.at(key);
}

bool ConfigurationReader::may_encrypt_by_default() {
  if (!may_encrypt_by_default_) {
    may_encrypt_by_default_ = generation_ >= Generation::v3_1 && !is_before_3_2(cmap_);
  }
  return *may_encrypt_by_default_;
}

std::optional<int> ConfigurationReader::rings() {
  return generation_ == Generation::v2 ? corosync2::count_rings(cmap_) : std::nullopt;
}

RedundantRings ConfigurationReader::redundant_rings() {
  return generation_ == Generation::v2 ? corosync2::read_redundant_rings(cmap_) : RedundantRings{};
}

Settings ConfigurationReader::settings() {
  Settings settings = known_.value().settings;
  // If corosync 3.1 cannot parse corosync.conf a second time, no tracked key changes.
  if (generation_ >= Generation::v3_1 && settings.last_reload_succeeded == false) {
    settings.reloads = read_reloads(cmap_);
  }
  if (reloads_) {
    settings.reloads = reloads_;
  }
  if (was_last_reload_parsed_ == false) {
    settings.last_reload_succeeded = false;
  }
  return settings;
}

}  // namespace corosync_exporter::watch
