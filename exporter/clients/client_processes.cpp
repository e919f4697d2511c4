// SPDX-License-Identifier: Apache-2.0
#include "clients/client_processes.h"

#include <sys/inotify.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <optional>
#include <string_view>
#include <utility>

#include "base/parse_number.h"

namespace corosync_exporter::clients {
namespace {

std::optional<ClientProcesses::Pid> client_of(std::string_view name) {
  constexpr std::string_view mark = "qb-";
  const auto server_end = name.find('-', mark.size());
  if (!name.starts_with(mark) || server_end == std::string_view::npos) {
    return std::nullopt;
  }
  name.remove_prefix(server_end + 1);
  return parse_number<ClientProcesses::Pid>(name.substr(0, name.find('-')));
}

}  // namespace

ClientProcesses::ClientProcesses(std::filesystem::path shm, SteadyTime now)
    : shm_{std::move(shm)},
      events_{inotify_init1(IN_NONBLOCK | IN_CLOEXEC)},
      is_watched_{inotify_add_watch(events_.get(), shm_.c_str(), IN_CREATE | IN_DELETE) >= 0},
      complete_since_{now} {}

std::map<ClientProcesses::Pid, SteadyTime> ClientProcesses::quiet_since(SteadyTime now) {
  std::map<Pid, SteadyTime> processes;
  std::error_code error;
  for (std::filesystem::directory_iterator entry{shm_, error}, end;
       is_watched_ && !error && entry != end; entry.increment(error)) {
    if (const auto pid = client_of(entry->path().filename().native())) {
      processes[*pid] = {};
    }
  }
  take_events(now);
  for (auto& [pid, since] : processes) {
    since = std::max(complete_since_, changed_[pid]);
  }
  // One that has just changed may have made its first directory after the search.
  std::erase_if(changed_, [&](const auto& one) {
    return !processes.contains(one.first) && one.second < now;
  });
  return processes;
}

void ClientProcesses::take_events(SteadyTime now) {
  constexpr std::size_t room = 4096;
  std::array<char, room> buffer{};
  for (ssize_t size = 0; (size = read(events_.get(), buffer.data(), buffer.size())) > 0;) {
    for (std::string_view rest{buffer.data(), static_cast<std::size_t>(size)}; !rest.empty();) {
      inotify_event event{};
      std::memcpy(&event, rest.data(), sizeof event);
      if ((event.mask & IN_Q_OVERFLOW) != 0) {
        complete_since_ = now;
      } else if (const auto pid = client_of(rest.substr(sizeof event, event.len))) {
        changed_[*pid] = now;
      }
      rest.remove_prefix(sizeof event + event.len);
    }
  }
}

}  // namespace corosync_exporter::clients
