// SPDX-License-Identifier: Apache-2.0
#include "watch/statistics_reader.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

#include "base/clock.h"

namespace corosync_exporter::watch {

using namespace model;

namespace {

using namespace std::chrono_literals;
using std::chrono::microseconds;
using std::chrono::milliseconds;

// The names in corosync's exec/stats.c.
constexpr std::array<std::pair<TotemMessage, std::string_view>, 6> messages{{
    {TotemMessage::token, "orf_token"},
    {TotemMessage::multicast, "mcast"},
    {TotemMessage::join, "memb_join"},
    {TotemMessage::merge_detect, "memb_merge_detect"},
    {TotemMessage::commit_token, "memb_commit_token"},
    {TotemMessage::token_hold_cancel, "token_hold_cancel"},
}};
constexpr std::array<std::pair<TotemPhase, std::string_view>, 4> phases{{
    {TotemPhase::operational, "operational"},
    {TotemPhase::gather, "gather"},
    {TotemPhase::commit, "commit"},
    {TotemPhase::recovery, "recovery"},
}};

std::string link_prefix(LinkId id) {
  return "stats.knet.node" + to_string(id.first) + ".link" + std::to_string(id.second) + ".";
}

template <class Kind>
void put(std::map<Kind, std::uint64_t>& counters, Kind kind, std::optional<std::uint64_t> count) {
  if (count) {
    counters[kind] = *count;
  }
}

}  // namespace

std::map<LinkId, LinkStatistics> StatisticsReader::links(std::span<const LinkId> ids,
                                                         std::size_t least, SteadyTime until,
                                                         When when) {
  std::erase_if(links_,
                [&](const auto& link) { return !std::ranges::binary_search(ids, link.first); });
  const auto is_gone = [&](const auto& link) { return !links_.contains(link.first); };
  std::erase_if(traffic_, is_gone);
  std::erase_if(traffic_read_, is_gone);
  const auto begin =
      static_cast<std::size_t>(std::ranges::upper_bound(ids, last_read_) - ids.begin());
  bool has_time = true;
  for (std::size_t i = 0; i < ids.size(); ++i) {
    const LinkId id = ids[(begin + i) % ids.size()];
    if (!has_time && links_.contains(id)) {
      continue;
    }
    if (auto link = this->link(id, when)) {
      links_[id] = *std::move(link);
    } else {
      links_.erase(id);
    }
    if (has_time) {
      last_read_ = id;
      has_time = i + 1 < least || current_moment().steady < until;
    }
  }
  return links_;
}

std::optional<LinkStatistics> StatisticsReader::link(LinkId id, When when) {
  const SteadyTime now = when.now;
  const std::string prefix = link_prefix(id);
  const auto read = [&](const std::string& key) { return cmap_.number(prefix + key); };
  const auto known = links_.find(id);
  LinkStatistics link = known != links_.end() ? known->second : LinkStatistics{};
  const SteadyTime begin = current_moment().steady;
  const auto downs = read("down_count");
  const bool is_slow_due = known == links_.end() || cleared_.contains(id) || downs != link.downs ||
                           now - traffic_read_[id] >= slow_after_;
  const auto is_due = [&](std::string_view key) { return when.is_due(pace_of(key), is_slow_due); };
  // A link that is up cannot come up again before it has gone down.
  const auto ups =
      is_due("up_count") || link.ups != link.downs || link.ups == 0 ? read("up_count") : link.ups;
  if (!downs || !ups) {
    return std::nullopt;
  }
  link.downs = *downs;
  link.ups = *ups;
  // While a network card cannot send, knet repeats the packet every 12.5 ms. It then holds a lock
  // for which corosync waits at each of these calls. So do not make the others, and rather give up
  // their values than keep them for long.
  if (known != links_.end() && current_moment().steady - begin > usual_) {
    const bool is_old = now - traffic_read_[id] > WholeReadings::every;
    return is_old ? LinkStatistics{.downs = *downs, .ups = *ups} : link;
  }
  if (is_due("traffic")) {
    link.traffic = traffic_[id].refresh(read, now);
    traffic_read_[id] = now;
    cleared_.erase(id);
  }
  // Before the first sample the minimum is 2^32-1 and the rest 0.
  const auto latency =
      is_due("latency_ave") ? cmap_.duration<microseconds>(prefix + "latency_ave") : link.latency;
  const bool has_samples =
      (link.latency && latency > 0us) || read("latency_samples").value_or(0) > 0;
  link.latency = has_samples ? latency : std::nullopt;
  if (!has_samples) {
    link.latency_max.reset();
  } else if (is_due("latency_max") || link.latency_max < latency) {
    link.latency_max = cmap_.duration<microseconds>(prefix + "latency_max");
  }
  return link;
}

// Clearing the counters of knet clears those of totem, too.
void StatisticsReader::look_for_clearing(std::optional<std::uint64_t> tokens) {
  if (tokens < std::exchange(tokens_, tokens)) {
    for (const auto& [id, link] : links_) {
      cleared_.insert(id);
    }
  }
}

// Only knet adds these keys.
bool StatisticsReader::runs_knet() {
  return generation_ != Generation::v2 && cmap_.number("stats.knet.handle.tx_crypt_packets");
}

std::optional<std::uint64_t> StatisticsReader::totem_counter(std::string_view key) {
  const bool is_v2 = generation_ == Generation::v2;
  return cmap_.number((is_v2 ? "runtime.totem.pg.mrp.srp." : "stats.srp.") + std::string{key});
}

// Corosync 2 writes its counters every 1.5 s.
milliseconds StatisticsReader::lag() const { return generation_ == Generation::v2 ? 2s : 0s; }

Totem StatisticsReader::ring_counters(When when) {
  counters_.refresh([this](std::string_view key) { return totem_counter(key); }, when,
                    TotemCounters::Scope::of_the_ring);
  Totem totem;
  put_counters(totem);
  return totem;
}

void StatisticsReader::put_counters(Totem& totem) {
  look_for_clearing(counters_.at("orf_token_rx"));
  totem.lag = lag();
  if (const auto fault = counters_.at("firewall_enabled_or_nic_failure")) {
    totem.network_fault = *fault != 0;
  }
  for (const auto& [message, name] : messages) {
    put(totem.transmitted, message, counters_.at(std::string{name} + "_tx"));
    put(totem.received, message, counters_.at(std::string{name} + "_rx"));
  }
  for (const auto& [phase, name] : phases) {
    put(totem.entered, phase, counters_.at(std::string{name} + "_entered"));
    put(totem.token_losses, phase, counters_.at(std::string{name} + "_token_lost"));
  }
}

Totem StatisticsReader::totem(When when) {
  const bool is_v2 = generation_ == Generation::v2;
  const std::string ipc_prefix = is_v2 ? "runtime.connections." : "stats.ipcs.global.";
  counters_.refresh(
      [&](std::string_view key) {
        return key == "active" || key == "closed" ? cmap_.number(ipc_prefix + std::string{key})
                                                  : totem_counter(key);
      },
      when);
  const auto duration = [this](std::string_view key) {
    const auto count = counters_.at(key);
    return count ? std::optional{milliseconds{*count}} : std::nullopt;
  };
  Totem totem{.retransmits = counters_.at("mcast_retx"),
              .consensus_timeouts = counters_.at("consensus_timeouts"),
              .dropped_messages = counters_.at("rx_msg_dropped"),
              .token_interval = duration("mtt_rx_token"),
              .token_hold = duration("avg_token_workload"),
              .backlog_messages = counters_.at("avg_backlog_calc"),
              .pauses = pauses(),
              .ipc_connections = counters_.at("active"),
              .ipc_closed = counters_.at("closed")};
  totem.records_pauses = records_pauses();
  if (is_v2 && !totem.retransmits) {  // in its first 1.5 s, it has only these keys, all set to 0
    totem.token_interval.reset();
    totem.token_hold.reset();
    totem.backlog_messages.reset();
  }
  put_counters(totem);
  return totem;
}

// While knet encrypts, each token increases the counter. If a reload turns encryption off, the
// counter keeps its value.
std::optional<bool> StatisticsReader::encrypts(SteadyTime now) {
  constexpr auto without_token = 2s;  // an idle ring holds the token for some tenths of a second
  const std::uint64_t packets = cmap_.number("stats.knet.handle.tx_crypt_packets").value_or(0);
  const auto before = std::exchange(encrypted_packets_, packets);
  if (packets == 0) {
    return false;
  }
  if (!before) {
    counted_since_ = now;
  } else if (*before != packets) {
    last_encrypted_ = now;
  }
  if (last_encrypted_ && now - *last_encrypted_ < without_token) {
    return true;
  }
  return now - counted_since_ < without_token ? std::nullopt : std::optional{false};
}

// Corosync records pauses from 2.4.6 and 3.0.4 on, and has no key for them before the first one.
// But 2.4.6 is also the first 2.4 with the setting below.
bool StatisticsReader::records_pauses() {
  return generation_ == Generation::v3_1 || !pauses_.empty() ||
         (generation_ == Generation::v2 &&
          cmap_.number("runtime.config.totem.cancel_token_hold_on_retransmit"));
}

// Number 0 is the newest; corosync 2 keeps no other. Each pause costs calls, so reading stops at
// the first one that is already known.
const std::vector<SchedulingPause>& StatisticsReader::pauses() {
  constexpr std::size_t most_of_v3 = 10;  // MAX_SCHEDMISS_EVENTS in corosync's stats.c
  const bool is_v2 = generation_ == Generation::v2;
  const std::size_t most = is_v2 ? 1 : most_of_v3;
  std::vector<SchedulingPause> fresh;
  for (std::size_t number = 0; number < most; ++number) {
    const std::string prefix =
        is_v2 ? "runtime.schedmiss" : "stats.schedmiss." + std::to_string(number);
    const auto since_1970 = cmap_.duration<milliseconds>(prefix + ".timestamp");
    const SystemTime at{since_1970.value_or(0ms)};
    if (!pauses_.empty() && pauses_.front().at == at) {
      break;
    }
    const auto lasted = since_1970 ? cmap_.real(prefix + ".delay") : std::nullopt;
    if (!lasted) {  // there are no more: corosync has forgotten the known ones
      pauses_.clear();
      break;
    }
    // If a new pause has shifted the numbers in the meantime, the same pause comes again.
    if (fresh.empty() || fresh.back().at != at) {
      fresh.push_back({.at = at,
                       .lasted = std::chrono::duration_cast<Duration>(
                           std::chrono::duration<double, std::milli>{*lasted})});
    }
  }
  pauses_.insert(pauses_.begin(), fresh.begin(), fresh.end());
  pauses_.resize(std::min(pauses_.size(), most));
  return pauses_;
}

}  // namespace corosync_exporter::watch
