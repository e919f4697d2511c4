// SPDX-License-Identifier: Apache-2.0
#include "watch/cleared_counters.h"

#include "watch/totem_statistics.h"

namespace corosync_exporter::watch {

using namespace model;

std::uint64_t ClearedCounters::Counter::add(std::uint64_t count, bool was_cleared) {
  total_ += was_cleared || has_fallen(count) ? count : count - read_;
  read_ = count;
  return total_;
}

void ClearedCounters::carry_on(Totem& totem) {
  constexpr TotemKey tokens{"orf_token_rx"};
  const auto received = tokens.row().place.get(totem);
  const bool was_cleared = received && totem_[tokens.row().key].has_fallen(*received);
  for (const TotemStatistic& row : totem_statistics) {
    const auto count = row.place.get(totem);
    if (count && row.type == TotemStatistic::Type::counter) {
      const bool is_with_tokens = row.group == tokens.row().group;
      row.place.put(totem, totem_[row.key].add(*count, was_cleared && is_with_tokens));
    }
  }
}

void ClearedCounters::carry_on(std::map<LinkId, LinkStatistics>& links) {
  std::erase_if(links_, [&](const auto& link) { return !links.contains(link.first); });
  for (auto& [id, link] : links) {
    links_.try_emplace(id, Link{.counts_its_start = link.downs > 0}).first->second.carry_on(link);
  }
}

void ClearedCounters::Link::carry_on(LinkStatistics& link) {
  const auto pings = link.traffic.find(Traffic::ping);
  const bool is_traffic_cleared =
      pings != link.traffic.end() &&
      traffic[Traffic::ping].transmit_packets.has_fallen(pings->second.transmit_packets);
  const bool was_cleared =
      is_traffic_cleared || downs.has_fallen(link.downs) || ups.has_fallen(link.ups);
  link.downs = downs.add(link.downs, was_cleared);
  link.ups = ups.add(link.ups, was_cleared);
  link.counts_its_start = counts_its_start;
  for (auto& [kind, counts] : link.traffic) {
    traffic[kind].carry_on(counts, is_traffic_cleared);
  }
}

void ClearedCounters::TrafficTotals::carry_on(TrafficCounters& counts, bool was_cleared) {
  static_assert(sizeof(TrafficTotals) / sizeof(Counter) == sizeof counts / sizeof(std::uint64_t),
                "each counter of the traffic needs a total");
  counts.receive_bytes = receive_bytes.add(counts.receive_bytes, was_cleared);
  counts.receive_packets = receive_packets.add(counts.receive_packets, was_cleared);
  counts.transmit_bytes = transmit_bytes.add(counts.transmit_bytes, was_cleared);
  counts.transmit_packets = transmit_packets.add(counts.transmit_packets, was_cleared);
  counts.transmit_errors = transmit_errors.add(counts.transmit_errors, was_cleared);
  counts.transmit_retries = transmit_retries.add(counts.transmit_retries, was_cleared);
}

}  // namespace corosync_exporter::watch
