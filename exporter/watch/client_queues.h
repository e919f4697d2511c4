// SPDX-License-Identifier: Apache-2.0
// Finds the clients of CPG for which corosync holds messages, because they do not read them.
//
// The keys of a connection contain a pointer, so they must be listed. That can crash corosync: its
// iterator rests on a key between two calls, and is left dangling if that connection closes (before
// 3.1.4), or closes, opens and closes again (libqb's trie; seen with 3.1.7). So an object exists
// only while the kernel shows a client that is behind, and it lists
//
// - only from 3.1.7 on, the first version with that fix which a key reveals beyond doubt;
// - only the keys of one process at a time, if that has opened and closed nothing for `quiet`;
// - only those of CPG, and only once.
//
// docs/clients.md states the risk that remains.
//
// Threads: the collector's; it waits for corosync.
// Errors: CorosyncError, CancelledError.
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>

#include "base/time.h"
#include "clients/client_processes.h"
#include "watch/cmap_reader.h"

namespace corosync_exporter::watch {

class ClientQueues {
 public:
  static constexpr std::chrono::seconds quiet{10};
  static constexpr std::chrono::seconds lasting{2};  // a queue counts after it has lasted this long
  static constexpr std::size_t most_processes = 8;   // in a result, and listed in one reading
  static constexpr std::size_t most_connections = 256;

  explicit ClientQueues(SteadyTime now, const std::filesystem::path& shm = "/dev/shm")
      : processes_{shm, now} {}

  // The longest queues: their messages by the name of the process.
  // REQUIRES: ConfigurationReader::may_list_clients.
  [[nodiscard]] std::map<std::string, std::uint64_t> read(CmapReader& statistics, SteadyTime now);

 private:
  struct Connection {
    std::optional<SteadyTime> queued_since{};
    std::string process{};  // once it has a queue
  };

  void list_new(CmapReader& statistics, SteadyTime now);

  clients::ClientProcesses processes_;
  std::map<clients::ClientProcesses::Pid, SteadyTime> listed_;
  std::map<std::string, Connection> connections_;  // by the prefix of their keys
};

}  // namespace corosync_exporter::watch
