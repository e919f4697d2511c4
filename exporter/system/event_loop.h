// SPDX-License-Identifier: Apache-2.0
// A wrapper of libqb's main loop for descriptors, timers and signals, with a way for other threads
// to wake it.
//
// Threads: only the thread that calls run() may use these classes, except for Wakeup::wake.
//
// Errors: a handler may throw. The loop then stops, and run() throws the exception again, so no
// exception crosses C frames.
//
// Only one loop in a process may handle signals, because libqb keeps their pipe in a global
// variable.
#pragma once

#include <qb/qbloop.h>

#include <chrono>
#include <exception>
#include <functional>
#include <map>
#include <memory>

#include "base/descriptor.h"

namespace corosync_exporter {

class EventLoop {
 public:
  using Handler = std::function<void()>;

  EventLoop();

  void run();
  void stop();

  // Calls `handler` each time `descriptor` is readable or its peer has hung up, until remove().
  void on_readable(int descriptor, Handler handler);
  // Call this before you close the descriptor.
  void remove(int descriptor);

  void on_signal(int signal, Handler handler);

 private:
  friend class Timer;

  struct Destroy {
    void operator()(qb_loop_t* loop) const noexcept { qb_loop_destroy(loop); }
  };

  void call(const Handler& handler) noexcept;
  static int32_t readable(int32_t descriptor, int32_t events, void* loop) noexcept;
  static int32_t signalled(int32_t signal, void* loop) noexcept;

  std::unique_ptr<qb_loop_t, Destroy> loop_;
  // Shared, so that a handler can remove itself: it is destroyed only after it has returned.
  std::map<int, std::shared_ptr<const Handler>> readers_;
  std::map<int, Handler> signals_;
  std::exception_ptr failure_;
};

// Calls its handler once after each start(), when the delay has passed. Not movable, because libqb
// stores its address.
class Timer {
 public:
  Timer(EventLoop& loop, EventLoop::Handler handler);
  ~Timer() { cancel(); }
  Timer(const Timer&) = delete;
  Timer& operator=(const Timer&) = delete;

  // Restarts the delay if the timer is already running.
  void start(std::chrono::nanoseconds delay);
  void cancel();
  [[nodiscard]] bool is_running() const noexcept { return handle_ != 0; }

 private:
  static void expired(void* timer) noexcept;

  EventLoop& loop_;
  EventLoop::Handler handler_;
  qb_loop_timer_handle handle_ = 0;
};

// A Timer that is also on time after a pause of the process, at the price of a descriptor. SIGSTOP
// interrupts epoll_wait, which libqb then repeats with its whole timeout.
// Once this timer has woken the loop, the others that are due expire, too.
class KernelTimer {
 public:
  KernelTimer(EventLoop& loop, EventLoop::Handler handler);
  ~KernelTimer();
  KernelTimer(const KernelTimer&) = delete;
  KernelTimer& operator=(const KernelTimer&) = delete;

  // Restarts the delay if the timer is already running.
  void start(std::chrono::nanoseconds delay);
  void cancel();

 private:
  EventLoop& loop_;
  Descriptor timer_;
};

// Lets another thread call a handler on the loop's thread.
class Wakeup {
 public:
  Wakeup(EventLoop& loop, EventLoop::Handler handler);
  ~Wakeup();
  Wakeup(const Wakeup&) = delete;
  Wakeup& operator=(const Wakeup&) = delete;

  // May be called by any thread. Several calls before the handler runs lead to one call of the
  // handler.
  void wake() const noexcept;

 private:
  EventLoop& loop_;
  Descriptor event_;
};

}  // namespace corosync_exporter
