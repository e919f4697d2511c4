// SPDX-License-Identifier: Apache-2.0
#include "watch/statistics_reader.h"

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>

#include "base/clock.h"

namespace corosync_exporter::watch {

using namespace model;

namespace {

using namespace std::chrono_literals;
using std::chrono::microseconds;
using std::chrono::milliseconds;

std::string link_prefix(LinkId id) {
  return "stats.knet.node" + to_string(id.first) + ".link" + std::to_string(id.second) + ".";
}

std::string totem_prefix(TotemStatistic::Group group, Generation generation) {
  const bool is_v2 = generation == Generation::v2;
  switch (group) {
    case TotemStatistic::Group::srp:
      return is_v2 ? "runtime.totem.pg.mrp.srp." : "stats.srp.";
    case TotemStatistic::Group::ipc:
      return is_v2 ? "runtime.connections." : "stats.ipcs.global.";
  }
  return "";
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
  const auto whole = [&](LinkKey key) { return prefix + std::string{key.row().key}; };
  const auto read = [&](LinkKey key) { return cmap_.number(whole(key)); };
  const auto read_time = [&](LinkKey key) { return cmap_.duration<microseconds>(whole(key)); };
  const auto known = links_.find(id);
  LinkStatistics link = known != links_.end() ? known->second : LinkStatistics{};
  const SteadyTime begin = current_moment().steady;
  const auto downs = read("down_count");
  const bool is_slow_due = known == links_.end() || cleared_.contains(id) || downs != link.downs ||
                           now - traffic_read_[id] >= slow_after_;
  const auto is_due = [&](LinkKey key) { return when.is_due(key.row().pace, is_slow_due); };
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
    link.traffic = traffic_[id].refresh(
        [&](const std::string& key) { return cmap_.number(prefix + key); }, now);
    traffic_read_[id] = now;
    cleared_.erase(id);
  }
  // Before the first sample the minimum is 2^32-1 and the rest 0.
  const auto latency = is_due("latency_ave") ? read_time("latency_ave") : link.latency;
  const bool has_samples =
      (link.latency && latency > 0us) || read("latency_samples").value_or(0) > 0;
  link.latency = has_samples ? latency : std::nullopt;
  if (!has_samples) {
    link.latency_max.reset();
  } else if (is_due("latency_max") || link.latency_max < latency) {
    link.latency_max = read_time("latency_max");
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

// Corosync 2 writes its counters every 1.5 s.
milliseconds StatisticsReader::lag() const { return generation_ == Generation::v2 ? 2s : 0s; }

Totem StatisticsReader::read_rows(When when, TotemCounters::Scope scope) {
  counters_.refresh(
      [this](const TotemStatistic& row) {
        return cmap_.number(totem_prefix(row.group, generation_).append(row.key));
      },
      when, scope);
  Totem totem{.lag = lag()};
  for (const TotemStatistic& row : totem_statistics) {
    if (const auto number = counters_.at(row)) {
      row.place.put(totem, *number);
    }
  }
  look_for_clearing(counters_.at("orf_token_rx"));
  return totem;
}

Totem StatisticsReader::ring_counters(When when) {
  return read_rows(when, TotemCounters::Scope::of_the_ring);
}

Totem StatisticsReader::totem(When when) {
  const bool is_v2 = generation_ == Generation::v2;
  Totem totem = read_rows(when, TotemCounters::Scope::all);
  totem.pauses = pauses();
  totem.records_pauses = records_pauses();
  if (is_v2 && !totem.retransmits) {  // in its first 1.5 s, it has only these keys, all set to 0
    totem.token_interval.reset();
    totem.token_hold.reset();
    totem.backlog_messages.reset();
  }
  return totem;
}

// While knet encrypts, each token and each ping increases the counter. If a reload turns encryption
// off, the counter keeps its value. That takes effect some messages after the reload, so the count
// of the reading that first sees a reload is of no use.
std::optional<bool> StatisticsReader::encrypts(SteadyTime now, const Settings& settings) {
  // An idle ring holds the token for some tenths of a second. A node that is alone only sends
  // pings, at least one in each token timeout.
  const Duration longest_gap = std::max<Duration>(2s, settings.token_timeout.value_or(0s));
  if (const auto known = std::exchange(reloads_, settings.reloads); known && known != reloads_) {
    encrypted_packets_.reset();
    last_encrypted_.reset();
    return std::nullopt;
  }
  const std::uint64_t packets = cmap_.number("stats.knet.handle.tx_crypt_packets").value_or(0);
  const auto before = std::exchange(encrypted_packets_, packets);
  if ((before && packets > before) || (packets > 0 && reloads_ == 0U)) {
    last_encrypted_ = std::max(now, current_moment().steady);  // corosync may have been frozen
    return true;
  }
  if (packets == 0 && before.value_or(0) == 0 && !last_encrypted_) {
    return false;
  }
  if (!before || packets < before) {  // somebody may clear the statistics
    counted_since_ = now;
  }
  const SteadyTime since = std::max(counted_since_, last_encrypted_.value_or(counted_since_));
  return now - since < longest_gap ? std::nullopt : std::optional{false};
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
