// SPDX-License-Identifier: Apache-2.0
// The processes that have connections of libqb, and since when they have opened and closed none.
// Each connection has a directory qb-SERVER-CLIENT-DESCRIPTOR-RANDOM in /dev/shm, and inotify(7)
// reports every one, however short its life.
//
// Threads: one at a time. No errors: if the directory cannot be watched, it finds no process.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>

#include "base/descriptor.h"
#include "base/time.h"

namespace corosync_exporter::clients {

class ClientProcesses {
 public:
  using Pid = std::uint64_t;

  // Nothing is known about the time before `now`.
  ClientProcesses(std::filesystem::path shm, SteadyTime now);

  // For each process, a time at or after its last change.
  [[nodiscard]] std::map<Pid, SteadyTime> quiet_since(SteadyTime now);

 private:
  void take_events(SteadyTime now);

  std::filesystem::path shm_;
  Descriptor events_;
  bool is_watched_;
  SteadyTime complete_since_;  // no event after this is lost
  std::map<Pid, SteadyTime> changed_;
};

}  // namespace corosync_exporter::clients
