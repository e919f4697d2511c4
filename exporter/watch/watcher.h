// SPDX-License-Identifier: Apache-2.0
// Keeps the exporter connected to corosync, and decides what follows from a lost connection. It
// connects and reconnects (ConnectionLife), polls what corosync does not announce, notices when
// corosync falls silent, and passes all events on to the Chronicle.
//
// A call that is not answered is soon cancelled (Timing). That does not mean that corosync is
// dead: it may be busy. It counts as silent only if nothing comes from it at all: no callback and
// no answer, not even on a new connection.
//
// Threads: the loop's, except waiting(), which any thread may call.
#pragma once

#include <chrono>
#include <memory>
#include <optional>

#include "base/log.h"
#include "clients/client_watch.h"
#include "config/file_watch.h"
#include "model/cluster_state.h"
#include "model/events.h"
#include "system/event_loop.h"
#include "watch/chronicle.h"
#include "watch/collector.h"
#include "watch/connection_life.h"
#include "watch/timing.h"

namespace corosync_exporter::watch {

class Watcher {
 public:
  // `publish` gets the state and the timeline after each batch of events.
  Watcher(EventLoop& loop, Timing timing, const Groups& groups, const Logger& log,
          Chronicle::Publish publish);

  // Begins to connect.
  void start() { connect(); }

  // Notices at once whether the system clock was set, and publishes.
  void look_for_step();

  // See model/loss.h. The next snapshot shows it.
  void continue_loss(const model::OpenLoss& open) { chronicle_.continue_loss(open); }

  // The current call to corosync; if there are two, the one that has waited for longer.
  [[nodiscard]] std::optional<Calls::Waiting> waiting() const;

  // Whether everything was read once on the present connection, or a try to connect has failed.
  [[nodiscard]] bool is_settled() const {
    return subscription_ ? read_ : state().disconnected_by.has_value();
  }
  // Whether it still reads more often than usual, to find out if the membership is settled.
  [[nodiscard]] bool seeks_proof() const { return subscription_ && proof_pause_.has_value(); }

  // Whether corosync.conf is still to be compared.
  [[nodiscard]] bool awaits_file() const {
    const auto& present = state().present;
    return present && present->next_start && present->next_start->is_pending;
  }

  // Unsubscribes and ends the threads. Returns false if corosync does not answer within `patience`;
  // then end the process with _exit.
  [[nodiscard]] bool stop(std::chrono::milliseconds patience);

 private:
  using End = ConnectionLife::End;

  [[nodiscard]] const model::ClusterState& state() const { return chronicle_.state(); }
  void connect();
  void connected(std::unique_ptr<Subscription> subscription);
  void receive();  // from the subscription
  void take_reports(Collector& collector);
  void take_report(Collector::Report& report);
  void lost(const CorosyncError& error);  // of the subscription
  void retry_after(End how);              // of a try, or of the subscription
  void finished(const Collector::Done& done);
  void ask(Request request);  // the collector, for readings
  void poll();
  void poll_after(SteadyTime now, Duration delay);
  void look_for_pause(SteadyTime now);
  void seek_proof();
  void check_calls();  // while a call is under way
  void look_for_silence();
  void wait_for_silence();
  void prove_life();
  void take_from_kernel(model::Event event);

  void take(model::Event event, Moment at);

  EventLoop& loop_;
  const Timing timing_;
  const std::optional<std::string> config_file_;
  const bool in_container_;
  const Logger& log_;

  Chronicle chronicle_;
  ConnectionLife life_;
  bool read_ = false;                    // everything, since `subscription_` began
  bool hang_told_ = false;               // logged: the call that connects is not answered
  bool busy_told_ = false;               // logged: corosync does not answer readings
  bool probed_ = false;                  // since the last poll
  SteadyTime polled_at_;                 // last
  std::optional<SteadyTime> poll_due_;   // while it is subscribed
  std::optional<Duration> proof_pause_;  // until the next poll, while it seeks the first proof
  std::unique_ptr<Subscription> subscription_;

  Timer retry_;
  KernelTimer poll_;  // so after a pause of the exporter, it asks corosync at once
  Timer reread_;      // for sources that are due before the next poll
  Timer call_check_;
  Timer silence_;
  SteadyTime silence_due_;  // when `silence_` expires
  bool is_silence_postponed_ = false;
  bool are_clients_due_ = false;  // since the last poll
  std::optional<clients::ClientWatch> clients_;
  Wakeup file_changed_;
  std::optional<config::FileWatch> file_;
  Wakeup reported_;
  Wakeup probe_reported_;
  Collector collector_;  // both last, as their threads call wake() above
  Collector prober_;
};

}  // namespace corosync_exporter::watch
