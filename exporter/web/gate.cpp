// SPDX-License-Identifier: Apache-2.0
#include "web/gate.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <exception>
#include <thread>
#include <utility>

#include "web/socket_address.h"

namespace corosync_exporter::web {
namespace {

// The kernel holds back a client that sends nothing for this time, so that it occupies no thread.
constexpr int defer_seconds = 3600;

constexpr std::chrono::milliseconds exhausted_pause{50};

// How often to look for a free thread while connections wait for one.
constexpr int between_looks = 2;  // ms

constexpr int idle_milliseconds = std::chrono::milliseconds{Gate::longest_idle}.count();

// Thread-local, because civetweb's callbacks do not get the descriptor.
// NOLINTNEXTLINE(cppcoreguidelines-avoid-non-const-global-variables)
thread_local int served_by_this_thread = -1;

}  // namespace

Gate::Gate(Connections& connections, Callbacks callbacks)
    : connections_{connections}, callbacks_{std::move(callbacks)} {}

int Gate::listen(int descriptor, int backlog) noexcept {
  try {
    if (setsockopt(descriptor, IPPROTO_TCP, TCP_DEFER_ACCEPT, &defer_seconds,
                   sizeof(defer_seconds)) != 0) {
      callbacks_.not_deferred(errno);
    }
    listeners_.reserve(listeners_.size() + 1);
  } catch (const std::exception&) {
    errno = ENOMEM;
    return -1;
  }
  if (::listen(descriptor, backlog) != 0) {
    return -1;
  }
  listeners_.push_back(descriptor);
  return 0;
}

int Gate::accept(int listener, sockaddr* address, socklen_t* length) noexcept {
  if (next_ < 0) {
    const int error = let_in(listener);
    find_next();
    if (next_ < 0) {
      errno = error;
      return -1;
    }
  }
  const int descriptor = std::exchange(next_, -1);
  // It fails if the client has gone. Its request could still be read, but nobody would know whose
  // wrong password it has.
  if (getpeername(descriptor, address, length) != 0) {
    close(descriptor);
    errno = ECONNABORTED;
    return -1;
  }
  return descriptor;
}

int Gate::poll(pollfd* descriptors, nfds_t count, int timeout) noexcept {
  const int client = count == 1 ? descriptors->fd : -1;
  const std::optional<Wait> wait = connections_.begin_wait(client);
  if (!wait) {
    // With the system's civetweb, everything on these threads polls through here, the log included.
    const bool is_listener = count > 0 && std::ranges::contains(listeners_, descriptors->fd);
    return is_listener ? wait_for_clients({descriptors, count}, timeout)
                       : ::poll(descriptors, count, timeout);
  }
  served_by_this_thread = client;
  const bool is_kept = wait->phase == Phase::kept;
  const bool is_late = wait->phase == Phase::asking && wait->waited >= longest_request;
  int ready = is_late ? 0 : ::poll(descriptors, count, is_kept ? idle_milliseconds : timeout);
  int error = errno;
  if (ready == 0 && (is_kept || is_late)) {
    ready = -1;
    error = ETIMEDOUT;
  }
  connections_.end_wait(client, ready > 0);
  errno = error;
  return ready;
}

// Accepts connections even if no thread is free, so that next() can prefer networks with few.
int Gate::wait_for_clients(std::span<pollfd> listeners, int timeout) noexcept {
  callbacks_.awaits_clients();
  find_next();
  const int limit = next_ >= 0 ? 0 : connections_.is_crowded() ? between_looks : timeout;
  const int ready = ::poll(listeners.data(), listeners.size(), limit);
  for (const pollfd& listener : listeners) {
    if (ready > 0 && (listener.revents & POLLIN) != 0) {
      let_in(listener.fd);
    }
  }
  find_next();
  for (pollfd& listener : listeners) {
    listener.revents = 0;
  }
  if (next_ < 0) {
    return std::min(ready, 0);
  }
  listeners.front().revents = POLLIN;  // accept() ignores which one it is
  return 1;
}

// Accepts a connection and adds it to the registry, or refuses it. Returns the error of accept(2),
// or EAGAIN.
int Gate::let_in(int listener) noexcept {
  sockaddr_storage peer{};
  socklen_t length = sizeof(peer);
  const int descriptor = ::accept(listener, reinterpret_cast<sockaddr*>(&peer), &length);
  const int error = descriptor < 0 ? errno : EAGAIN;
  try {
    if (error == EMFILE || error == ENFILE || error == ENOBUFS || error == ENOMEM) {
      callbacks_.exhausted(error);
      std::this_thread::sleep_for(exhausted_pause);
    }
    if (descriptor >= 0 &&
        !connections_.add(descriptor, network_of(reinterpret_cast<const sockaddr&>(peer)))) {
      refuse(descriptor);
    } else if (const auto excess = connections_.excess()) {
      refuse(*excess);
    }
  } catch (const std::exception&) {
    // Out of memory.
    if (descriptor >= 0) {
      close(descriptor);
    }
  }
  return error;
}

void Gate::refuse(int descriptor) noexcept {
  try {
    callbacks_.refused(descriptor, peer_of(descriptor));
  } catch (const std::exception&) {
    // Out of memory: the client gets no answer.
  }
  // If a request is left unread, close() resets the connection, and the client may lose the answer.
  constexpr std::size_t most = 1UL << 20;
  static_cast<void>(::recv(descriptor, nullptr, most, MSG_TRUNC | MSG_DONTWAIT));
  ::close(descriptor);
}

void Gate::find_next() noexcept {
  if (next_ >= 0) {
    return;
  }
  next_ = connections_.next().value_or(-1);
  try {
    if (const auto left = next_ < 0 ? connections_.free_threads() : std::nullopt) {
      callbacks_.left(*left);
    }
  } catch (const std::exception&) {
    // Out of memory: the client that left is not logged.
  }
}

int Gate::served() noexcept { return served_by_this_thread; }

// civetweb calls this when it is done with a client, which may open its next connection before this
// one is closed.
int Gate::shutdown(int descriptor, int how) noexcept {
  connections_.leave(descriptor);
  return ::shutdown(descriptor, how);
}

int Gate::close(int descriptor) noexcept {
  connections_.remove(descriptor);  // first: a new connection may get the same number at once
  return ::close(descriptor);
}

void Gate::stop_listening() {
  for (const int listener : listeners_) {
    ::shutdown(listener, SHUT_RD);
  }
}

}  // namespace corosync_exporter::web
