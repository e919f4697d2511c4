// SPDX-License-Identifier: Apache-2.0
// Finds the clients of corosync among the machine's unix sockets, and those of CPG that are stuck
// or behind.
//
// libqb sends one byte over a client's socket for each message, and the client reads it with the
// message. The kernel shows only the length of that queue. So a client has read if its queue is
// shorter than at the look before, and only many looks in quick succession show that it has not.
// Once the socket or the client's shared memory is full, corosync keeps further messages itself.
// So the length is a lower bound, and a client is behind if no look finds its queue short.
//
// Pure: the time is an argument. Threads: a plain value.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "base/time.h"
#include "kernel/sockets.h"
#include "model/facts.h"

namespace corosync_exporter::clients {

class ClientSockets {
 public:
  // Longer than the pause of a busy client, and short enough to be on the disk before a watchdog
  // of ten seconds resets the machine.
  static constexpr std::chrono::seconds stuck_after{4};
  static constexpr std::chrono::seconds behind_after{30};  // longer than a burst of messages
  // A busy client always has the answers to a few requests in its queue.
  static constexpr std::uint32_t behind_from = 16;
  // On a slow machine, pacemaker-fenced reads nothing for 20 s after it has connected. So a client
  // that connects during the boot gets time to start. The steady clock counts from the boot.
  static constexpr SteadyTime boot_ends{std::chrono::minutes{3}};
  static constexpr std::chrono::seconds time_to_start{30};
  // Corosync refills a full queue at once, so a read may show for less than a millisecond.
  static constexpr std::chrono::milliseconds look_every{1};
  static constexpr std::size_t most_listed = 8;  // stuck ones, and those that are behind

  // Takes all sockets of the machine; `own` are no clients. False if corosync's are not among them.
  [[nodiscard]] bool see_all(const std::vector<kernel::UnixSocket>& sockets,
                             const std::set<kernel::Inode>& own, SteadyTime now);

  // The sockets that need another look after `look_every`.
  [[nodiscard]] std::vector<kernel::Inode> suspects() const;
  // Takes such a look. `unread` is empty if the socket is gone.
  void see(kernel::Inode inode, std::optional<std::uint32_t> unread, SteadyTime now);
  // For a time in which the clients may be waiting for corosync. Those that are stuck or behind
  // stay so.
  void excuse_suspects();

  [[nodiscard]] bool has_unread() const;
  [[nodiscard]] model::Clients clients() const;

 private:
  struct Connection {
    std::string_view service{};
    SteadyTime started_by{};
    SteadyTime seen{};
    std::uint32_t unread = 0;
    Duration behind{};                // for so long, no look has found the queue short
    Duration watched{};               // the time with quick looks since the queue was empty
    std::optional<Duration> still{};  // for so long, none has found it shorter
    bool is_slow = false;             // it has been behind without being stuck
  };

  [[nodiscard]] bool is_stuck(const Connection& connection) const;

  std::set<std::string_view> services_;
  std::map<kernel::Inode, Connection> connections_;
  bool shows_reads_ = true;
};

}  // namespace corosync_exporter::clients
