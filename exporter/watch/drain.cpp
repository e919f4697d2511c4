// SPDX-License-Identifier: Apache-2.0
#include "watch/drain.h"

#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <utility>

#include "watch/handle.h"

namespace corosync_exporter::watch {
namespace {

using std::chrono::seconds;

// How often to check whether corosync's process is gone. Its exit takes part of a second.
constexpr seconds interval{1};
// For a process that outlives its connections: it hangs while it exits, or is a zombie.
constexpr seconds longest{60};

bool is_gone(pid_t process) { return process > 0 && kill(process, 0) != 0 && errno == ESRCH; }

}  // namespace

pid_t server_of(int descriptor) {
  ucred credentials{};
  socklen_t size = sizeof credentials;
  if (getsockopt(descriptor, SOL_SOCKET, SO_PEERCRED, &credentials, &size) != 0) {
    return 0;
  }
  return credentials.pid;
}

void Drain::add(std::shared_ptr<void> connections, const std::vector<int>& descriptors,
                SteadyTime now, EndedBy ended_by) {
  if (std::ranges::any_of(descriptors, has_hung_up)) {
    // Otherwise, a corosync that goes on would keep sending notifications to the others.
    for (const int descriptor : descriptors) {
      shutdown(descriptor, SHUT_RDWR);
    }
    waiting_.push_back({.connections = std::move(connections),
                        .server = server_of(descriptors.front()),
                        .since = now,
                        .ended_by = ended_by});
  }
}

void Drain::empty(SteadyTime now) {
  std::erase_if(waiting_, [now](const Waiting& entry) {
    return is_gone(entry.server) || now - entry.since >= longest;
  });
}

std::optional<Duration> Drain::next_look() const {
  if (waiting_.empty()) {
    return std::nullopt;
  }
  return interval;
}

bool Drain::expects_exit() const {
  return std::ranges::any_of(
      waiting_, [](const Waiting& entry) { return entry.ended_by == EndedBy::corosync; });
}

}  // namespace corosync_exporter::watch
