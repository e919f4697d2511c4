// SPDX-License-Identifier: Apache-2.0
#include "watch/client_queues.h"

#include <unistd.h>

#include <algorithm>
#include <string_view>
#include <system_error>
#include <vector>

#include "base/parse_number.h"

namespace corosync_exporter::watch {
namespace {

constexpr std::string_view queue_key = "queued";

// From qb-SERVER-CLIENT-DESCRIPTOR-RANDOM.
std::optional<std::uint64_t> client_pid_of(std::string_view name) {
  constexpr std::string_view mark = "qb-";
  const auto server_end = name.find('-', mark.size());
  if (!name.starts_with(mark) || server_end == std::string_view::npos) {
    return std::nullopt;
  }
  name.remove_prefix(server_end + 1);
  return parse_number<std::uint64_t>(name.substr(0, name.find('-')));
}

}  // namespace

std::map<std::string, std::uint64_t> ClientQueues::read(CmapReader& statistics, SteadyTime now) {
  look_at_directories(now);
  list_new(statistics, now);

  std::vector<std::pair<SteadyTime, std::string>> oldest_first;
  oldest_first.reserve(connections_.size());
  for (const auto& [prefix, connection] : connections_) {
    oldest_first.emplace_back(connection.read, prefix);
  }
  std::ranges::sort(oldest_first);
  next_turn_ = std::max(next_turn_, std::exchange(last_reading_, now).value_or(now));
  for (const auto& [read, prefix] : oldest_first) {
    const bool has_queue = connections_.at(prefix).queued > 0;
    if (has_queue || next_turn_ < now) {
      next_turn_ += has_queue ? Duration::zero() : pace;
      refresh(statistics, prefix, now);
    }
  }

  std::map<std::string, std::uint64_t> queues;
  for (const auto& [prefix, connection] : connections_) {
    if (connection.queued_since && now - *connection.queued_since >= lasting) {
      queues[connection.process] += connection.queued;
    }
  }
  while (queues.size() > most_processes) {
    queues.erase(std::ranges::min_element(queues, {}, [](const auto& one) { return one.second; }));
  }
  return queues;
}

void ClientQueues::look_at_directories(SteadyTime now) {
  const auto before = std::exchange(directories_, {});
  const auto self = static_cast<std::uint64_t>(getpid());
  std::error_code error;  // then no client is found
  for (std::filesystem::directory_iterator entry{shm_, error}, end; !error && entry != end;
       entry.increment(error)) {
    const std::string name = entry->path().filename();
    if (const auto pid = client_pid_of(name); pid && pid != self) {
      const auto known = before.find(*pid);
      const bool is_known = known != before.end() && known->second.contains(name);
      directories_[*pid][name] = is_known ? known->second.at(name) : Directory{.seen = now};
    }
  }
}

void ClientQueues::list_new(CmapReader& statistics, SteadyTime now) {
  std::size_t listed = 0;
  for (auto& [pid, directories] : directories_) {
    // A process with a young connection may be opening and closing them, so it has to wait.
    const auto is_young = [&](const auto& one) { return now - one.second.seen < lasting; };
    const auto is_listed = [](const auto& one) { return one.second.is_listed; };
    if (std::ranges::any_of(directories, is_young) || std::ranges::all_of(directories, is_listed)) {
      continue;
    }
    if (listed++ == most_processes) {
      return;
    }
    for (const auto& key : statistics.keys("stats.ipcs.service2." + std::to_string(pid) + ".")) {
      if (key.ends_with(queue_key) && connections_.size() < most_connections) {
        connections_.try_emplace(key.substr(0, key.size() - queue_key.size()));
      }
    }
    for (auto& [name, directory] : directories) {
      directory.is_listed = true;
    }
  }
}

void ClientQueues::refresh(CmapReader& statistics, const std::string& prefix, SteadyTime now) {
  const auto queued = statistics.number(prefix + std::string{queue_key});
  if (!queued) {
    connections_.erase(prefix);
    return;
  }
  Connection& connection = connections_.at(prefix);
  if (*queued > 0 && connection.process.empty()) {
    const std::string name = statistics.text(prefix + "procname").value_or("");
    connection.process = name.empty() ? "unknown" : name;
  }
  connection.read = now;
  connection.queued = *queued;
  connection.queued_since =
      *queued > 0 ? std::optional{connection.queued_since.value_or(now)} : std::nullopt;
}

}  // namespace corosync_exporter::watch
