// SPDX-License-Identifier: Apache-2.0
#include "clients/client_sockets.h"

#include <gtest/gtest.h>

#include <chrono>
#include <functional>
#include <string>
#include <vector>

namespace corosync_exporter::clients {
namespace {

using namespace std::chrono_literals;
using Kind = kernel::UnixSocket::Kind;

constexpr kernel::Inode client = 11;
constexpr kernel::Inode own = 21;

class ClientSocketsTest : public ::testing::Test {
 protected:
  using Queue = std::function<std::uint32_t(Duration)>;

  [[nodiscard]] std::vector<kernel::UnixSocket> machine(std::uint32_t unread,
                                                        const std::string& path = "") const {
    return {{.inode = 1, .kind = Kind::listening, .name = path + "quorum"},
            {.inode = 2, .kind = Kind::listening, .name = path + "cpg"},
            {.inode = 10, .name = path + service, .peer = client},
            {.inode = client, .kind = kind, .name = own_name, .peer = 10, .unread = unread},
            {.inode = 20, .name = path + "quorum", .peer = own},
            {.inode = own, .peer = 20, .unread = 5},
            {.inode = 30, .name = "/tmp/cpg", .peer = 31},
            {.inode = 31, .peer = 30, .unread = 5}};
  }

  // Polls every 5 s, and takes the looks that it asks for. Returns their number.
  int watch(const Queue& queue, Duration time, Duration pace = 10ms) {
    int looks = 0;
    for (const Duration end = passed + time; passed < end; passed += pace) {
      if (passed % 5s == Duration::zero()) {
        EXPECT_TRUE(sockets.see_all(machine(queue(passed)), {own}, begin + passed));
      } else if (!sockets.suspects().empty()) {
        sockets.see(client, queue(passed), begin + passed);
        ++looks;
      }
      const model::Clients clients = sockets.clients();
      was_stuck = was_stuck || !clients.stuck.empty();
      was_behind = was_behind || clients.queued || !clients.behind.empty();
    }
    return looks;
  }

  static std::uint32_t one_message(Duration /*time*/) { return 1; }
  static std::uint32_t none(Duration /*time*/) { return 0; }
  // It reads half as fast as it should.
  static std::uint32_t growing(Duration time) {
    return static_cast<std::uint32_t>(16 + time / 50ms - (time + 20ms) / 100ms);
  }

  std::string service = "cpg";
  Kind kind = Kind::stream;  // of the client's socket
  std::string own_name;
  ClientSockets sockets;
  SteadyTime begin{1h};
  Duration passed{};
  bool was_stuck = false;
  bool was_behind = false;
};

TEST_F(ClientSocketsTest, CountsTheConnectionsOfOthersByService) {
  for (const char* const path : {"", "/var/run/"}) {
    ASSERT_TRUE(sockets.see_all(machine(0, path), {own}, {}));
    EXPECT_EQ(sockets.clients(),
              (model::Clients{.connections = {{"cpg", 1}, {"quorum", 0}}, .unread_for = 0s}));
    EXPECT_FALSE(sockets.has_unread());
  }
  EXPECT_FALSE(sockets.see_all(machine(0, "/tmp/"), {own}, {}));
}

TEST_F(ClientSocketsTest, AClientThatConnectsDuringTheBootHasThirtySecondsToStart) {
  begin = SteadyTime{80s};
  watch(one_message, 30s);
  EXPECT_FALSE(was_stuck);
  EXPECT_EQ(sockets.clients().unread_for, 25s);
  watch(one_message, 10ms);
  EXPECT_TRUE(was_stuck);
  watch([](Duration) { return 0; }, 10s - 10ms);
  ASSERT_TRUE(sockets.clients().stuck.empty());
  watch(one_message, 4010ms);
  EXPECT_EQ(sockets.clients().stuck.size(), 1) << "but only once";
}

TEST_F(ClientSocketsTest, OneMessageThatWaitsFourSecondsShowsAStuckClient) {
  watch(one_message, 3990ms);
  EXPECT_FALSE(was_stuck);
  watch(one_message, 20ms);
  EXPECT_TRUE(sockets.clients().stuck.contains(client));
  EXPECT_EQ(watch(one_message, 6s), 0);
  EXPECT_EQ(sockets.clients().unread_for, 10s);
  watch([](Duration) { return 0; }, 5s);
  EXPECT_EQ(sockets.clients().unread_for, 0s);
}

TEST_F(ClientSocketsTest, ClientsOfOtherServicesAreOnlyCounted) {
  for (const char* const other : {"cfg", "cmap", "quorum", "votequorum"}) {
    service = other;
    sockets = {};
    EXPECT_EQ(watch([](Duration) { return 7; }, 35s), 0);
    EXPECT_FALSE(was_stuck || was_behind || sockets.has_unread()) << other;
    EXPECT_EQ(sockets.clients().connections.at(other), 1);
    EXPECT_EQ(sockets.clients().unread_for, 0s);
  }
}

TEST_F(ClientSocketsTest, AWaitingDatagramIsOneMessageAndShowsNoReads) {
  kind = Kind::datagram;
  own_name = "qb-1-2-3-cpg-event";
  watch([](Duration) { return 80; }, 35s);
  EXPECT_EQ(sockets.clients(),
            (model::Clients{
                .connections = {{"cpg", 1}, {"quorum", 0}}, .queued = 1, .behind = {{client, 1}}}));
}

TEST_F(ClientSocketsTest, ASlowClientIsBehindFromThirtySecondsOnUntilItsQueueIsEmpty) {
  watch(growing, 5s);
  EXPECT_LT(watch(growing, 25s), 5 * 10);
  EXPECT_FALSE(was_behind);
  watch(growing, 10ms);
  EXPECT_EQ(sockets.clients().queued, growing(30s));
  EXPECT_EQ(sockets.clients().behind.at(client), growing(30s));
  sockets.excuse_suspects();
  EXPECT_EQ(sockets.clients().behind.size(), 1);
  EXPECT_FALSE(was_stuck);
  watch(none, 5s);
  EXPECT_EQ(sockets.clients().queued, std::nullopt);
  EXPECT_TRUE(sockets.clients().behind.empty());
}

TEST_F(ClientSocketsTest, ABusyClientIsBehindOnlyWithSixteenMessagesAtEachLook) {
  const auto busy = [](std::uint32_t least) {
    return [least](Duration time) { return least + (time % 20ms < 10ms ? 0U : 1U); };
  };
  for (const std::uint32_t least : {1U, 3U, 15U}) {
    watch(busy(least), 1min);
    EXPECT_FALSE(was_behind || was_stuck) << least;
  }
  watch(busy(16), 35s);
  EXPECT_EQ(sockets.clients().behind.size(), 1);
  watch(busy(3), 5s);
  EXPECT_EQ(sockets.clients().queued, std::nullopt);
  EXPECT_TRUE(sockets.clients().behind.empty());
}

TEST_F(ClientSocketsTest, AFullQueueThatIsShorterOnlyForMomentsIsNotStuck) {
  watch([](Duration time) { return time % 500ms == 333ms ? 51 : 52; }, 10s,
        ClientSockets::look_every);
  EXPECT_FALSE(was_stuck);
}

TEST_F(ClientSocketsTest, AnEmptyQueueOrAnExcuseBeginsTheThirtySecondsAgain) {
  watch(growing, 25s);
  watch(none, 5s);
  watch(growing, 20s + 10ms);
  sockets.excuse_suspects();
  watch(growing, 25s);
  EXPECT_FALSE(was_behind);
}

TEST_F(ClientSocketsTest, AFrozenClientHasItsMessagesCountedButIsToldOnlyAsStuck) {
  watch([](Duration) { return 16; }, 35s);
  EXPECT_EQ(sockets.clients().queued, 16);
  EXPECT_EQ(sockets.clients().stuck.size(), 1);
  EXPECT_TRUE(sockets.clients().behind.empty());
}

TEST_F(ClientSocketsTest, TwoLooksFarApartPutNoClientBehind) {
  watch(growing, 2min, 1min);
  EXPECT_FALSE(was_behind);
}

TEST_F(ClientSocketsTest, TimeWithoutALookProvesNothing) {
  watch(one_message, 10s, 2500ms);
  EXPECT_FALSE(was_stuck);
}

TEST_F(ClientSocketsTest, AnExcuseHelpsOnlyAClientThatIsNotStuckYet) {
  watch(one_message, 3s);
  sockets.excuse_suspects();
  watch(one_message, 5s);
  EXPECT_FALSE(was_stuck);
  watch(one_message, 2s);
  sockets.excuse_suspects();
  EXPECT_EQ(sockets.clients().stuck.size(), 1U);
}

TEST_F(ClientSocketsTest, AClientThatHasGoneIsForgotten) {
  watch(one_message, 1s);
  sockets.see(client, std::nullopt, begin + passed);
  EXPECT_EQ(sockets.clients().connections.at("cpg"), 0U);
  EXPECT_TRUE(sockets.suspects().empty());
}

}  // namespace
}  // namespace corosync_exporter::clients
