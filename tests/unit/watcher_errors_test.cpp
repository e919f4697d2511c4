// SPDX-License-Identifier: Apache-2.0
// Each error that quorum_trackstart(3) lists, from each call of a connection. The tests check the
// counters, the time of the next attempt, that it succeeds, and that no handle remains.

#include <gtest/gtest.h>

#include <chrono>
#include <ostream>
#include <string>
#include <tuple>

#include "watcher_test.h"

namespace corosync_exporter::watch {

using namespace model;

namespace {

using namespace std::chrono_literals;

struct ErrorCase {
  std::string name;
  cs_error_t code;
  bool is_refusal = false;  // each attempt writes into corosync's log, so there are few
};
void PrintTo(const ErrorCase& row, std::ostream* out) { *out << row.name; }

const auto errors = ::testing::Values(ErrorCase{"CS_ERR_TRY_AGAIN", CS_ERR_TRY_AGAIN},
                                      ErrorCase{"CS_ERR_INVALID_PARAM", CS_ERR_INVALID_PARAM},
                                      ErrorCase{"CS_ERR_ACCESS", CS_ERR_ACCESS, true},
                                      ErrorCase{"CS_ERR_LIBRARY", CS_ERR_LIBRARY},
                                      ErrorCase{"CS_ERR_INTERRUPT", CS_ERR_INTERRUPT},
                                      ErrorCase{"CS_ERR_NOT_SUPPORTED", CS_ERR_NOT_SUPPORTED},
                                      ErrorCase{"CS_ERR_MESSAGE_ERROR", CS_ERR_MESSAGE_ERROR},
                                      ErrorCase{"CS_ERR_NO_MEMORY", CS_ERR_NO_MEMORY, true},
                                      // Not in the list, but the error if /dev/shm is full.
                                      ErrorCase{"CS_ERR_NO_SPACE", CS_ERR_NO_SPACE, true});

using Row = std::tuple<std::string, ErrorCase>;
constexpr auto name_row = [](const auto& row) {
  return std::get<0>(row.param) + "_" + std::get<1>(row.param).name;
};

// ---- While connecting --------------------------------------------------------------------------

class ConnectErrorTest : public WatcherTest, public ::testing::WithParamInterface<Row> {
 protected:
  // The next attempt comes soon after this kind of error, and never after the other kind.
  static Timing soon_after_this_kind() {
    Timing timing = quick();
    if (error().is_refusal) {
      timing.shortest_retry = never;
      timing.longest_retry = never;
    } else {
      timing.refused_retry = never;
    }
    return timing;
  }
  static Timing without_another_try() {
    Timing timing = quick();
    timing.shortest_retry = never;
    timing.longest_retry = never;
    timing.refused_retry = never;
    return timing;
  }

  static const std::string& call() { return std::get<0>(GetParam()); }
  static const ErrorCase& error() { return std::get<1>(GetParam()); }
};

TEST_P(ConnectErrorTest, IsReportedAndCountedAndLeavesNoHandle) {
  fake_corosync::fail_next(call(), error().code);
  start(without_another_try());
  run_until_disconnected();
  EXPECT_EQ(state_.disconnected_by, failure(call(), error().name));
  const decltype(state_.connect_errors) expected{{{call(), error().name}, 1U}};
  EXPECT_EQ(state_.connect_errors, expected);
  EXPECT_EQ(state_.connects, 0U);
  EXPECT_EQ(fake_corosync::open_handles(), 0U);
  EXPECT_EQ(log_lines(), 1U);
}

TEST_P(ConnectErrorTest, IsFollowedByASuccessfulAttempt) {
  fake_corosync::fail_next(call(), error().code);
  start(soon_after_this_kind());
  run_until_settled();
  const decltype(state_.connect_errors) expected{{{call(), error().name}, 1U}};
  EXPECT_EQ(state_.connect_errors, expected);
  EXPECT_EQ(state_.connects, 1U);
  EXPECT_EQ(state_.disconnected_by, std::nullopt);
  expect_no_other_handles();
}

TEST_P(ConnectErrorTest, MayLastLongAndIsReportedOnce) {
  fake_corosync::fail_always(call(), error().code);
  start(soon_after_this_kind());
  const auto count = [&] { return state_.connect_errors[{call(), error().name}]; };
  ASSERT_TRUE(run_until([&] { return count() >= 5; }));
  EXPECT_EQ(log_lines(), 1U);
  fake_corosync::stop_failing(call());
  run_until_settled();
  EXPECT_GE(count(), 5U);
  expect_no_other_handles();
}

INSTANTIATE_TEST_SUITE_P(
    Errors, ConnectErrorTest,
    ::testing::Combine(::testing::Values("cmap_initialize", "cmap_fd_get",
                                         "quorum_model_initialize", "quorum_fd_get",
                                         "quorum_trackstart", "votequorum_initialize",
                                         "votequorum_fd_get", "votequorum_trackstart"),
                       errors),
    name_row);

// ---- While connected ---------------------------------------------------------------------------

class DispatchErrorTest : public WatcherTest, public ::testing::WithParamInterface<Row> {
 protected:
  static const std::string& call() { return std::get<0>(GetParam()); }
  static const ErrorCase& error() { return std::get<1>(GetParam()); }

  // Lets each service send a callback, so that both are dispatched.
  static void wake() {
    fake_corosync::send_quorum_quorum();
    fake_corosync::send_votequorum_quorum();
  }
};

TEST_P(DispatchErrorTest, EndsTheConnectionAndStartsANewOne) {
  start();
  run_until_settled();
  fake_corosync::fail_next(call(), error().code);
  wake();
  ASSERT_TRUE(run_until([&] { return state_.connects == 2; }));
  run_until_settled();
  EXPECT_EQ(lost_by_, failure(call(), error().name));
  EXPECT_TRUE(state_.connect_errors.empty());
  expect_no_other_handles();
  EXPECT_EQ(state_.quorum.changes, 0U);
  EXPECT_EQ(state_.membership.changes, 0U);
}

TEST_P(DispatchErrorTest, MakesThePresentStateUnknownUntilTheReconnection) {
  Timing timing = quick();
  timing.shortest_retry = never;
  timing.longest_retry = never;
  timing.refused_retry = never;
  start(timing);
  run_until_settled();
  fake_corosync::fail_next(call(), error().code);
  wake();
  run_until_disconnected();
  EXPECT_FALSE(is_up(state_, current_moment().steady));
  EXPECT_EQ(state_.disconnected_by, failure(call(), error().name));
  ASSERT_TRUE(run_until([] { return fake_corosync::open_handles() == 0; }));
}

// All notifications of a new connection are already waiting when the other service fails.
TEST_P(DispatchErrorTest, MayComeWithTheFirstNotificationsOfAConnection) {
  fake_corosync::fail_next(call(), error().code);
  start();
  ASSERT_TRUE(run_until([&] { return state_.connects == 2; }));
  run_until_settled();
  EXPECT_EQ(lost_by_, failure(call(), error().name));
  expect_no_other_handles();
}

INSTANTIATE_TEST_SUITE_P(
    Errors, DispatchErrorTest,
    ::testing::Combine(::testing::Values("quorum_dispatch", "votequorum_dispatch"),
                       ::testing::Values(ErrorCase{"CS_ERR_INVALID_PARAM", CS_ERR_INVALID_PARAM},
                                         ErrorCase{"CS_ERR_ACCESS", CS_ERR_ACCESS},
                                         ErrorCase{"CS_ERR_INTERRUPT", CS_ERR_INTERRUPT},
                                         ErrorCase{"CS_ERR_NOT_SUPPORTED", CS_ERR_NOT_SUPPORTED},
                                         ErrorCase{"CS_ERR_MESSAGE_ERROR", CS_ERR_MESSAGE_ERROR},
                                         ErrorCase{"CS_ERR_NO_MEMORY", CS_ERR_NO_MEMORY, true})),
    name_row);

class NothingWaitsTest : public WatcherTest, public ::testing::WithParamInterface<std::string> {};

// With CS_DISPATCH_ONE_NONBLOCKING, CS_ERR_TRY_AGAIN only means that no callback waits.
TEST_P(NothingWaitsTest, IsNotAnErrorAndLaterEventsAreProcessed) {
  start();
  run_until_settled();
  const Notifications before = state_.notifications;
  fake_corosync::fail_next(GetParam(), CS_ERR_TRY_AGAIN);
  fake_corosync::send_quorum_quorum();
  fake_corosync::send_votequorum_quorum();
  ASSERT_TRUE(run_until([&] {
    return state_.notifications.quorum_quorum == before.quorum_quorum + 1 &&
           state_.notifications.votequorum_quorum == before.votequorum_quorum + 1;
  }));
  EXPECT_EQ(state_.connects, 1U);
}

INSTANTIATE_TEST_SUITE_P(Calls, NothingWaitsTest,
                         ::testing::Values("quorum_dispatch", "votequorum_dispatch"),
                         [](const auto& row) { return row.param; });

// ---- Time of the next attempt ------------------------------------------------------------------

TEST_F(WatcherTest, RetriesQuicklyAtFirstAndThenLessOften) {
  Timing timing = quick();
  timing.shortest_retry = 10ms;
  timing.longest_retry = 30ms;
  fake_corosync::kill();
  const auto before = std::chrono::steady_clock::now();
  start(timing);
  ASSERT_TRUE(run_until([&] { return fake_corosync::calls("cmap_initialize") >= 5; }));
  EXPECT_GE(std::chrono::steady_clock::now() - before, 10ms + 20ms + 30ms + 30ms);
  fake_corosync::start();
  run_until_synced();
}

TEST_F(WatcherTest, AnEstablishedConnectionMayAlsoBeRefused) {
  Timing timing = quick();
  timing.shortest_retry = never;
  timing.longest_retry = never;
  start(timing);
  run_until_settled();
  fake_corosync::fail_next("quorum_dispatch", CS_ERR_ACCESS);
  fake_corosync::send_quorum_quorum();
  ASSERT_TRUE(run_until([&] { return state_.connects == 2; }));
}

}  // namespace
}  // namespace corosync_exporter::watch
