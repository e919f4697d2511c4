// SPDX-License-Identifier: Apache-2.0
#include "watch/client_queues.h"

#include <algorithm>
#include <string_view>

namespace corosync_exporter::watch {
namespace {

constexpr std::string_view queue_key = "queued";

}  // namespace

std::map<std::string, std::uint64_t> ClientQueues::read(CmapReader& statistics, SteadyTime now) {
  list_new(statistics, now);
  std::map<std::string, std::uint64_t> queues;
  for (auto next = connections_.begin(); next != connections_.end();) {
    const auto entry = next++;
    auto& [prefix, connection] = *entry;
    const auto queued = statistics.number(prefix + std::string{queue_key});
    if (!queued) {
      connections_.erase(entry);
    } else if (*queued == 0) {
      connection.queued_since.reset();
    } else if (!connection.queued_since) {
      const std::string name = statistics.text(prefix + "procname").value_or("");
      connection = {.queued_since = now, .process = name.empty() ? "unknown" : name};
    } else if (now - *connection.queued_since >= lasting) {
      queues[connection.process] += *queued;
    }
  }
  while (queues.size() > most_processes) {
    queues.erase(std::ranges::min_element(queues, {}, [](const auto& one) { return one.second; }));
  }
  return queues;
}

// It asks anew before each listing, because the one before took time.
void ClientQueues::list_new(CmapReader& statistics, SteadyTime now) {
  for (std::size_t count = 0; count < most_processes; ++count) {
    const auto processes = processes_.quiet_since(now);
    std::erase_if(listed_, [&](const auto& one) {
      return !processes.contains(one.first) || processes.at(one.first) != one.second;
    });
    const auto next = std::ranges::find_if(processes, [&](const auto& one) {
      return now - one.second >= quiet && !listed_.contains(one.first);
    });
    if (next == processes.end()) {
      return;
    }
    const std::string prefix = "stats.ipcs.service2." + std::to_string(next->first) + ".";
    for (const auto& key : statistics.keys(prefix)) {
      if (key.ends_with(queue_key) && connections_.size() < most_connections) {
        connections_.try_emplace(key.substr(0, key.size() - queue_key.size()));
      }
    }
    listed_.insert(*next);
  }
}

}  // namespace corosync_exporter::watch
