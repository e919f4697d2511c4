// SPDX-License-Identifier: Apache-2.0
// Decides when to ask the kernel about corosync's clients, and turns its answers into events. It
// makes no request to corosync.
//
// Threads: the loop's. Errors become the event ReadingFailed.
#pragma once

#include <array>
#include <functional>
#include <optional>

#include "base/whole_readings.h"
#include "clients/client_sockets.h"
#include "kernel/sock_diag.h"
#include "model/cluster_state.h"
#include "model/events.h"
#include "system/event_loop.h"

namespace corosync_exporter::clients {

class ClientWatch {
 public:
  using Report = std::function<void(model::Event)>;

  // `state` must outlive it. `shows_queues`: it also reports the clients that are behind.
  ClientWatch(EventLoop& loop, const model::ClusterState& state, bool shows_queues, Report report);

  // Call it once for each poll, after its readings.
  void poll();
  // The connection to corosync has ended.
  void forget();

 private:
  // Totem's messages in both directions, and the open and closed connections.
  using Activity = std::array<std::optional<std::uint64_t>, 4>;

  [[nodiscard]] bool may_have_changed(SteadyTime now);
  void look_at_suspects();
  void plan_next_look();
  void report_clients();
  void fail(const std::exception& error);

  const model::ClusterState& state_;
  const bool shows_queues_;
  const Report report_;
  std::optional<kernel::SockDiag> kernel_;  // empty after a failure
  ClientSockets sockets_;
  Activity activity_{};
  bool was_active_ = true;
  WholeReadings whole_;
  KernelTimer next_look_;  // libqb's own timers spin through their last millisecond
};

}  // namespace corosync_exporter::clients
