// SPDX-License-Identifier: Apache-2.0
// Finds the clients of CPG for which corosync holds messages, because they do not read them.
//
// The keys of a connection contain a pointer, so they must be listed. That can crash corosync: its
// iterator rests on a key between two calls, and is left dangling if that connection closes (before
// 3.1.4), or closes, opens and closes again (libqb's trie; seen with 3.1.7). So this class lists
//
// - only from 3.1.7 on, the first version with that fix which a key reveals beyond doubt;
// - only the keys of one process, once it has kept a connection for a while. The names of libqb's
//   directories in /dev/shm show that without a call;
// - only those of CPG. Pacemaker opens and closes connections to cmap in quick succession.
//
// Threads: the collector's; it waits for corosync.
// Errors: CorosyncError, CancelledError.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "base/time.h"
#include "watch/cmap_reader.h"

namespace corosync_exporter::watch {

class ClientQueues {
 public:
  // A connection counts after it has lasted this long, and so does a queue.
  static constexpr std::chrono::seconds lasting{2};
  // Connections without a queue take turns: one call in this time.
  static constexpr std::chrono::milliseconds pace{1250};
  static constexpr std::size_t most_processes = 8;  // in a result, and listed in one reading
  static constexpr std::size_t most_connections = 256;

  explicit ClientQueues(std::filesystem::path shm = "/dev/shm") : shm_{std::move(shm)} {}

  // The longest queues: their messages by the name of the process.
  // REQUIRES: ConfigurationReader::may_list_clients.
  [[nodiscard]] std::map<std::string, std::uint64_t> read(CmapReader& statistics, SteadyTime now);

 private:
  struct Directory {
    SteadyTime seen{};  // first
    bool is_listed = false;
  };
  struct Connection {
    SteadyTime read{};
    std::uint64_t queued = 0;
    std::optional<SteadyTime> queued_since{};
    std::string process{};  // once it has a queue
  };

  void look_at_directories(SteadyTime now);
  void list_new(CmapReader& statistics, SteadyTime now);
  void refresh(CmapReader& statistics, const std::string& prefix, SteadyTime now);

  std::filesystem::path shm_;
  std::map<std::uint64_t, std::map<std::string, Directory>> directories_;  // by pid and name
  std::map<std::string, Connection> connections_;  // by the prefix of their keys
  std::optional<SteadyTime> last_reading_;
  SteadyTime next_turn_{};
};

}  // namespace corosync_exporter::watch
