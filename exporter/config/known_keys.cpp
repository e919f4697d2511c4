// SPDX-License-Identifier: Apache-2.0
#include "config/known_keys.h"

#include <algorithm>

#include "base/parse_number.h"
#include "config/cmap_keys.h"
#include "config/keys.h"

namespace corosync_exporter::config {
namespace {

struct TotemSetting {
  enum class Section { of_totem, of_link };
  // seems_reloaded: a reload changes its key below runtime.config, but only a start uses it.
  enum class Applied { at_start, seems_reloaded, by_reload };
  Section section;
  std::string_view name;
  Applied applied;
};
using enum TotemSetting::Section;
using enum TotemSetting::Applied;

// From corosync.conf(5), and corosync's exec/coroparse.c and exec/totemconfig.c. What a reload
// applies is in totem_volatile_config_read there, and in totemknet_refresh_config in
// exec/totemknet.c. The former also writes each value below runtime.config. It counts as applied
// only if corosync uses it outside of totemsrp_initialize.
constexpr auto totem_settings = std::to_array<TotemSetting>({
    {of_totem, "version", at_start},
    {of_totem, "cluster_name", at_start},
    {of_totem, "nodeid", at_start},
    {of_totem, "clear_node_high_bit", at_start},
    {of_totem, "transport", at_start},
    {of_totem, "ip_version", at_start},
    {of_totem, "ip_dscp", at_start},
    {of_totem, "netmtu", at_start},
    {of_totem, "link_mode", at_start},
    // A reload applies these only with knet, from 3.1 on; see in_force.cpp.
    {of_totem, "secauth", at_start},
    {of_totem, "crypto_model", at_start},
    {of_totem, "crypto_cipher", at_start},
    {of_totem, "crypto_hash", at_start},
    {of_totem, "keyfile", at_start},
    {of_totem, "key", at_start},
    {of_totem, "config_version", by_reload},
    {of_totem, "token", by_reload},
    {of_totem, "token_coefficient", by_reload},
    {of_totem, "token_warning", by_reload},
    {of_totem, "token_retransmit", by_reload},
    {of_totem, "token_retransmits_before_loss_const", by_reload},
    {of_totem, "hold", by_reload},
    {of_totem, "join", by_reload},
    {of_totem, "send_join", by_reload},
    {of_totem, "consensus", by_reload},
    {of_totem, "merge", by_reload},
    {of_totem, "downcheck", by_reload},
    {of_totem, "fail_recv_const", by_reload},
    {of_totem, "seqno_unchanged_const", by_reload},
    {of_totem, "heartbeat_failures_allowed", seems_reloaded},
    {of_totem, "max_network_delay", seems_reloaded},
    {of_totem, "window_size", by_reload},
    {of_totem, "max_messages", by_reload},
    {of_totem, "miss_count_const", by_reload},
    {of_totem, "block_unlisted_ips", by_reload},
    {of_totem, "cancel_token_hold_on_retransmit", by_reload},
    {of_totem, "knet_pmtud_interval", by_reload},
    {of_totem, "knet_mtu", by_reload},
    {of_totem, "knet_compression_model", by_reload},
    {of_totem, "knet_compression_level", by_reload},
    {of_totem, "knet_compression_threshold", by_reload},
    {of_link, "bindnetaddr", at_start},
    {of_link, "broadcast", at_start},
    {of_link, "mcastaddr", at_start},
    {of_link, "mcastport", at_start},
    {of_link, "ttl", at_start},
    {of_link, "knet_transport", at_start},
    {of_link, "knet_link_priority", by_reload},
    {of_link, "knet_ping_interval", by_reload},
    {of_link, "knet_ping_timeout", by_reload},
    {of_link, "knet_ping_precision", by_reload},
    {of_link, "knet_pong_count", by_reload},
    // Of corosync 2. Corosync 3 keeps a ringnumber, but not below its link.
    {of_totem, "crypto_type", at_start},
    {of_totem, "threads", at_start},
    {of_totem, "vsftype", at_start},
    {of_totem, "interface.ringnumber", at_start},
    {of_totem, "rrp_mode", at_start},
    {of_totem, "rrp_token_expired_timeout", by_reload},
    {of_totem, "rrp_problem_count_timeout", by_reload},
    {of_totem, "rrp_problem_count_threshold", by_reload},
    {of_totem, "rrp_problem_count_mcast_threshold", by_reload},
    {of_totem, "rrp_autorecovery_check_timeout", by_reload},
    // Only pcs uses it. It tells apart the checksums of clusters that are otherwise equal.
    {of_totem, "cluster_uuid", at_start},
});

std::vector<std::string> sorted_totem_keys() {
  std::vector<std::string> keys;
  for (const TotemSetting& setting : totem_settings) {
    const std::string name{setting.name};
    if (setting.section == of_link) {
      for (int link = 0; link < most_links; ++link) {
        keys.push_back(link_prefix(link) + name);
      }
      continue;
    }
    keys.push_back("totem." + name);
    if (setting.applied != at_start) {
      keys.push_back("runtime.config.totem." + name);
    }
  }
  std::ranges::sort(keys);
  return keys;
}

bool is_of_a_member(std::string_view key) {
  const int link = link_of(key).value_or(most_links);
  const std::string prefix = member_prefix(link);
  return link < most_links && key.starts_with(prefix) &&
         parse_number<unsigned int>(key.substr(prefix.size()));
}

}  // namespace

const std::vector<std::string>& totem_keys() {
  // Never destroyed: FileWatch's thread is detached, and may parse while the process exits.
  static const auto* const keys = new std::vector<std::string>{sorted_totem_keys()};
  return *keys;
}

bool is_known(std::string_view key) {
  if (const auto node = parse_nodelist_key(key)) {
    return std::ranges::contains(compared_node_fields, node->field);
  }
  if (key.starts_with("totem.")) {  // corosync writes their copies itself
    return is_known_in_totem(key);
  }
  return std::ranges::contains(compared_quorum_keys, key) ||
         std::ranges::contains(other_known_keys, key) || is_command(key);
}

bool is_command(std::string_view key) { return key.starts_with("quorum.device.heuristics.exec_"); }

bool is_known_in_totem(std::string_view key) {
  return std::ranges::binary_search(totem_keys(), key) || is_of_a_member(key);
}

bool is_reloaded_in_totem(std::string_view name) {
  const auto* const setting = std::ranges::find(totem_settings, name, &TotemSetting::name);
  return setting != totem_settings.end() && setting->applied == by_reload;
}

}  // namespace corosync_exporter::config
