// SPDX-License-Identifier: Apache-2.0
#include "watch/watcher.h"

#include <algorithm>
#include <utility>

#include "base/clock.h"
#include "model/view.h"

namespace corosync_exporter::watch {

using namespace model;

namespace {

template <class... Handlers>
struct Overloaded : Handlers... {
  using Handlers::operator()...;
};

}  // namespace

Watcher::Watcher(EventLoop& loop, Timing timing, const Groups& groups, const Logger& log,
                 Chronicle::Publish publish)
    : loop_{loop},
      timing_{timing},
      config_file_{groups.config_file},
      in_container_{groups.in_container},
      log_{log},
      chronicle_{timing.stale_after, current_moment(), log, std::move(publish)},
      life_{timing},
      retry_{loop, [this] { connect(); }},
      poll_{loop, [this] { poll(); }},
      reread_{loop, [this] { ask({.only_due = true}); }},
      call_check_{loop, [this] { check_calls(); }},
      silence_{loop, [this] { look_for_silence(); }},
      file_changed_{loop,
                    [this] {
                      if (subscription_) {
                        ask({.urgent = true});
                      }
                    }},
      reported_{loop, [this] { take_reports(collector_); }},
      probe_reported_{loop, [this] { take_reports(prober_); }},
      collector_{groups, timing, [this] { reported_.wake(); }},
      prober_{groups, timing, [this] { probe_reported_.wake(); }} {
  if (groups.machine) {
    file_.emplace([this] { file_changed_.wake(); });
    clients_.emplace(loop, state(), groups.client_queues,
                     [this](Event event) { take_from_kernel(std::move(event)); });
  }
}

bool Watcher::stop(std::chrono::milliseconds patience) {
  retry_.cancel();
  poll_.cancel();
  reread_.cancel();
  call_check_.cancel();
  silence_.cancel();
  clients_.reset();
  if (subscription_) {
    for (const int descriptor : subscription_->descriptors()) {
      loop_.remove(descriptor);
    }
  }
  const SteadyTime until = current_moment().steady + patience;
  bool stopped = collector_.stop(std::move(subscription_), patience);
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(until - current_moment().steady);
  stopped &= prober_.stop(nullptr, std::max(left, std::chrono::milliseconds{0}));
  return stopped;
}

std::optional<Calls::Waiting> Watcher::waiting() const {
  const auto reading = collector_.waiting();
  const auto probing = prober_.waiting();
  return !reading || (probing && probing->since < reading->since) ? probing : reading;
}

void Watcher::look_for_step() {
  chronicle_.look_for_step(current_moment());
  chronicle_.publish();
}

void Watcher::connect() {
  collector_.connect();
  call_check_.start(timing_.call_check_interval);
}

void Watcher::connected(std::unique_ptr<Subscription> subscription) {
  subscription_ = std::move(subscription);
  retry_.cancel();
  read_ = false;
  proof_pause_ = timing_.first_proof_after;
  for (const int descriptor : subscription_->descriptors()) {
    loop_.on_readable(descriptor, [this] { receive(); });
  }
  if (file_) {
    file_->follow({.path = config_file_,
                   .dialect = dialect_of(subscription_->generation()),
                   .corosync = server_of(subscription_->descriptors().front())});
  }
  life_.subscribed(current_moment().steady);
  take(Connected{.has_provider = subscription_->has_provider()}, current_moment());
  poll();
}

void Watcher::receive() {
  std::optional<CorosyncError> failure;
  try {
    subscription_->dispatch();
  } catch (const CorosyncError& error) {
    failure = error;
  }
  const bool was_syncing = is_syncing(state());
  bool is_news = false;
  bool has_departure = false;
  for (auto& [at, event] : subscription_->take_events()) {
    // A quorum device may change its text often, and nothing else changes with it.
    is_news = is_news || !std::holds_alternative<model::DeviceInfoNotified>(event);
    const auto* const list = std::get_if<NodeListNotified>(&event);
    has_departure = has_departure || (list != nullptr && !list->left.empty());
    take(std::move(event), at);
  }
  if (failure) {
    lost(*failure);
  } else if (is_news) {
    // No statistics were read during the sync, so read them now. They also show how a node left.
    ask({.statistics = (was_syncing || has_departure) && !is_syncing(state()), .urgent = true});
  }
  chronicle_.publish();
}

void Watcher::take_reports(Collector& collector) {
  for (auto& report : collector.take_reports()) {
    take_report(report);
  }
  if (!collector_.is_busy()) {
    hang_told_ = false;
    if (!prober_.is_busy()) {
      call_check_.cancel();
    }
  }
  chronicle_.publish();
}

void Watcher::take_report(Collector::Report& report) {
  std::visit(
      Overloaded{
          [this](std::unique_ptr<Subscription>& subscription) {
            connected(std::move(subscription));
          },
          [this](Collector::ConnectFailure& failure) {
            failure.failure.may_be_isolated = in_container_ && state().connects == 0;
            take(ConnectFailed{.failure = failure.failure}, current_moment());
            retry_after(failure.is_refusal ? End::refused : End::failed);
          },
          [this](const Collector::ConnectInterrupted&) { retry_after(End::interrupted); },
          [this](Collector::TimedEvent& reading) { take(std::move(reading.event), reading.at); },
          [this](const Collector::Done& done) { finished(done); },
          [this](const Collector::Broken& broken) {
            log_.error("the collector continues after an internal error", {{"error", broken.what}});
            if (broken.connects) {
              retry_after(End::refused);
            }
          }},
      report);
}

void Watcher::finished(const Collector::Done& done) {
  read_ = read_ || done.statistics;
  log_.debug("read", {{"statistics", done.statistics}, {"seconds", in_seconds(done.took)}});
  if (!subscription_) {
    return;
  }
  const bool busy = std::ranges::any_of(state().sources,
                                        [](const auto& entry) { return entry.second.interrupted; });
  if (busy != std::exchange(busy_told_, busy)) {
    log_.info(busy ? "corosync is busy: some values are read later"
                   : "corosync answers all readings again");
  }
  if (done.due && !is_syncing(state())) {  // the end of a sync causes a reading anyway
    reread_.start(std::max<Duration>(*done.due - current_moment().steady, {}));
  } else {
    reread_.cancel();
  }
  if (done.began >= polled_at_) {  // it belongs to the last poll
    prove_life();
  }
  if (done.statistics) {
    seek_proof();
  }
  if (clients_ && done.began >= polled_at_ && std::exchange(are_clients_due_, false)) {
    clients_->poll();
  }
}

// A proof needs two readings with a token in between. A new connection should not wait a whole poll
// interval for the second one, unless corosync is busy.
void Watcher::seek_proof() {
  const SteadyTime now = current_moment().steady;
  const View view{state(), now};
  const bool is_known = view.is_settled() || view.is_unsettled();
  if (!proof_pause_ || is_known || !subscription_->has_provider() ||
      !is_current(state(), Source::cmap, now) || busy_told_ ||
      *proof_pause_ >= timing_.poll_interval) {
    proof_pause_.reset();
    return;
  }
  poll_after(now, *proof_pause_);
  *proof_pause_ *= 2;
}

void Watcher::lost(const CorosyncError& error) {
  const Moment noticed = current_moment();
  for (const int descriptor : subscription_->descriptors()) {
    loop_.remove(descriptor);
  }
  poll_.cancel();
  reread_.cancel();
  silence_.cancel();
  busy_told_ = false;
  if (clients_) {
    clients_->forget();
  }
  collector_.end(std::move(subscription_));
  take(Disconnected{.failure = error.failure()}, noticed);
  poll_due_.reset();
  retry_after(error.is_refusal() ? End::refused : End::failed);
}

void Watcher::retry_after(End how) { retry_.start(life_.ended(how, current_moment().steady)); }

void Watcher::ask(Request request) {
  request.has_provider = subscription_->has_provider();
  request.syncing = is_syncing(state());
  request.is_in_trouble = chronicle_.is_in_trouble(current_moment().steady);
  request.file = file_ ? file_->newest() : nullptr;
  if (state().present) {
    request.voters = state().present->voters;
  }
  // In a cluster without a node list, dead nodes are known as voters only.
  request.nodes = request.voters;
  for (const auto& [id, node] : state().nodes) {
    request.nodes.push_back(id);
  }
  collector_.read(std::move(request));
  if (!call_check_.is_running()) {
    call_check_.start(timing_.call_check_interval);
  }
}

void Watcher::poll() {
  // With `qb_ipc_type: socket` in corosync.conf, the end of corosync does not wake the loop.
  receive();
  if (!subscription_) {
    return;
  }
  const SteadyTime now = current_moment().steady;
  poll_after(now, timing_.poll_interval);
  polled_at_ = now;
  probed_ = false;
  are_clients_due_ = true;
  ask({.statistics = true});
}

void Watcher::poll_after(SteadyTime now, Duration delay) {
  look_for_pause(now);
  poll_due_ = now + delay;
  poll_.start(delay);
}

// Callbacks have no time of their own. If the poll is overdue, the exporter has not run, and they
// may have waited since the last poll. A pause between two polls goes unnoticed.
void Watcher::look_for_pause(SteadyTime now) {
  if (poll_due_ && now - *poll_due_ > timing_.call_limit) {
    chronicle_.follow_pause({.began = polled_at_, .ended = now});
  }
}

void Watcher::check_calls() {
  if (!collector_.is_busy() && !prober_.is_busy()) {
    return;
  }
  call_check_.start(timing_.call_check_interval);
  const SteadyTime now = current_moment().steady;
  collector_.cancel_overdue(now);
  prober_.cancel_overdue(now);
  const auto waiting = collector_.waiting();
  const Duration waited = waiting ? now - waiting->since : Duration::zero();
  // One call that waits, or many that were answered late: the reading may take some time yet.
  if (collector_.is_busy() && std::max(waited, now - polled_at_) >= timing_.call_limit) {
    prove_life();
  }
  if (!subscription_ && waiting && waited >= timing_.stale_after &&
      !std::exchange(hang_told_, true)) {
    log_.warn("corosync does not answer", {{"call", waiting->call}});
  }
}

// No event reports silence, so a timer looks for it. If the exporter itself did not run for a
// while, the answer to its last poll may be unread, or the poll is only now being sent. Then this
// waits once more.
void Watcher::look_for_silence() {
  const Moment now = current_moment();
  if (now.steady - silence_due_ > timing_.call_limit &&
      !std::exchange(is_silence_postponed_, true)) {
    silence_.start(timing_.call_limit);
    return;
  }
  chronicle_.look_at_clocks(now);
  chronicle_.publish();
  if (subscription_ && !is_silent(state(), now.steady)) {
    wait_for_silence();
  }
}

void Watcher::wait_for_silence() {
  using std::chrono::milliseconds;
  const SteadyTime now = current_moment().steady;
  // The last word may be some time ago, if a call had to be cancelled since.
  const Duration left = std::max<Duration>(silent_since(state()) - now, {});
  silence_due_ = now + left + milliseconds{1};
  is_silence_postponed_ = false;
  silence_.start(left + milliseconds{1});
}

// If a poll gets no answer, corosync may be busy or may hang: a question on a new connection
// decides.
void Watcher::prove_life() {
  if (subscription_ && state().present->last_word < polled_at_ && !prober_.is_busy() &&
      !std::exchange(probed_, true)) {
    prober_.probe();
    if (!call_check_.is_running()) {
      call_check_.start(timing_.call_check_interval);
    }
  }
}

// A corosync that has just ended has no sockets either.
void Watcher::take_from_kernel(Event event) {
  if (std::holds_alternative<ReadingFailed>(event)) {
    receive();
  }
  take(std::move(event), current_moment());
  chronicle_.publish();
}

void Watcher::take(Event event, Moment at) {
  look_for_pause(at.steady);
  chronicle_.take(std::move(event), at);
  if (subscription_ && !silence_.is_running() && !is_silent(state(), at.steady)) {
    wait_for_silence();  // corosync was silent until now
  }
}

}  // namespace corosync_exporter::watch
