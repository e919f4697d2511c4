// SPDX-License-Identifier: Apache-2.0
// Traffic for a cluster: joins a group of corosync (libcpg) and sends messages to it at a fixed
// rate, like Pacemaker or a cluster file system, until it gets a signal. It also reads messages,
// because corosync would keep them otherwise.
//
// Prints "joined" when it is in the group. On SIGTERM or SIGINT, it exits with 0. If a call fails,
// it exits with 1. While corosync is frozen, calls hang, but signals still work.
#include <corosync/cpg.h>
#include <poll.h>
#include <sys/uio.h>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <string_view>
#include <system_error>
#include <thread>
#include <vector>

namespace {

using Clock = std::chrono::steady_clock;

struct Order {
  std::string_view group;
  unsigned int messages_a_second;
  std::size_t bytes;
};

// Does not wait for other threads, because one may wait for corosync.
[[noreturn]] void end(int status) {
  std::fflush(nullptr);
  std::_Exit(status);
}

void check(cs_error_t code, const char* call) {
  if (code != CS_OK) {
    std::fprintf(stderr, "cpg_traffic: %s: %s\n", call, cs_strerror(code));
    end(EXIT_FAILURE);
  }
}

void deliver(cpg_handle_t /*handle*/, const cpg_name* /*group*/, std::uint32_t /*node*/,
             std::uint32_t /*pid*/, void* /*message*/, std::size_t /*length*/) noexcept {}

void change(cpg_handle_t /*handle*/, const cpg_name* /*group*/, const cpg_address* /*members*/,
            std::size_t /*count*/, const cpg_address* /*left*/, std::size_t /*left_count*/,
            const cpg_address* /*joined*/, std::size_t /*joined_count*/) noexcept {}

cpg_handle_t join(std::string_view group) {
  cpg_callbacks_t callbacks{.cpg_deliver_fn = deliver, .cpg_confchg_fn = change};
  cpg_handle_t handle = 0;
  check(cpg_initialize(&handle, &callbacks), "cpg_initialize");
  cpg_name name{};
  name.length = static_cast<std::uint32_t>(group.copy(name.value, sizeof(name.value)));
  cs_error_t code = CS_OK;
  // Corosync refuses this during a membership sync.
  while ((code = cpg_join(handle, &name)) == CS_ERR_TRY_AGAIN) {
    std::this_thread::sleep_for(std::chrono::milliseconds{100});
  }
  check(code, "cpg_join");
  return handle;
}

void send(cpg_handle_t handle, std::vector<char>& message) {
  const iovec part{.iov_base = message.data(), .iov_len = message.size()};
  const cs_error_t code = cpg_mcast_joined(handle, CPG_TYPE_AGREED, &part, 1);
  if (code != CS_ERR_TRY_AGAIN) {  // corosync has no space for it
    check(code, "cpg_mcast_joined");
  }
}

[[noreturn]] void traffic(const Order& order) {
  const cpg_handle_t handle = join(order.group);
  int descriptor = -1;
  check(cpg_fd_get(handle, &descriptor), "cpg_fd_get");
  std::puts("joined");
  std::fflush(stdout);

  std::vector<char> message(order.bytes);
  const auto interval = Clock::duration{std::chrono::seconds{1}} / order.messages_a_second;
  auto due = Clock::now();
  while (true) {
    const auto wait = std::chrono::ceil<std::chrono::milliseconds>(due - Clock::now()).count();
    pollfd ready{.fd = descriptor, .events = POLLIN, .revents = 0};
    if (poll(&ready, 1, wait > 0 ? static_cast<int>(wait) : 0) > 0) {
      check(cpg_dispatch(handle, CS_DISPATCH_ALL), "cpg_dispatch");
    }
    if (const auto now = Clock::now(); now >= due) {
      send(handle, message);
      // If corosync delayed the call, skip the messages that are overdue.
      due = std::max(due + interval, now);
    }
  }
}

bool read_number(std::string_view text, std::size_t least, std::size_t most, std::size_t& number) {
  const auto [rest, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc{} && rest == text.data() + text.size() && number >= least &&
         number <= most;
}

}  // namespace

int main(int argc, char** argv) {
  std::size_t messages_a_second = 0;
  std::size_t bytes = 0;
  // Corosync accepts messages of up to 1 MiB, including its own header.
  if (argc != 4 || std::strlen(argv[1]) == 0 || std::strlen(argv[1]) > CPG_MAX_NAME_LENGTH ||
      !read_number(argv[2], 1, 100'000, messages_a_second) ||
      !read_number(argv[3], 1, 1'000'000, bytes)) {
    std::fputs("Usage: cpg_traffic GROUP MESSAGES-A-SECOND BYTES\n", stderr);
    return 2;
  }
  sigset_t ends;
  sigemptyset(&ends);
  sigaddset(&ends, SIGTERM);
  sigaddset(&ends, SIGINT);
  pthread_sigmask(SIG_BLOCK, &ends, nullptr);  // before the thread starts, which inherits it

  std::thread{traffic, Order{argv[1], static_cast<unsigned int>(messages_a_second), bytes}}
      .detach();
  int signal = 0;
  sigwait(&ends, &signal);
  end(EXIT_SUCCESS);
}
