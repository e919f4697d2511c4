// SPDX-License-Identifier: Apache-2.0
#include "watch/cleared_counters.h"

namespace corosync_exporter::watch {

using namespace model;

bool ClearedCounters::Group::has_fallen(Name name, std::uint64_t count) const {
  const auto found = counters_.find(name);
  return found != counters_.end() && count < found->second.read;
}

void ClearedCounters::Group::carry_on(Name name, std::uint64_t& count, bool was_cleared) {
  Counter& counter = counters_[name];
  counter.total += was_cleared || count < counter.read ? count : count - counter.read;
  counter.read = std::exchange(count, counter.total);
}

void ClearedCounters::carry_on(Totem& totem) {
  const auto tokens = totem.received.find(TotemMessage::token);
  const bool was_cleared =
      tokens != totem.received.end() &&
      totem_.has_fallen({0, static_cast<int>(TotemMessage::token)}, tokens->second);
  int family = 0;
  const auto carry_all = [&](auto& counts) {
    for (auto& [kind, count] : counts) {
      totem_.carry_on({family, static_cast<int>(kind)}, count, was_cleared);
    }
    ++family;
  };
  carry_all(totem.received);
  carry_all(totem.transmitted);
  carry_all(totem.entered);
  carry_all(totem.token_losses);
  for (auto* const count : {&totem.retransmits, &totem.consensus_timeouts, &totem.dropped_messages,
                            &totem.ipc_closed}) {
    if (++family; count->has_value()) {
      totem_.carry_on({family, 0}, **count, was_cleared && count != &totem.ipc_closed);
    }
  }
}

void ClearedCounters::carry_on(std::map<LinkId, LinkStatistics>& links) {
  constexpr Group::Name downs{-1, 0};
  constexpr Group::Name ups{-1, 1};
  std::erase_if(links_, [&](const auto& link) { return !links.contains(link.first); });
  for (auto& [id, link] : links) {
    auto& [group, counts_its_start] =
        links_.try_emplace(id, Link{.counts_its_start = link.downs > 0}).first->second;
    const auto pings = link.traffic.find(Traffic::ping);
    const bool is_traffic_cleared =
        pings != link.traffic.end() &&
        group.has_fallen({static_cast<int>(Traffic::ping), 0}, pings->second.transmit_packets);
    const bool was_cleared = is_traffic_cleared || group.has_fallen(downs, link.downs) ||
                             group.has_fallen(ups, link.ups);
    group.carry_on(downs, link.downs, was_cleared);
    group.carry_on(ups, link.ups, was_cleared);
    link.counts_its_start = counts_its_start;
    for (auto& [kind, counters] : link.traffic) {
      int number = 0;
      for (std::uint64_t* const count :
           {&counters.transmit_packets, &counters.transmit_bytes, &counters.transmit_errors,
            &counters.transmit_retries, &counters.receive_packets, &counters.receive_bytes}) {
        group.carry_on({static_cast<int>(kind), number++}, *count, is_traffic_cleared);
      }
    }
  }
}

}  // namespace corosync_exporter::watch
