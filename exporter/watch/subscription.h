// SPDX-License-Identifier: Apache-2.0
// The subscription to corosync's notifications: of quorum(3) and, if it is the provider, of
// votequorum(3), each on a connection of its own. Callbacks become events, in the order in which
// each service sent them. There is no order between the two services.
//
// Before corosync 3.1, or with its older libraries, quorum has no node list callback. The same
// events then come from MembershipTracker, which needs a third connection, to cmap.
//
// Threads: one at a time. The collector opens and ends a subscription, as both wait for corosync.
// In between the loop owns it, and dispatch() never waits. Errors: CorosyncError; open()
// and stop() also CancelledError. A connection never recovers: end the subscription after an error.
// If dispatch() throws std::bad_alloc, the program ends.
#pragma once

#include <corosync/quorum.h>
#include <corosync/votequorum.h>

#include <exception>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "model/events.h"
#include "watch/call.h"
#include "watch/cmap_reader.h"
#include "watch/generation.h"
#include "watch/handle.h"
#include "watch/membership_tracker.h"

namespace corosync_exporter::watch {

class Subscription {
 public:
  using Events = std::vector<std::pair<Moment, model::Event>>;

  // First finds out which requests this corosync knows (generation.h). Then subscribes with
  // CS_TRACK_CHANGES (quorum_trackstart(3)): to the present state and to each
  // change. The present state can be dispatched at once, because corosync queues it before it
  // answers. Call it once. After an error, give what is half open to Drain.
  void open(Calls& calls);

  // False if corosync reports QUORUM_FREE: no provider is configured, and votequorum refuses
  // connections.
  [[nodiscard]] bool has_provider() const noexcept { return quorum_type_ == QUORUM_SET; }

  [[nodiscard]] Generation generation() const noexcept { return generation_; }

  // Readable when dispatch() has something to do. quorum's is the first. Empty before open() has
  // connected.
  [[nodiscard]] std::vector<int> descriptors() const;

  // Handles the notifications that have arrived, at most a batch of them; if there are more, the
  // descriptors stay readable. Events from before an error are kept.
  void dispatch();
  [[nodiscard]] Events take_events();

  // Unsubscribes, with quorum_trackstop(3) and votequorum_trackstop(3).
  void stop(Calls& calls);

 private:
  // Callbacks put their events here. On the heap, as the libraries keep its address.
  struct Inbox {
    Events events;
    std::exception_ptr failure;
    std::optional<MembershipTracker> membership;  // only without quorum's model V1
    template <class Action>
    void run(Action&& action) noexcept;
    template <class MakeEvent>
    void add(MakeEvent&& make_event) noexcept;
  };
  // The inbox of the subscription that a callback is for: by quorum_context_get(3), or by the
  // context that votequorum_trackstart(3) was given.
  static Inbox& inbox_of(quorum_handle_t handle) noexcept;
  static Inbox& inbox_of_context(std::uint64_t context) noexcept;

  static void quorum_nodelist(quorum_handle_t handle, quorum_ring_id ring,
                              std::uint32_t member_count, const std::uint32_t* members,
                              std::uint32_t joined_count, const std::uint32_t* joined,
                              std::uint32_t left_count, const std::uint32_t* left) noexcept;
  static void quorum_quorum(quorum_handle_t handle, std::uint32_t quorate, quorum_ring_id ring,
                            std::uint32_t member_count, const std::uint32_t* members) noexcept;
  static void quorum_quorum_v0(quorum_handle_t handle, std::uint32_t quorate,
                               std::uint64_t sequence, std::uint32_t member_count,
                               std::uint32_t* members) noexcept;
  static void cmap_member(cmap_handle_t handle, cmap_track_handle_t track, std::int32_t event,
                          const char* key, cmap_notify_value new_value, cmap_notify_value old_value,
                          void* context) noexcept;
  static void votequorum_nodelist(votequorum_handle_t handle, std::uint64_t context,
                                  votequorum_ring_id_t ring, std::uint32_t count,
                                  std::uint32_t* nodes) noexcept;
  static void votequorum_quorum(votequorum_handle_t handle, std::uint64_t context,
                                std::uint32_t quorate, std::uint32_t count,
                                votequorum_node_t* nodes) noexcept;
  static void votequorum_expected_votes(votequorum_handle_t handle, std::uint64_t context,
                                        std::uint32_t votes) noexcept;
  static void votequorum_device_info(votequorum_handle_t handle, std::uint64_t context,
                                     std::uint32_t node, std::uint32_t size, void* info) noexcept;

  void subscribe_to_quorum(Calls& calls);
  void subscribe_to_quorum_v0(Calls& calls);
  void subscribe_to_votequorum(Calls& calls);

  std::unique_ptr<Inbox> inbox_ = std::make_unique<Inbox>();  // outlives the handles below
  Generation generation_ = Generation::v2;
  std::uint32_t quorum_type_ = QUORUM_FREE;
  Connection<quorum_finalize> quorum_;
  Connection<votequorum_finalize> votequorum_;
  std::optional<CmapReader> cmap_;  // to find the generation; it stays for MembershipTracker
};

}  // namespace corosync_exporter::watch
