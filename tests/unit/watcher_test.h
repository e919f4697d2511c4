// SPDX-License-Identifier: Apache-2.0
// A watcher with a real event loop and a fake corosync. Its intervals are short enough for tests.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <optional>
#include <sstream>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "base/clock.h"
#include "base/log.h"
#include "print_model.h"
#include "run_loop.h"
#include "story.h"
#include "temporary.h"
#include "watch/watcher.h"
#include "watch_test.h"

namespace corosync_exporter::watch {

using namespace model;

constexpr std::chrono::hours never{1};  // later than the end of any test

class WatcherTest : public WatchTest {
 protected:
  // Short pauses before expected events, long ones if nothing should happen.
  static Timing quick() {
    using namespace std::chrono_literals;
    return {.poll_interval = 10ms,
            .stale_after = never,
            .call_limit = never,
            .call_check_interval = 5ms,
            .shortest_retry = 1ms,
            .longest_retry = 4ms,
            .refused_retry = 2ms,
            .reading_retry = 5ms,
            .longest_pause = 20ms};
  }

  void start(const Timing& timing = quick()) {
    watcher_.emplace(loop_, timing, Groups{}, log_, [this](Snapshot snapshot) {
      state_ = std::move(snapshot.state);
      timeline_ = std::move(snapshot.timeline);
      EXPECT_GT(snapshot.generation, generation_);
      generation_ = snapshot.generation;
      if (state_.disconnected_by && state_.connects > 0) {
        lost_by_ = state_.disconnected_by;
      }
    });
    watcher_->start();
  }

  template <class Condition>
  [[nodiscard]] bool run_until(Condition done) {
    return corosync_exporter::run_until(loop_, done);
  }
  void run_until_synced() {
    ASSERT_TRUE(run_until([&] { return is_synced(state_); }));
  }
  // Waits until the watcher is synced and has completed the first readings of the connection.
  void run_until_settled() {
    ASSERT_TRUE(run_until([&] {
      return is_synced(state_) && watcher_->is_settled() &&
             std::ranges::all_of(state_.sources, [](const auto& entry) { return entry.second.up; });
    }));
  }
  // Waits until only the present handles are open: two for callbacks, four for readings.
  void expect_no_other_handles() {
    EXPECT_TRUE(run_until([] { return fake_corosync::open_handles() == 6; }));
  }
  void run_until_disconnected() {
    ASSERT_TRUE(run_until([&] { return !state_.present && state_.disconnected_by; }));
  }
  // Lets the loop run this number of rounds.
  void run_rounds(int rounds) {
    ASSERT_TRUE(run_until([&] { return --rounds < 0; }));
  }

  // The number of lines in the log that contain `text`.
  [[nodiscard]] std::size_t log_lines(std::string_view text = "") const {
    std::istringstream log{log_file_.text()};
    std::size_t count = 0;
    for (std::string line; std::getline(log, line);) {
      count += line.find(text) != std::string::npos ? 1 : 0;
    }
    return count;
  }

  void TearDown() override {
    if (watcher_) {
      fake_corosync::kill();  // otherwise, the end would wait for dead connections
      EXPECT_TRUE(watcher_->stop(std::chrono::seconds{10}));
      // Only the collector's thread may make calls that wait for corosync.
      for (const std::string& call : fake_corosync::called_by(std::this_thread::get_id())) {
        EXPECT_TRUE(call == "quorum_dispatch" || call == "votequorum_dispatch" ||
                    call == "cmap_dispatch" || call == "quorum_context_get")
            << call << " was called on the loop's thread";
      }
      watcher_.reset();
    }
    if (HasFailure()) {
      ADD_FAILURE() << "the log says:\n"
                    << log_file_.text() << "\nthe state is" << ::testing::PrintToString(state_);
    }
  }

  const LogFile log_file_{};
  Logger log_{LogLevel::info, LogFormat::logfmt, log_file_.descriptor()};
  EventLoop loop_;
  ClusterState state_;                          // the last one that was published
  std::shared_ptr<const Timeline> timeline_{};  // the one published with it
  std::uint64_t generation_ = 0;
  std::optional<Failure> lost_by_{};  // why the last connection was lost
  std::optional<Watcher> watcher_{};
};

}  // namespace corosync_exporter::watch
