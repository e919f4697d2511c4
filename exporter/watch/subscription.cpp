// SPDX-License-Identifier: Apache-2.0
#include "watch/subscription.h"

#include <algorithm>
#include <span>
#include <string>
#include <string_view>

#include "base/clock.h"
#include "base/utf8.h"
#include "config/cmap_keys.h"
#include "watch/generation.h"
#include "watch/libraries.h"

namespace corosync_exporter::watch {

using namespace model;

namespace {

// The most callbacks of one dispatch, so that a storm of them cannot delay the loop's timers.
constexpr int batch_size = 128;

std::vector<NodeId> node_ids(const std::uint32_t* ids, std::uint32_t count) {
  std::vector<NodeId> nodes;
  nodes.reserve(count);
  for (const std::uint32_t id : std::span{ids, count}) {
    nodes.push_back(NodeId{id});
  }
  return nodes;
}

RingId ring_id(const quorum_ring_id& ring) {
  return {.leader = NodeId{ring.nodeid}, .sequence = ring.seq};
}

// What a quorum device publishes may be anything, usually text that ends with a 0.
std::string device_info(std::string_view bytes) {
  constexpr std::size_t most_bytes = 256;
  std::string text = shortened(valid_utf8(bytes.substr(0, bytes.find('\0'))), most_bytes);
  std::ranges::replace_if(
      text, [](unsigned char c) { return c < ' '; }, ' ');
  return text;
}

// The libraries pass a context back as a number; here it is an address.
std::uint64_t as_context(const void* object) { return reinterpret_cast<std::uintptr_t>(object); }

// Calls *_dispatch, which handles one notification at a time, until none is left.
template <class Connection, class Dispatch>
void dispatch_batch(std::string_view call, const Connection& connection, Dispatch dispatch) {
  cs_error_t code = CS_OK;
  bool is_alive = false;
  for (int i = 0; i < batch_size; ++i) {
    code = dispatch(connection.handle(), CS_DISPATCH_ONE_NONBLOCKING);
    if (code == CS_ERR_TRY_AGAIN) {
      return;  // none is left
    }
    // If corosync is newer than the library, it may send notifications that the library does not
    // know. The library removes such a one and returns the same code as for a lost connection.
    if (code != CS_ERR_LIBRARY || has_hung_up(connection.descriptor())) {
      check(code, call);
      is_alive = true;
    }
  }
  // With `qb_ipc_type: socket` in corosync.conf, a lost connection does not hang up.
  if (!is_alive) {
    check(code, call);
  }
}

}  // namespace

template <class Action>
void Subscription::Inbox::run(Action&& action) noexcept {
  try {
    action();
  } catch (...) {  // no memory, above all. The caller is C, so dispatch() throws it again.
    failure = std::current_exception();
  }
}

template <class MakeEvent>
void Subscription::Inbox::add(MakeEvent&& make_event) noexcept {
  run([&] { events.push_back({current_moment(), make_event()}); });
}

void Subscription::open(Calls& calls) {
  CmapReader& icmap = cmap_.emplace(calls, CMAP_MAP_ICMAP);
  generation_ = find_generation(icmap);
  if (has_quorum_model_v1(generation_)) {
    cmap_.reset();
    subscribe_to_quorum(calls);
  } else {
    inbox_->membership.emplace();
    // Corosync does not change these keys while it notifies, so it is safe to track them.
    icmap.track(members_prefix(generation_), cmap_member, inbox_.get());
    subscribe_to_quorum_v0(calls);
  }
  if (has_provider()) {
    subscribe_to_votequorum(calls);
  }
}

void Subscription::subscribe_to_quorum(Calls& calls) {
  quorum_model_v1_data_t callbacks{.model = QUORUM_MODEL_V1,
                                   .quorum_notify_fn = quorum_quorum,
                                   .nodelist_notify_fn = quorum_nodelist};
  quorum_ = connect<quorum_finalize>(
      calls, "quorum_model_initialize",
      [&](auto* handle) {
        return newer_functions().model_initialize(
            handle, QUORUM_MODEL_V1, reinterpret_cast<quorum_model_data_t*>(&callbacks),
            &quorum_type_, inbox_.get());
      },
      "quorum_fd_get", quorum_fd_get);
  calls.make("quorum_trackstart", quorum_.descriptor(),
             [&] { return quorum_trackstart(quorum_.handle(), CS_TRACK_CHANGES); });
}

void Subscription::subscribe_to_quorum_v0(Calls& calls) {
  quorum_callbacks_t callbacks{.quorum_notify_fn = quorum_quorum_v0};
  quorum_ = connect<quorum_finalize>(
      calls, "quorum_initialize",
      [&](auto* handle) { return quorum_initialize(handle, &callbacks, &quorum_type_); },
      "quorum_fd_get", quorum_fd_get);
  if (!has_provider()) {
    throw CorosyncError{"quorum_initialize", CS_ERR_VERSION,
                        "before 3.1, corosync reports its members only with a quorum provider"};
  }
  check(quorum_context_set(quorum_.handle(), inbox_.get()), "quorum_context_set");
  calls.make("quorum_trackstart", quorum_.descriptor(),
             [&] { return quorum_trackstart(quorum_.handle(), CS_TRACK_CHANGES); });
}

void Subscription::subscribe_to_votequorum(Calls& calls) {
#ifdef VOTEQUORUM_QDEVICE_EXTRA_NODEINFO_MAXSIZE  // corosync 3.2
  constexpr auto initialize = votequorum_model_initialize;
  votequorum_model_v1_data_t callbacks{};
  callbacks.model = VOTEQUORUM_MODEL_V1;
  callbacks.votequorum_qdevice_extra_info_fn = votequorum_device_info;
#else
  constexpr auto initialize = votequorum_initialize;
  votequorum_callbacks_t callbacks{};
#endif
  callbacks.votequorum_quorum_notify_fn = votequorum_quorum;
  callbacks.votequorum_expectedvotes_notify_fn = votequorum_expected_votes;
  callbacks.votequorum_nodelist_notify_fn = votequorum_nodelist;
  votequorum_ = connect<votequorum_finalize>(
      calls, "votequorum_initialize", [&](auto* handle) { return initialize(handle, &callbacks); },
      "votequorum_fd_get", votequorum_fd_get);
  calls.make("votequorum_trackstart", votequorum_.descriptor(), [&] {
    return votequorum_trackstart(votequorum_.handle(), as_context(inbox_.get()), CS_TRACK_CHANGES);
  });
}

std::vector<int> Subscription::descriptors() const {
  std::vector<int> descriptors;
  if (quorum_) {
    descriptors.push_back(quorum_.descriptor());
  }
  if (votequorum_) {
    descriptors.push_back(votequorum_.descriptor());
  }
  if (cmap_) {
    descriptors.push_back(cmap_->descriptor());
  }
  return descriptors;
}

void Subscription::dispatch() {
  dispatch_batch("quorum_dispatch", quorum_, quorum_dispatch);
  if (votequorum_) {
    dispatch_batch("votequorum_dispatch", votequorum_, votequorum_dispatch);
  }
  if (cmap_) {  // for all that corosync sent before the node lists that were just read
    dispatch_batch("quorum_dispatch", quorum_, quorum_dispatch);
    cmap_->dispatch();
  }
  if (inbox_->failure) {
    std::rethrow_exception(std::exchange(inbox_->failure, nullptr));
  }
}

Subscription::Events Subscription::take_events() {
  if (inbox_->membership) {
    for (Event& event : inbox_->membership->take_events()) {
      inbox_->events.emplace_back(current_moment(), std::move(event));
    }
  }
  return std::exchange(inbox_->events, {});
}

void Subscription::stop(Calls& calls) {
  calls.make("quorum_trackstop", quorum_.descriptor(),
             [&] { return quorum_trackstop(quorum_.handle()); });
  if (votequorum_) {
    calls.make("votequorum_trackstop", votequorum_.descriptor(),
               [&] { return votequorum_trackstop(votequorum_.handle()); });
  }
}

Subscription::Inbox& Subscription::inbox_of(quorum_handle_t handle) noexcept {
  const void* context = nullptr;
  quorum_context_get(handle, &context);  // cannot fail for the handle of a callback
  // Ours, and never const: NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast)
  return *static_cast<Inbox*>(const_cast<void*>(context));
}

Subscription::Inbox& Subscription::inbox_of_context(std::uint64_t context) noexcept {
  return *reinterpret_cast<Inbox*>(context);  // NOLINT(performance-no-int-to-ptr): it was one
}

void Subscription::quorum_nodelist(quorum_handle_t handle, quorum_ring_id ring,
                                   std::uint32_t member_count, const std::uint32_t* members,
                                   std::uint32_t joined_count, const std::uint32_t* joined,
                                   std::uint32_t left_count, const std::uint32_t* left) noexcept {
  inbox_of(handle).add([&] {
    return NodeListNotified{.ring = ring_id(ring),
                            .members = node_ids(members, member_count),
                            .joined = node_ids(joined, joined_count),
                            .left = node_ids(left, left_count)};
  });
}

void Subscription::quorum_quorum(quorum_handle_t handle, std::uint32_t quorate, quorum_ring_id ring,
                                 std::uint32_t /*member_count*/,
                                 const std::uint32_t* /*members*/) noexcept {
  inbox_of(handle).add(
      [&] { return QuorumNotified{.quorate = quorate != 0, .ring = ring_id(ring)}; });
}

void Subscription::quorum_quorum_v0(quorum_handle_t handle, std::uint32_t quorate,
                                    std::uint64_t sequence, std::uint32_t /*member_count*/,
                                    std::uint32_t* /*members*/) noexcept {
  Inbox& inbox = inbox_of(handle);
  inbox.run([&] { inbox.membership.value().add_verdict(quorate != 0, sequence); });
}

void Subscription::cmap_member(cmap_handle_t /*handle*/, cmap_track_handle_t /*track*/,
                               std::int32_t event, const char* key, cmap_notify_value /*new_value*/,
                               cmap_notify_value /*old_value*/, void* context) noexcept {
  Inbox& inbox = *static_cast<Inbox*>(context);
  if (const auto node = config::parse_join_count_key(key); node && event != CMAP_TRACK_DELETE) {
    inbox.run([&] { inbox.membership.value().add_join(*node); });
  }
}

void Subscription::votequorum_nodelist(votequorum_handle_t /*handle*/, std::uint64_t context,
                                       votequorum_ring_id_t ring, std::uint32_t count,
                                       std::uint32_t* nodes) noexcept {
  Inbox& inbox = inbox_of_context(context);
  inbox.add([&] {
    if (inbox.membership) {
      inbox.membership->add_node_list({.leader = NodeId{ring.nodeid}, .sequence = ring.seq},
                                      node_ids(nodes, count));
    }
    return VotequorumNodeListNotified{};
  });
}

void Subscription::votequorum_quorum(votequorum_handle_t /*handle*/, std::uint64_t context,
                                     std::uint32_t /*quorate*/, std::uint32_t count,
                                     votequorum_node_t* nodes) noexcept {
  Inbox& inbox = inbox_of_context(context);
  inbox.add([&] {
    // 2.3 has the same keys and requests as 2.4. But it sends no node list, and this message has
    // another layout, so `count` is garbage.
    if (inbox.membership && !inbox.membership->has_node_list()) {
      throw too_old("votequorum_dispatch");
    }
    VotequorumQuorumNotified event;
    for (const votequorum_node_t& node : std::span{nodes, count}) {
      if (node.nodeid != VOTEQUORUM_QDEVICE_NODEID) {  // a registered qdevice is in the list too
        event.voters.push_back(NodeId{node.nodeid});
      }
    }
    return event;
  });
}

void Subscription::votequorum_expected_votes(votequorum_handle_t /*handle*/, std::uint64_t context,
                                             std::uint32_t /*votes*/) noexcept {
  inbox_of_context(context).add([] { return ExpectedVotesNotified{}; });
}

void Subscription::votequorum_device_info(votequorum_handle_t /*handle*/, std::uint64_t context,
                                          std::uint32_t node, std::uint32_t size,
                                          void* info) noexcept {
  inbox_of_context(context).add([&] {
    return DeviceInfoNotified{.node = NodeId{node},
                              .info = device_info({static_cast<const char*>(info), size})};
  });
}

}  // namespace corosync_exporter::watch
