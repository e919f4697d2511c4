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
  int watch(const Queue& queue, Duration time, Duration pace = ClientSockets::look_every) {
    int looks = 0;
    for (const Duration end = passed + time; passed < end; passed += pace) {
      if (passed % 5s == Duration::zero()) {
        EXPECT_TRUE(sockets.see_all(machine(queue(passed)), {own}, begin + passed));
      } else if (!sockets.suspects().empty()) {
        sockets.see(client, queue(passed), begin + passed);
        ++looks;
      }
      was_stuck = was_stuck || !sockets.clients().stuck.empty();
    }
    return looks;
  }

  static std::uint32_t one_message(Duration /*time*/) { return 1; }

  std::string service = "cpg";
  Kind kind = Kind::stream;  // of the client's socket
  std::string own_name;
  ClientSockets sockets;
  SteadyTime begin{1h};
  Duration passed{};
  bool was_stuck = false;
};

TEST_F(ClientSocketsTest, CountsTheConnectionsOfOthersByService) {
  for (const char* const path : {"", "/var/run/"}) {
    ASSERT_TRUE(sockets.see_all(machine(0, path), {own}, {}));
    EXPECT_EQ(sockets.clients(),
              (model::Clients{.services = {{"cpg", {.connections = 1}}, {"quorum", {}}}}));
    EXPECT_FALSE(sockets.has_unread());
  }
  EXPECT_FALSE(sockets.see_all(machine(0, "/tmp/"), {own}, {}));
}

TEST_F(ClientSocketsTest, AClientThatConnectsDuringTheBootHasThirtySecondsToStart) {
  begin = SteadyTime{80s};
  watch(one_message, 30s);
  EXPECT_FALSE(was_stuck);
  EXPECT_EQ(sockets.clients().services.at("cpg").unread_for, 25s);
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
  EXPECT_EQ(sockets.clients().stuck.at(client).service, "cpg");
  EXPECT_EQ(watch(one_message, 6s), 0);
  EXPECT_EQ(sockets.clients().services.at("cpg").unread_for, 10s);
  watch([](Duration) { return 0; }, 5s);
  EXPECT_EQ(sockets.clients().services.at("cpg").unread_for, 0s);
  EXPECT_FALSE(sockets.clients().is_one_behind);
}

TEST_F(ClientSocketsTest, OneMessageOfVotequorumDoesNotCountButTwoDo) {
  service = "votequorum";
  EXPECT_EQ(watch(one_message, 1min), 0);
  EXPECT_FALSE(was_stuck);
  EXPECT_FALSE(sockets.clients().is_one_behind);
  EXPECT_EQ(sockets.clients().services.at(service), (model::Clients::Service{.connections = 1}));
  watch([](Duration) { return 2; }, 4010ms);
  EXPECT_EQ(sockets.clients().stuck.at(client).service, service);
  watch(one_message, 5s);
  EXPECT_TRUE(sockets.clients().stuck.empty());
  EXPECT_FALSE(sockets.clients().is_one_behind);
}

TEST_F(ClientSocketsTest, OneMessageOfEachOtherServiceCounts) {
  for (const char* const other : {"cfg", "cmap", "cpg", "quorum"}) {
    service = other;
    sockets = {};
    watch(one_message, 5s);
    EXPECT_EQ(sockets.clients().stuck.at(client).service, other);
  }
}

TEST_F(ClientSocketsTest, ADatagramOfVotequorumPutsNoClientBehind) {
  kind = Kind::datagram;
  for (const std::string of : {"cpg", "votequorum"}) {
    own_name = "qb-1-2-3-" + of + "-event";
    sockets = {};
    watch([](Duration) { return 80; }, 5s);
    EXPECT_EQ(sockets.clients().is_one_behind, of == "cpg");
  }
}

TEST_F(ClientSocketsTest, AClientThatReadsHalfAsFastAsItShouldIsBehindAndNotStuck) {
  const auto growing = [](Duration time) {
    return static_cast<std::uint32_t>(1 + time / 50ms - (time + 20ms) / 100ms);
  };
  watch(growing, 5s);
  EXPECT_LT(watch(growing, 1min), 12 * 10);
  EXPECT_FALSE(was_stuck);
  EXPECT_TRUE(sockets.clients().is_one_behind);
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
  EXPECT_EQ(sockets.clients().services.at("cpg").connections, 0U);
  EXPECT_TRUE(sockets.suspects().empty());
}

}  // namespace
}  // namespace corosync_exporter::clients
