// SPDX-License-Identifier: Apache-2.0
// How often the exporter asks corosync, when it cancels a call, and when it repeats a failed try.
#pragma once

#include <chrono>

namespace corosync_exporter::watch {

struct Timing {
  std::chrono::milliseconds poll_interval = std::chrono::seconds{5};
  std::chrono::milliseconds stale_after = std::chrono::seconds{15};
  bool has_slow_pace = false;  // otherwise each poll reads all keys (pace.h)

  // ---- One call ----
  // A call that waits for longer is cancelled, and its connection ends with it: corosync may spin
  // at realtime priority while an unread request is pending (exec/ipc_glue.c: flow control).
  // Normally, a call takes 10 to 60 us.
  std::chrono::milliseconds call_limit{250};
  // How often the loop checks the current call. It cancels a call that is overdue in two checks in
  // a row, so at most 20 % after its limit.
  std::chrono::milliseconds call_check_interval = call_limit / 10;

  // ---- The connection ----
  // A failed try is repeated after shortest_retry, then after twice that, up to longest_retry. A
  // connection that lasted longer than longest_retry resets the pause.
  std::chrono::milliseconds shortest_retry{250};
  std::chrono::milliseconds longest_retry = std::chrono::seconds{2};
  // After a cancelled call: the poll interval, but at most this.
  std::chrono::milliseconds longest_interrupted_retry = std::chrono::seconds{5};
  // After errors for which each try costs something, such as a line in corosync's log: no access,
  // no space left in /dev/shm, no memory, no descriptors, or an error of the exporter itself.
  // Also for readings.
  std::chrono::milliseconds refused_retry = std::chrono::seconds{30};

  // ---- Readings ----
  // On a new connection, the second poll comes after this, the next after twice that, and so on,
  // until it is known whether the membership is settled.
  std::chrono::milliseconds first_proof_after{250};
  // A source that fails is tried again after reading_retry, an interrupted one after poll_interval;
  // then after twice that, up to longest_pause.
  std::chrono::milliseconds reading_retry = std::chrono::seconds{1};
  std::chrono::milliseconds longest_pause = std::chrono::minutes{1};
  // Once a reading has taken this long, the remaining links wait for the next one. This bounds what
  // a reading costs a slow corosync, or one with many links.
  std::chrono::milliseconds links_wait_after{4};
};

}  // namespace corosync_exporter::watch
