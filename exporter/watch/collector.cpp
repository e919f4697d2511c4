// SPDX-License-Identifier: Apache-2.0
#include "watch/collector.h"

#include <csignal>
#include <utility>

#include "base/clock.h"

namespace corosync_exporter::watch {

using namespace model;

namespace {

constexpr std::chrono::milliseconds drain_at_end_interval{20};

}  // namespace

Collector::Collector(Groups groups, const Timing& timing, std::function<void()> wake)
    : call_check_interval_{timing.call_check_interval},
      wake_{std::move(wake)},
      calls_{timing},
      readings_{calls_, drain_, std::move(groups), timing},
      thread_{[this] { run(); }} {}

Collector::~Collector() {
  order([](Work& work) { work.stop = true; });
  calls_.cancel_any();
}

template <class Change>
void Collector::order(Change change) {
  {
    const Lock lock{mutex_};
    change(work_);
  }
  changed_.notify_all();
}

void Collector::connect() {
  order([](Work& work) { work.connect = true; });
}

void Collector::read(Request request) {
  order([&](Work& work) {
    if (work.read) {
      request.statistics |= work.read->statistics;
      request.urgent |= work.read->urgent;
      request.only_due &= work.read->only_due;
    }
    work.read = std::move(request);
  });
}

void Collector::probe() {
  order([](Work& work) { work.probe = true; });
}

void Collector::end(std::unique_ptr<Subscription> subscription) {
  order([&](Work& work) {
    work.ended.push_back(std::move(subscription));
    work.read.reset();  // it was for the connection that has ended
  });
}

bool Collector::is_busy() const {
  const Lock lock{mutex_};
  return working_ || work_.any();
}

std::vector<Collector::Report> Collector::take_reports() {
  const Lock lock{mutex_};
  return std::exchange(outbox_, {});
}

bool Collector::stop(std::unique_ptr<Subscription> subscription,
                     std::chrono::milliseconds patience) {
  order([&](Work& work) {
    work.connect = false;
    work.read.reset();
    work.probe = false;
    work.stop = true;
    work.last = std::move(subscription);
    work.until = current_moment().steady + patience * 4 / 5;
  });
  const SteadyTime until = current_moment().steady + patience;
  while (!is_stopped_within(std::min<Duration>(call_check_interval_, patience))) {
    if (current_moment().steady >= until) {
      return false;
    }
    // The loop no longer runs, so overdue calls are cancelled here.
    calls_.cancel_overdue(current_moment().steady);
  }
  return true;
}

bool Collector::is_stopped_within(Duration patience) {
  Lock lock{mutex_};
  return changed_.wait_for(lock, patience, [this]() REQUIRES(mutex_) { return stopped_; });
}

void Collector::run() {
  sigset_t all;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, nullptr);  // signals are for the loop's thread
  while (true) {
    Work work = next_work();
    try {
      do_work(work);
    } catch (const std::exception& error) {
      report_broken(error, work.connect);
    }
    if (work.stop) {
      break;
    }
  }
  {
    const Lock lock{mutex_};
    stopped_ = true;
  }
  changed_.notify_all();
}

void Collector::do_work(Work& work) {
  for (auto& subscription : work.ended) {
    finish(std::move(subscription));
  }
  if (work.connect) {
    connect_now();
    work.connect = false;  // reported
  }
  if (work.read) {
    read_now(*work.read);
  }
  if (work.probe) {
    readings_.prove_life([this](Event event) { report_event(std::move(event)); });
  }
  drain_.empty(current_moment().steady);
  if (work.stop) {
    end_all(work);
  }
}

void Collector::end_all(Work& work) {
  if (work.last) {
    auto ended_by = Drain::EndedBy::corosync;
    try {
      work.last->stop(calls_);
    } catch (const CorosyncError&) {
      // corosync has ended meanwhile, and the subscription with it
    } catch (const CancelledError&) {
      ended_by = Drain::EndedBy::us;  // corosync is too busy to unsubscribe
    }
    finish(std::move(work.last), ended_by);
  }
  // A corosync that stops at the same time, as on a shutdown, is gone in a moment.
  while (drain_.expects_exit() && current_moment().steady < work.until) {
    std::this_thread::sleep_for(drain_at_end_interval);
    drain_.empty(current_moment().steady);
  }
}

Collector::Work Collector::next_work() {
  const auto look = drain_.next_look();
  Lock lock{mutex_};
  working_ = false;
  const auto ordered = [this]() REQUIRES(mutex_) { return work_.any(); };
  if (look) {
    changed_.wait_for(lock, *look, ordered);
  } else {
    changed_.wait(lock, ordered);
  }
  working_ = work_.any();
  return std::exchange(work_, {});
}

void Collector::connect_now() {
  auto subscription = std::make_unique<Subscription>();
  Report why_not;
  auto ended_by = Drain::EndedBy::corosync;
  try {
    subscription->open(calls_);
    report(std::move(subscription));
    return;
  } catch (const CancelledError& cancelled) {
    report_event(CallCancelled{.call = cancelled.call(), .connects = true});
    why_not = ConnectInterrupted{};
    ended_by = Drain::EndedBy::us;
  } catch (const CorosyncError& error) {
    why_not = ConnectFailure{.failure = error.failure(), .is_refusal = error.is_refusal()};
  } catch (const std::exception& error) {  // no memory, above all
    why_not = ConnectFailure{.failure = own_failure(error), .is_refusal = true};
  }
  if (subscription) {  // else it was handed over, and only its report failed
    finish(std::move(subscription), ended_by);
  }
  report(std::move(why_not));
}

void Collector::finish(std::unique_ptr<Subscription> subscription, Drain::EndedBy ended_by) {
  const auto descriptors = subscription->descriptors();
  drain_.add(std::move(subscription), descriptors, current_moment().steady, ended_by);
  readings_.disconnect();
}

void Collector::read_now(const Request& request) {
  const SteadyTime begin = current_moment().steady;
  readings_.read(request, begin, [this](Event event) { report_event(std::move(event)); });
  {
    const Lock lock{mutex_};
    outbox_.emplace_back(Done{.statistics = request.statistics && !request.syncing,
                              .began = begin,
                              .took = current_moment().steady - begin,
                              .due = readings_.due()});
    working_ = false;  // under the same lock, so that is_busy() is false once the report is taken
  }
  wake_();
}

void Collector::report_event(Event event) {
  report(TimedEvent{.at = current_moment(), .event = std::move(event)});
}

// The watcher connects again only after a report. So this waits until there is memory for it.
void Collector::report_broken(const std::exception& error, bool connects) noexcept {
  while (true) {
    try {
      report(Broken{.what = error.what(), .connects = connects});
      return;
    } catch (const std::exception&) {
      std::this_thread::sleep_for(call_check_interval_);
    }
  }
}

void Collector::report(Report report) {
  {
    const Lock lock{mutex_};
    outbox_.push_back(std::move(report));
  }
  wake_();
}

}  // namespace corosync_exporter::watch
