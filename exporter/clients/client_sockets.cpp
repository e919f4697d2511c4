// SPDX-License-Identifier: Apache-2.0
#include "clients/client_sockets.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

namespace corosync_exporter::clients {
namespace {

using Kind = kernel::UnixSocket::Kind;

// cs_ipcs_serv_short_name in corosync's exec/ipc_glue.c.
constexpr std::array<std::string_view, 5> services{"cfg", "cmap", "cpg", "quorum", "votequorum"};

// Empty if the socket has no name of a service. Corosync's end of a connection has the name of the
// listening socket. That is abstract, unless /etc/libqb/force-filesystem-sockets exists.
//
// With `qb_ipc_type: socket`, a client gets its messages as datagrams, at …-SERVICE-event.
std::string_view service_of(const kernel::UnixSocket& socket) {
  std::string_view name = socket.name;
  if (constexpr std::string_view end = "-event"; socket.kind == Kind::datagram) {
    name = name.ends_with(end) ? name.substr(0, name.size() - end.size()) : "";
    name.remove_prefix(name.rfind('-') + 1);
  } else if (name.starts_with("/run/") || name.starts_with("/var/run/")) {
    name.remove_prefix(name.rfind('/') + 1);
  }
  const auto* const found = std::ranges::find(services, name);
  return found != services.end() ? *found : "";
}

}  // namespace

bool ClientSockets::see_all(const std::vector<kernel::UnixSocket>& sockets,
                            const std::set<kernel::Inode>& own, SteadyTime now) {
  services_.clear();
  std::map<kernel::Inode, std::string_view> streams;
  std::map<kernel::Inode, std::string_view> datagrams;
  for (const kernel::UnixSocket& socket : sockets) {
    const std::string_view service = service_of(socket);
    if (service.empty()) {
      continue;
    }
    if (socket.kind == Kind::listening) {
      services_.insert(service);
    } else if (socket.kind == Kind::stream) {
      streams[socket.peer] = service;
    } else {
      datagrams[socket.inode] = service;
    }
  }
  shows_reads_ = datagrams.empty();
  const auto& clients = shows_reads_ ? streams : datagrams;

  const auto before = std::exchange(connections_, {});
  const SteadyTime started_by = now < boot_ends ? now + time_to_start : now;
  for (const kernel::UnixSocket& socket : sockets) {
    const auto client = clients.find(socket.inode);
    if (client == clients.end() || own.contains(socket.inode)) {
      continue;
    }
    const auto known = before.find(socket.inode);
    Connection& connection = connections_[socket.inode];
    connection = known != before.end()
                     ? known->second
                     : Connection{.service = client->second, .started_by = started_by};
    see(socket.inode, socket.unread, now);
    if (connection.unread > 0 && !connection.still) {
      connection.still = Duration::zero();
    }
  }
  return services_.contains("quorum");
}

std::vector<kernel::Inode> ClientSockets::suspects() const {
  std::vector<kernel::Inode> inodes;
  for (const auto& [inode, connection] : connections_) {
    if (connection.still.value_or(stuck_after) < stuck_after) {
      inodes.push_back(inode);
    }
  }
  return inodes;
}

void ClientSockets::see(kernel::Inode inode, std::optional<std::uint32_t> unread, SteadyTime now) {
  if (!unread) {
    connections_.erase(inode);
    return;
  }
  Connection& connection = connections_.at(inode);
  // corosync-quorumtool -m always leaves the last message of votequorum unread (monitor_status).
  // Each new membership sends two. A datagram socket does not show how many wait.
  if (connection.service == "votequorum" && (*unread == 1 || !shows_reads_)) {
    unread = 0;
  }
  const std::uint32_t before = std::exchange(connection.unread, *unread);
  const Duration passed = now - std::exchange(connection.seen, now);
  if (before == 0 || *unread == 0) {
    connection.waiting = {};
    connection.still.reset();
    return;
  }
  // If the exporter itself got no CPU time, the client may have read much meanwhile.
  constexpr std::chrono::milliseconds longest_gap{250};
  const Duration observed = std::min<Duration>(passed, longest_gap);
  connection.waiting += observed;
  if (*unread < before) {
    // A client that reads and stays behind gets no quick looks until the next look at all.
    connection.still = connection.waiting < stuck_after ? std::optional{Duration{}} : std::nullopt;
  } else if (connection.still) {
    *connection.still += *connection.still < stuck_after ? observed : passed;
  }
}

void ClientSockets::excuse_suspects() {
  for (const kernel::Inode inode : suspects()) {
    Connection& connection = connections_.at(inode);
    connection.still.reset();
    connection.waiting = connection.waiting < stuck_after ? Duration{} : connection.waiting;
  }
}

bool ClientSockets::has_unread() const {
  return std::ranges::any_of(connections_, [](const auto& one) { return one.second.unread > 0; });
}

model::Clients ClientSockets::clients() const {
  model::Clients clients{.shows_reads = shows_reads_};
  for (const std::string_view service : services_) {
    clients.services[std::string{service}] = {};
  }
  for (const auto& [inode, connection] : connections_) {
    const std::string name{connection.service};
    const Duration unread_for = shows_reads_ ? connection.still.value_or(Duration{}) : Duration{};
    model::Clients::Service& service = clients.services[name];
    ++service.connections;
    service.unread_for = std::max(service.unread_for, unread_for);
    if (connection.seen < connection.started_by) {
      continue;
    }
    clients.is_one_behind = clients.is_one_behind || connection.waiting >= stuck_after;
    if (unread_for >= stuck_after) {
      clients.stuck[inode] = {.service = name, .unread_for = unread_for};
    }
  }
  // The oldest stay, so that none seems to recover.
  while (clients.stuck.size() > most_stuck) {
    clients.stuck.erase(std::ranges::min_element(
        clients.stuck, {}, [](const auto& one) { return one.second.unread_for; }));
  }
  return clients;
}

}  // namespace corosync_exporter::clients
