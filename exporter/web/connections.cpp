// SPDX-License-Identifier: Apache-2.0
#include "web/connections.h"

#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <utility>

#include "web/socket_address.h"

namespace corosync_exporter::web {
namespace {

// A silent client keeps its thread for this time even if others need it. Otherwise simultaneous
// handshakes would end each other.
constexpr std::chrono::milliseconds patience{20};

// If no thread became free for this time, even clients that may_stay() must leave.
constexpr std::chrono::milliseconds standstill{100};

// A thread needs at most this time to notice that its client was shut down.
constexpr std::chrono::milliseconds time_to_end{20};

pollfd end_of(int client) { return {.fd = client, .events = POLLRDHUP, .revents = 0}; }

bool has_hung_up(int client) {
  pollfd end = end_of(client);
  return ::poll(&end, 1, 0) > 0;
}

}  // namespace

Connections::~Connections() {
  for (const Connection& left : open_) {
    ::close(left.descriptor);
  }
}

bool Connections::add(int descriptor, const Network& network) {
  const Lock lock{mutex_};
  const auto held = std::ranges::count_if(
      open_, [&](const Connection& known) { return known.network == network && !known.left; });
  if (static_cast<std::size_t>(held) >= limits_.of_one_network && !make_room(network)) {
    return false;
  }
  if (std::ranges::all_of(open_, &Connection::is_served)) {
    moved_ = now_();  // nobody has waited until now
  }
  open_.push_back(
      {.descriptor = descriptor, .network = network, .turn = ++turns_, .place = ahead(network)});
  if (shut_down_) {
    ::shutdown(descriptor, *shut_down_);
  }
  return true;
}

std::optional<int> Connections::excess() {
  const Lock lock{mutex_};
  if (open_.size() <= limits_.all) {
    return std::nullopt;
  }
  const Connection* last = nullptr;
  std::vector<pollfd> ends;
  for (const Connection& known : open_) {
    if (!known.is_served) {
      ends.push_back(end_of(known.descriptor));
      if (last == nullptr || known.place >= last->place) {
        last = &known;
      }
    }
  }
  if (last == nullptr) {
    return std::nullopt;
  }
  // One call for all: during a flood, this runs for each new connection, and scrapes wait for it.
  ::poll(ends.data(), ends.size(), 0);
  const auto hung_up = std::ranges::find_if(ends, [](pollfd end) { return end.revents != 0; });
  const int descriptor = hung_up != ends.end() ? hung_up->fd : last->descriptor;
  take_out(descriptor);
  return descriptor;
}

std::optional<int> Connections::next() {
  const Lock lock{mutex_};
  Connection* first = nullptr;
  for (Connection& known : open_) {
    if (!known.is_served && (first == nullptr || known.place < first->place)) {
      first = &known;
    }
  }
  const auto served = std::ranges::count_if(open_, &Connection::is_served);
  if (first != nullptr && static_cast<std::size_t>(served) >= limits_.threads) {
    return std::nullopt;
  }
  moved_ = now_();
  if (first == nullptr) {
    return std::nullopt;
  }
  first->is_served = true;
  return first->descriptor;
}

bool Connections::is_crowded() {
  const Lock lock{mutex_};
  return !std::ranges::all_of(open_, &Connection::is_served);
}

std::optional<Connections::Left> Connections::free_threads() {
  const Lock lock{mutex_};
  const Time now = now_();
  std::vector<std::size_t> places;  // of the connections that wait for a thread
  for (const Connection& known : open_) {
    if (!known.is_served) {
      places.push_back(known.place);
    }
  }
  std::ranges::sort(places);
  const bool anybody = now - moved_ >= standstill;
  std::optional<Left> left;
  for (std::size_t i = limits_.threads - std::min(served(now), limits_.threads); i < places.size();
       ++i) {
    Connection* const client = first_to_leave(now, [&](const Connection& known, const Wait& wait) {
      return anybody || (known.place >= places[i] && !may_stay(wait));
    });
    if (client == nullptr) {
      break;
    }
    left = {.phase = client->wait.phase, .address = peer_of(client->descriptor)};
    send_away(*client, now);
    moved_ = now;
  }
  return left;
}

std::optional<Wait> Connections::begin_wait(int descriptor) {
  const Lock lock{mutex_};
  Connection* const known = find(descriptor);
  if (known == nullptr) {
    return std::nullopt;
  }
  if (known->is_retired && known->wait.phase == Phase::kept) {
    ::shutdown(descriptor, SHUT_RD);
  }
  known->waits_since = now_();
  return known->wait;
}

void Connections::end_wait(int descriptor, bool is_heard) {
  const Lock lock{mutex_};
  if (Connection* const known = find(descriptor); known != nullptr && known->waits_since) {
    // A client that keeps sending without a request, such as new TLS keys, must not wait for free.
    constexpr Wait::Duration least = std::chrono::milliseconds{1};
    const auto pause = std::max<Wait::Duration>(now_() - *known->waits_since, least);
    known->wait.waited += pause;
    known->silence = is_heard ? Wait::Duration{} : known->silence + pause;
    known->waits_since.reset();
    if (is_heard && known->wait.phase == Phase::kept) {
      known->wait = {};  // the next request has begun
      known->turn = ++turns_;
      known->place = ahead(known->network);
      known->is_ahead = true;
    }
  }
}

bool Connections::reserve(int descriptor) {
  const Lock lock{mutex_};
  Connection* const known = find(descriptor);
  if (known == nullptr) {
    return false;
  }
  known->is_reserved = false;
  const auto reserved = std::ranges::count_if(open_, &Connection::is_reserved);
  known->is_reserved = !shut_down_ && !known->is_retired && !known->left &&
                       static_cast<std::size_t>(reserved) < limits_.kept;
  return known->is_reserved;
}

void Connections::begin_answer(int descriptor, std::size_t size) {
  const Lock lock{mutex_};
  if (Connection* const known = find(descriptor); known != nullptr) {
    known->wait = {.phase = Phase::reading, .allowed = time_to_read(size)};
    known->left.reset();  // its thread is needed until the answer is sent
  }
}

void Connections::keep(int descriptor) {
  const Lock lock{mutex_};
  if (Connection* const known = find(descriptor); known != nullptr) {
    known->wait = {.phase = Phase::kept};
    step_aside(descriptor);
  }
}

void Connections::retire_all() {
  const Lock lock{mutex_};
  for (Connection& connection : open_) {
    connection.is_retired = true;
    if (connection.is_idle()) {
      ::shutdown(connection.descriptor, SHUT_RD);
    }
  }
}

void Connections::leave(int descriptor) {
  const Lock lock{mutex_};
  if (Connection* const known = find(descriptor); known != nullptr) {
    known->left = now_();
    step_aside(descriptor);
  }
}

void Connections::remove(int descriptor) {
  const Lock lock{mutex_};
  take_out(descriptor);
}

void Connections::shut_down(int how) {
  const Lock lock{mutex_};
  shut_down_ = how;
  for (const Connection& connection : open_) {
    ::shutdown(connection.descriptor, how);
  }
  taken_out_.notify_all();
}

bool Connections::make_room(const Network& network) {
  const Time now = now_();
  const auto first = [&](auto may_leave) REQUIRES(mutex_) {
    const auto found = std::ranges::find_if(open_, [&](const Connection& known) {
      return known.network == network && !known.left && may_leave(known);
    });
    return found == open_.end() ? nullptr : &*found;
  };
  Connection* client = first([](const Connection& known) { return has_hung_up(known.descriptor); });
  if (client != nullptr) {
    ::shutdown(client->descriptor, SHUT_RDWR);  // it may still read, and would keep its thread
  } else {
    client = first([](const Connection& known) { return known.is_idle(); });
  }
  if (client == nullptr) {
    client = first_to_leave(now, [&](const Connection& known, const Wait& wait) {
      return known.network == network && !may_stay(wait);
    });
  }
  if (client == nullptr) {
    return false;
  }
  send_away(*client, now);
  return true;
}

// After SHUT_RD, the client can still receive an error, or the answer to a request that has just
// arrived. If a thread is sending an answer, only SHUT_RDWR stops it.
void Connections::send_away(Connection& client, Time now) {
  ::shutdown(client.descriptor, client.wait.phase == Phase::reading ? SHUT_RDWR : SHUT_RD);
  client.left = now;
  step_aside(client.descriptor);
}

void Connections::take_out(int descriptor) {
  step_aside(descriptor);
  std::erase_if(open_, [&](const Connection& known) { return known.descriptor == descriptor; });
  taken_out_.notify_all();
}

std::size_t Connections::ahead(const Network& network) const {
  return static_cast<std::size_t>(std::ranges::count_if(
      open_, [&](const Connection& known) { return known.network == network && known.is_ahead; }));
}

void Connections::step_aside(int descriptor) {
  Connection* const self = find(descriptor);
  if (self == nullptr || !std::exchange(self->is_ahead, false)) {
    return;
  }
  const auto is_behind = [network = self->network, turn = self->turn](const Connection& known) {
    return known.network == network && known.turn > turn;
  };
  std::ranges::stable_partition(
      open_, [&](const Connection& known) { return known.is_served || !is_behind(known); });
  for (Connection& known : open_) {
    if (is_behind(known)) {
      --known.place;
    }
  }
}

Connections::Connection* Connections::find(int descriptor) {
  const auto known = std::ranges::find(open_, descriptor, &Connection::descriptor);
  return known == open_.end() ? nullptr : &*known;
}

std::size_t Connections::served(Time now) const {
  return static_cast<std::size_t>(std::ranges::count_if(open_, [&](const Connection& known) {
    return known.is_served && (!known.left || now - *known.left > time_to_end);
  }));
}

// Of the clients that have kept their thread waiting: the first in the order of leaves_before() for
// which `may_leave` returns true. Returns null if there is none.
Connections::Connection* Connections::first_to_leave(Time now, const MayLeave& may_leave) {
  const auto until_now = [&](const Connection& known) {
    Wait wait = known.wait;
    wait.waited += now - *known.waits_since;
    return wait;
  };
  const auto can_leave = [&](const Connection& known) {
    if (known.left || !known.waits_since) {
      return false;
    }
    // A client that sends a byte now and then is never silent, but its thread waits all the same.
    const bool has_kept_waiting = known.silence + (now - *known.waits_since) >= patience ||
                                  until_now(known).waited >= standstill;
    return has_kept_waiting && may_leave(known, until_now(known));
  };
  Connection* first = nullptr;
  for (Connection& known : open_) {
    if (can_leave(known) &&
        (first == nullptr || leaves_before(until_now(known), until_now(*first)))) {
      first = &known;
    }
  }
  return first;
}

void Connections::wait_until_none(std::chrono::milliseconds limit) {
  Lock lock{mutex_};
  taken_out_.wait_for(lock, limit, [this]() REQUIRES(mutex_) { return open_.empty(); });
}

}  // namespace corosync_exporter::web
