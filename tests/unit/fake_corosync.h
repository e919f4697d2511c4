// SPDX-License-Identifier: Apache-2.0
// A fake corosync for tests: the C functions of libquorum, libvotequorum, libcmap and libcfg that
// the program calls, on a cluster that the test describes. A test links `fake_corosync` in place of
// `corosync_libraries`; the program itself is unchanged.
//
//   fake_corosync::reset();  // a running corosync: three nodes, quorate
//   fake_corosync::fail_next("quorum_trackstart", CS_ERR_NO_MEMORY);
//   EXPECT_THROW(subscription.open(calls, CS_TRACK_CHANGES), CorosyncError);
//
// It behaves like corosync 3.1.7 and libqb 2.0.6 in experiments:
// - Calls have no time limit: hang() and freeze() keep them until the test releases them. A call
//   that hangs fails with CS_ERR_LIBRARY if its descriptor is shut down or corosync is killed.
// - A descriptor is readable while callbacks wait, and hangs up when corosync ends. Callbacks that
//   still wait are then lost, and the connection never recovers. The peer of the descriptor
//   (SO_PEERCRED) is a separate process, which ends when corosync does.
// - trackstart queues the present state before it returns.
// - votequorum_getinfo fails with CS_ERR_NOT_EXIST for a node that votequorum has never seen, and
//   leaves garbage in its answer.
// - cmap_get fails with CS_ERR_INVALID_PARAM if icmap's value is longer than the buffer. It does
//   not return the length of the value, so the caller cannot know which size would be sufficient
//   (exec/icmap.c).
// - If quorum_model_initialize fails, it may leave a handle that must be finalized.
//
// It can also play older versions of corosync and of the libraries: see Cluster.
//
// It records the calls, and each violation of the libraries' rules: see misuse().
//
// Threads: all functions work on any thread. Callbacks run in *_dispatch, as in the libraries.
#pragma once

#include <corosync/cfg.h>
#include <corosync/corotypes.h>
#include <corosync/quorum.h>
#include <corosync/votequorum.h>

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <thread>
#include <variant>
#include <vector>

namespace fake_corosync {

// ---- The cluster, as the local node sees it ----------------------------------------------------

struct Binary {
  std::vector<char> bytes{};
};
using CmapValue =
    std::variant<std::string, std::uint8_t, std::uint16_t, std::uint32_t, std::uint64_t,
                 std::int8_t, std::int16_t, std::int32_t, std::int64_t, float, double, Binary>;

enum class Version { v2_2, v2_3, v2_4, v3_0, v3_1_0, v3_1_7 };

struct Cluster {
  // Decides which requests corosync knows, and the keys that show it, which `cmap` need not have.
  Version version = Version::v3_1_7;
  Version libraries = Version::v3_1_7;  // decides which functions the program finds
  bool has_provider = true;
  std::uint32_t local_node = 0;
  quorum_ring_id ring{};
  std::vector<std::uint32_t> members{};
  bool quorate = false;
  std::uint32_t expected_votes = 0;                  // the value that votequorum announces
  std::vector<votequorum_node_t> voters{};           // in votequorum's order
  std::map<std::uint32_t, votequorum_info> infos{};  // for node 0, it answers for the local node
  std::map<std::string, CmapValue> cmap{};           // the map icmap: the configuration
  std::map<std::string, CmapValue> statistics{};     // the map with statistics
  std::map<std::uint32_t, corosync_cfg_node_status_v1> statuses{};
};

// Nodes 1 (the local one), 2 and 3, all members and quorate, on ring 1.8. Values that could be
// confused are all different.
[[nodiscard]] Cluster three_nodes();

// Starts a corosync with this cluster, and forgets all earlier faults and records. REQUIRES: no
// handle is open.
void reset(Cluster cluster = three_nodes());

// Changes the answers of corosync from now on, without callbacks to subscribers. Only clients that
// track icmap are notified.
void change(const std::function<void(Cluster&)>& change);

// ---- Callbacks: sent to all subscribers, with the cluster's present values --------------------

void send_quorum_nodelist(std::vector<std::uint32_t> joined = {},
                          std::vector<std::uint32_t> left = {});
void send_quorum_quorum();
void send_votequorum_nodelist();
void send_votequorum_quorum();
void send_votequorum_expected_votes();
#ifdef VOTEQUORUM_QDEVICE_EXTRA_NODEINFO_MAXSIZE  // corosync 3.2
void send_votequorum_device_info(std::uint32_t node, const std::string& info);
#endif

// A new ring: changes the cluster, and sends all four callbacks in corosync's order. A subscriber
// with quorum's model V0 gets no node list from quorum.
void form(quorum_ring_id ring, const std::vector<std::uint32_t>& members, bool quorate);

// ---- Start and stop ----------------------------------------------------------------------------

enum class Service { quorum, votequorum, cmap, cfg };

// kill -9: all descriptors hang up at once, the process is gone, and connecting is refused.
void kill();
// The first part of a clean stop: corosync closes all connections except those for quorum, and
// accepts no new ones; the process still exists. kill() is the second part.
void begin_to_stop();
// Closes the connections to one service. Corosync continues, and accepts new connections.
void hang_up(Service service);
// Starts corosync again after kill(), as another process.
void start();

// ---- Failures ----------------------------------------------------------------------------------

// The next call of this C function fails and has no other effect. errno becomes `system_error`.
// votequorum_dispatch fails only for a subscriber: the collector's thread calls it at any time.
void fail_next(std::string_view call, cs_error_t code, int system_error = 0);
void fail_always(std::string_view call, cs_error_t code, int system_error = 0);
void stop_failing(std::string_view call);
// The next call throws std::runtime_error, like an error in our own code.
void throw_next(std::string_view call);

// Flow control, as during a sync or under load: calls on present connections are not sent, and fail
// with CS_ERR_TRY_AGAIN (with flow_control.cpp; without it, they would hang). Connections that are
// made later get answers.
void control_flow();
void stop_controlling_flow();

// From now on, `around` makes each callback, to test faults in the code that the callback calls.
// Only quorum's callbacks themselves call this library (quorum_context_get).
using AroundCallback = std::function<void(const std::function<void()>& callback)>;
void around_callbacks(AroundCallback around);

// Keeps each call of this function until release(). freeze() keeps all calls that wait for
// corosync, like SIGSTOP: all except *_fd_get, *_context_get, *_dispatch and *_finalize.
void hang(std::string_view call);
void release(std::string_view call);
void freeze();
void thaw();

// Waits until a call of this function hangs. Returns false after `limit`.
[[nodiscard]] bool wait_until_hanging(std::string_view call,
                                      std::chrono::milliseconds limit = std::chrono::seconds{10});

// ---- Records -----------------------------------------------------------------------------------

[[nodiscard]] std::size_t open_handles();
[[nodiscard]] std::size_t open_handles(Service service);

// The number of calls of this function since reset(), including failed ones.
[[nodiscard]] std::size_t calls(std::string_view call);
// The names of all functions that the thread has called.
[[nodiscard]] std::vector<std::string> called_by(std::thread::id thread);
// The flags of each successful *_trackstart.
[[nodiscard]] std::vector<unsigned int> track_flags(Service service);
// The number of present subscribers.
[[nodiscard]] std::size_t trackers(Service service);

// Violations of the libraries' rules, one line for each:
// - two threads use one handle, or connect and finalize in one library, at the same time;
// - a handle is used after it was finalized, or with another service;
// - a handle is finalized in its own callback;
// - the structure of callbacks has no callbacks;
// - this version of corosync lacks the request, except corosync_cfg_node_status_get in 3.1.0;
// - a call would crash corosync or cause errors in its log: it reads statistics into a buffer that
//   may be too small, tracks them, or asks for the status of a node that is
//   not configured.
[[nodiscard]] std::vector<std::string> misuse();

}  // namespace fake_corosync
