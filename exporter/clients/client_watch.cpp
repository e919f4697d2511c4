// SPDX-License-Identifier: Apache-2.0
#include "clients/client_watch.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "base/clock.h"
#include "model/view.h"

namespace corosync_exporter::clients {

ClientWatch::ClientWatch(EventLoop& loop, const model::ClusterState& state, bool shows_queues,
                         Report report)
    : state_{state},
      shows_queues_{shows_queues},
      report_{std::move(report)},
      next_look_{loop, [this] { look_at_suspects(); }} {}

void ClientWatch::poll() {
  const SteadyTime now = current_moment().steady;
  try {
    if (may_have_changed(now) || !kernel_ || sockets_.has_unread()) {
      const auto all = (kernel_ ? *kernel_ : kernel_.emplace()).unix_sockets();
      if (!sockets_.see_all(all, kernel::own_sockets(), now)) {
        throw std::runtime_error{"corosync's sockets are not in this network namespace"};
      }
      plan_next_look();
    }
  } catch (const std::exception& error) {
    fail(error);
    return;
  }
  report_clients();
}

void ClientWatch::forget() {
  next_look_.cancel();
  kernel_.reset();
  sockets_ = {};
}

// A look costs as much as a whole reading if the machine has thousands of sockets. Nearly every
// message for a client follows from one of totem, which may be delivered after it was counted.
bool ClientWatch::may_have_changed(SteadyTime now) {
  Activity activity{};
  const model::Totem* const totem = model::View{state_, now}.totem();
  if (totem != nullptr && !state_.sources.at(model::Source::cmap).interrupted) {
    const auto multicasts = [](const auto& counts) {
      const auto found = counts.find(model::TotemMessage::multicast);
      return found != counts.end() ? std::optional{found->second} : std::nullopt;
    };
    activity = {multicasts(totem->transmitted), multicasts(totem->received), totem->ipc_connections,
                totem->ipc_closed};
  }
  const bool is_unknown = std::ranges::any_of(activity, [](auto count) { return !count; });
  const bool is_active = std::exchange(activity_, activity) != activity || is_unknown;
  const bool is_due = whole_.is_due(now);
  return std::exchange(was_active_, is_active) || is_active || is_due;
}

void ClientWatch::look_at_suspects() {
  const auto stuck_before = sockets_.clients().stuck.size();
  try {
    for (const kernel::Inode inode : sockets_.suspects()) {
      sockets_.see(inode, kernel_.value().unread(inode), current_moment().steady);
    }
  } catch (const std::exception& error) {
    fail(error);
    return;
  }
  plan_next_look();
  if (sockets_.clients().stuck.size() != stuck_before) {
    report_clients();
  }
}

// While the membership changes, a client's own calls to corosync wait.
void ClientWatch::plan_next_look() {
  if (model::View{state_, current_moment().steady}.is_unsettled()) {
    sockets_.excuse_suspects();
  }
  if (!sockets_.suspects().empty()) {
    next_look_.start(ClientSockets::look_every);
  }
}

void ClientWatch::report_clients() {
  model::Clients clients = sockets_.clients();
  if (!shows_queues_) {
    clients.queued.reset();
    clients.behind.clear();
  }
  report_(model::ClientsSeen{.clients = std::move(clients)});
}

void ClientWatch::fail(const std::exception& error) {
  next_look_.cancel();
  kernel_.reset();
  report_(model::ReadingFailed{.source = model::Source::kernel,
                               .failure = {.call = "sock_diag", .error = error.what()}});
}

}  // namespace corosync_exporter::clients
