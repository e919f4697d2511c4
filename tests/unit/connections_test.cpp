// SPDX-License-Identifier: Apache-2.0
#include "web/connections.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <chrono>
#include <cstddef>
#include <functional>
#include <string>
#include <thread>
#include <utility>
#include <vector>

namespace corosync_exporter::web {
namespace {

using namespace std::chrono_literals;

constexpr Connections::Limits limits{.of_one_network = 2, .threads = 2, .all = 4};

// A connected pair of sockets: the server's end and the client's.
class Pair {
 public:
  Pair() { EXPECT_EQ(socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends_.data()), 0); }
  ~Pair() { close(ends_[1]); }  // the code under test closes the other end
  Pair(const Pair&) = delete;
  Pair& operator=(const Pair&) = delete;

  [[nodiscard]] int server() const { return ends_[0]; }

  // The client sends no more, but can still read.
  void hang_up() { EXPECT_EQ(shutdown(ends_[1], SHUT_WR), 0); }

  // Whether that end reads the end of the connection, without waiting.
  [[nodiscard]] bool server_sees_end() const { return sees_end(ends_[0]); }
  [[nodiscard]] bool client_sees_end() const { return sees_end(ends_[1]); }

 private:
  static bool sees_end(int descriptor) {
    char byte = 0;
    return recv(descriptor, &byte, 1, MSG_DONTWAIT) == 0;
  }

  std::array<int, 2> ends_{-1, -1};
};

bool is_open(int descriptor) { return fcntl(descriptor, F_GETFD) != -1; }

const Network one = network_of("192.0.2.1");
const Network other = network_of("192.0.2.2");

TEST(ConnectionsTest, ANetworkMayHaveALimitedNumberOfConnections) {
  const std::array<Pair, 4> pairs;
  Connections connections{limits};
  EXPECT_TRUE(connections.add(pairs[0].server(), one));
  EXPECT_TRUE(connections.add(pairs[1].server(), one));
  EXPECT_FALSE(connections.add(pairs[2].server(), one));
  EXPECT_TRUE(connections.add(pairs[3].server(), other));
  close(pairs[2].server());
}

TEST(ConnectionsTest, AClientThatHungUpMakesRoomForOneOfItsNetwork) {
  std::array<Pair, 4> pairs;
  Connections connections{limits};
  EXPECT_TRUE(connections.add(pairs[0].server(), one));
  EXPECT_TRUE(connections.add(pairs[1].server(), one));
  pairs[1].hang_up();
  EXPECT_TRUE(connections.add(pairs[2].server(), one));
  EXPECT_FALSE(pairs[0].server_sees_end());
  EXPECT_TRUE(pairs[1].client_sees_end()) << "it could keep its thread and read an answer slowly";
  EXPECT_FALSE(connections.add(pairs[3].server(), one)) << "only one connection may take the place";
  connections.remove(pairs[1].server());
  EXPECT_FALSE(connections.add(pairs[3].server(), one)) << "the place is taken";
  close(pairs[1].server());
  close(pairs[3].server());
}

TEST(ConnectionsTest, AClientThatHungUpDoesNotMakeRoomForOtherNetworks) {
  std::array<Pair, 4> pairs;
  Connections connections{limits};
  EXPECT_TRUE(connections.add(pairs[0].server(), other));
  EXPECT_TRUE(connections.add(pairs[1].server(), one));
  EXPECT_TRUE(connections.add(pairs[2].server(), one));
  pairs[0].hang_up();
  EXPECT_FALSE(connections.add(pairs[3].server(), one));
  close(pairs[3].server());
}

// Until then, it waits for all that have no earlier one, however late they come.
TEST(ConnectionsTest, AConnectionMovesUpWhenAnEarlierOneOfItsNetworkEnds) {
  const auto remove = [](Connections& connections, int first) {
    connections.remove(first);
    close(first);
  };
  const auto leave = [](Connections& connections, int first) { connections.leave(first); };
  const auto keep = [](Connections& connections, int first) { connections.keep(first); };
  const auto go_on = [](Connections&, int) {};
  using End = std::function<void(Connections&, int)>;
  for (const auto& [end, moves_up] : std::vector<std::pair<End, bool>>{
           {remove, true}, {leave, true}, {keep, true}, {go_on, false}}) {
    const std::array<Pair, 3> pairs;
    Connections connections{{.of_one_network = 2, .threads = 3, .all = 4}};
    EXPECT_TRUE(connections.add(pairs[0].server(), one));
    EXPECT_EQ(connections.next(), pairs[0].server());
    EXPECT_TRUE(connections.add(pairs[1].server(), one));
    end(connections, pairs[0].server());
    EXPECT_TRUE(connections.add(pairs[2].server(), other));
    EXPECT_EQ(connections.next(), pairs[moves_up ? 1 : 2].server());
  }
}

// Otherwise, those who open many connections would overtake those with one.
TEST(ConnectionsTest, AConnectionMovesUpBehindThoseAlreadyThere) {
  const std::array<Pair, 3> pairs;
  Connections connections{{.of_one_network = 2, .threads = 3, .all = 4}};
  EXPECT_TRUE(connections.add(pairs[0].server(), one));
  EXPECT_TRUE(connections.add(pairs[1].server(), one));
  EXPECT_TRUE(connections.add(pairs[2].server(), other));
  EXPECT_EQ(connections.next(), pairs[0].server());
  connections.remove(pairs[0].server());
  close(pairs[0].server());
  EXPECT_EQ(connections.next(), pairs[2].server());
  EXPECT_EQ(connections.next(), pairs[1].server());
}

// Each kept connection would otherwise lift all of its network to the first place.
TEST(ConnectionsTest, AKeptConnectionQueuesBehindNewerConnections) {
  const std::array<Pair, 4> pairs;
  Connections connections{{.of_one_network = 3, .threads = 2, .kept = 1, .all = 4}};
  const int kept = pairs[0].server();
  EXPECT_TRUE(connections.add(kept, one));
  EXPECT_EQ(connections.next(), kept);
  connections.keep(kept);
  EXPECT_TRUE(connections.begin_wait(kept));
  EXPECT_TRUE(connections.add(pairs[1].server(), one));
  EXPECT_TRUE(connections.add(pairs[2].server(), one));
  connections.end_wait(kept, true);
  connections.keep(kept);
  EXPECT_TRUE(connections.add(pairs[3].server(), other));
  EXPECT_EQ(connections.next(), pairs[1].server());
  connections.remove(kept);
  close(kept);
  EXPECT_EQ(connections.next(), pairs[3].server()) << "the first of its network";
}

TEST(ConnectionsTest, RemovedConnectionsDoNotCount) {
  const std::array<Pair, 3> pairs;
  Connections connections{limits};
  EXPECT_TRUE(connections.add(pairs[0].server(), one));
  EXPECT_TRUE(connections.add(pairs[1].server(), one));
  connections.remove(pairs[0].server());
  close(pairs[0].server());
  EXPECT_TRUE(connections.add(pairs[2].server(), one));
}

TEST(ConnectionsTest, ConnectionsThatLeaveDoNotCountButAreKnown) {
  const std::array<Pair, 3> pairs;
  Connections connections{limits};
  EXPECT_TRUE(connections.add(pairs[0].server(), one));
  EXPECT_TRUE(connections.add(pairs[1].server(), one));
  connections.leave(pairs[0].server());
  EXPECT_TRUE(connections.add(pairs[2].server(), one));
  connections.shut_down(SHUT_RDWR);
  EXPECT_TRUE(pairs[0].client_sees_end());
}

TEST(ConnectionsTest, UnknownDescriptorsAreIgnored) {
  const std::array<Pair, 3> pairs;
  Connections connections{limits};
  EXPECT_TRUE(connections.add(pairs[0].server(), one));
  EXPECT_TRUE(connections.add(pairs[1].server(), one));
  connections.remove(pairs[2].server());
  EXPECT_FALSE(connections.add(pairs[2].server(), one));
  EXPECT_TRUE(is_open(pairs[2].server()));
  close(pairs[2].server());
}

// A clock that only the tests move, so that no machine is too slow for them.
Connections::Time time_of_test{1h};
Connections::Time now() { return time_of_test; }
void pass(std::chrono::milliseconds time) { time_of_test += time; }

// The thread that serves it waits for the client for longer than the limit.
void keep_waiting(Connections& connections, const Pair& pair) {
  EXPECT_TRUE(connections.begin_wait(pair.server()));
  pass(30ms);
}

TEST(ConnectionsTest, EachThreadServesOneConnectionInOrderOfArrival) {
  const std::array<Pair, 3> pairs;
  Connections connections{limits};
  EXPECT_FALSE(connections.next());
  EXPECT_TRUE(connections.add(pairs[0].server(), one));
  EXPECT_TRUE(connections.add(pairs[1].server(), other));
  EXPECT_TRUE(connections.add(pairs[2].server(), network_of("192.0.2.3")));
  EXPECT_EQ(connections.next(), pairs[0].server());
  EXPECT_EQ(connections.next(), pairs[1].server());
  EXPECT_FALSE(connections.next()) << "there are only two threads";
  EXPECT_TRUE(connections.is_crowded());
  connections.remove(pairs[0].server());
  EXPECT_EQ(connections.next(), pairs[2].server());
  EXPECT_FALSE(connections.is_crowded());
  close(pairs[0].server());
}

TEST(ConnectionsTest, EachNetworkIsServedOnceBeforeAnyIsServedTwice) {
  const std::array<Pair, 3> pairs;
  Connections connections{limits};
  EXPECT_TRUE(connections.add(pairs[0].server(), one));
  EXPECT_TRUE(connections.add(pairs[1].server(), one));
  EXPECT_TRUE(connections.add(pairs[2].server(), other));
  EXPECT_EQ(connections.next(), pairs[0].server());
  EXPECT_EQ(connections.next(), pairs[2].server());
}

TEST(ConnectionsTest, TheExcessIsTheNewestOfTheLargestNetwork) {
  const std::array<Pair, 4> pairs;
  Connections connections{{.of_one_network = 3, .threads = 1, .all = 3}};
  EXPECT_TRUE(connections.add(pairs[0].server(), one));
  EXPECT_TRUE(connections.add(pairs[1].server(), one));
  EXPECT_TRUE(connections.add(pairs[2].server(), one));
  EXPECT_FALSE(connections.excess());
  EXPECT_TRUE(connections.add(pairs[3].server(), other));
  EXPECT_EQ(connections.excess(), pairs[2].server());
  EXPECT_FALSE(connections.excess());
  close(pairs[2].server());
}

// A crowd that has left must not take the place of a client that comes after it.
TEST(ConnectionsTest, TheExcessIsFirstAClientThatHungUp) {
  std::array<Pair, 4> pairs;
  Connections connections{{.of_one_network = 2, .threads = 3, .all = 3}};
  EXPECT_TRUE(connections.add(pairs[0].server(), one));
  EXPECT_TRUE(connections.add(pairs[1].server(), other));
  EXPECT_TRUE(connections.add(pairs[2].server(), other));
  pairs[0].hang_up();
  EXPECT_TRUE(connections.add(pairs[3].server(), one));
  EXPECT_EQ(connections.excess(), pairs[0].server());
  EXPECT_EQ(connections.next(), pairs[1].server());
  EXPECT_EQ(connections.next(), pairs[3].server()) << "it is the first of its network now";
  close(pairs[0].server());
}

// Two connections have threads, and a third one waits for a thread.
class CrowdTest : public testing::Test {
 protected:
  CrowdTest() {
    EXPECT_TRUE(connections_.add(pairs_[0].server(), one));
    EXPECT_TRUE(connections_.add(pairs_[1].server(), one));
    EXPECT_EQ(connections_.next(), pairs_[0].server());
    EXPECT_EQ(connections_.next(), pairs_[1].server());
    EXPECT_FALSE(connections_.free_threads()) << "no connection waits for a thread";
    EXPECT_TRUE(connections_.add(pairs_[2].server(), other));
    EXPECT_FALSE(connections_.next());
  }

  std::array<Pair, 3> pairs_;
  Connections connections_{{.of_one_network = 2, .threads = 2, .kept = 1, .all = 3}, now};
};

TEST_F(CrowdTest, TheConnectionWithTheLongestWaitLeaves) {
  keep_waiting(connections_, pairs_[1]);
  keep_waiting(connections_, pairs_[0]);
  const auto left = connections_.free_threads();
  ASSERT_TRUE(left);
  EXPECT_EQ(left->phase, Phase::asking);
  EXPECT_TRUE(pairs_[1].server_sees_end());
  EXPECT_FALSE(pairs_[1].client_sees_end()) << "it may still get an answer with the reason";
  EXPECT_FALSE(pairs_[0].server_sees_end()) << "one thread is enough";
  EXPECT_FALSE(connections_.free_threads());
}

TEST_F(CrowdTest, AnotherOneLeavesIfTheThreadOfTheFirstDoesNotEndInTime) {
  keep_waiting(connections_, pairs_[1]);
  keep_waiting(connections_, pairs_[0]);
  EXPECT_TRUE(connections_.free_threads());
  pass(20ms);
  EXPECT_FALSE(connections_.free_threads()) << "that thread may be about to end";
  pass(1ms);
  EXPECT_TRUE(connections_.free_threads());
  EXPECT_TRUE(pairs_[0].server_sees_end());
}

TEST_F(CrowdTest, NoConnectionLeavesWhileAThreadIsFreeOrAboutToBe) {
  keep_waiting(connections_, pairs_[0]);
  connections_.leave(pairs_[1].server());
  EXPECT_FALSE(connections_.free_threads());
  connections_.remove(pairs_[1].server());
  close(pairs_[1].server());
  EXPECT_FALSE(connections_.free_threads()) << "the third one has no thread yet";
  EXPECT_FALSE(pairs_[0].server_sees_end());
}

TEST_F(CrowdTest, NoConnectionLeavesWhileTheServerWorksOrJustBeganToWait) {
  keep_waiting(connections_, pairs_[0]);
  connections_.end_wait(pairs_[0].server(), true);
  EXPECT_TRUE(connections_.begin_wait(pairs_[1].server()));
  EXPECT_FALSE(connections_.free_threads());
}

TEST(ConnectionsTest, AConnectionDoesNotLeaveAtOnceForItsOwnNetwork) {
  const std::array<Pair, 2> pairs;
  Connections connections{{.of_one_network = 2, .threads = 1, .all = 2}, now};
  EXPECT_TRUE(connections.add(pairs[0].server(), one));
  EXPECT_EQ(connections.next(), pairs[0].server());
  EXPECT_TRUE(connections.add(pairs[1].server(), one));
  keep_waiting(connections, pairs[0]);
  EXPECT_FALSE(connections.free_threads());
  pass(100ms);
  EXPECT_TRUE(connections.free_threads());
}

// Otherwise, one host could keep all others of its IPv6 network out.
TEST(ConnectionsTest, AnIncompleteRequestMakesRoomForOneOfItsNetwork) {
  const std::array<Pair, 3> pairs;
  Connections connections{{.of_one_network = 2, .threads = 3, .all = 4}, now};
  for (const Pair* pair : {pairs.data(), &pairs[1]}) {
    EXPECT_TRUE(connections.add(pair->server(), one));
    EXPECT_EQ(connections.next(), pair->server());
  }
  EXPECT_FALSE(connections.add(pairs[2].server(), one)) << "nobody has kept a thread waiting";
  connections.begin_answer(pairs[0].server(), 1);
  keep_waiting(connections, pairs[0]);
  EXPECT_FALSE(connections.add(pairs[2].server(), one)) << "it reads its answer in time";
  keep_waiting(connections, pairs[1]);
  EXPECT_TRUE(connections.add(pairs[2].server(), one));
  EXPECT_TRUE(pairs[1].server_sees_end());
  EXPECT_FALSE(pairs[0].server_sees_end());
}

TEST(ConnectionsTest, TheOnlyConnectionOfANetworkIsItsFirst) {
  const std::array<Pair, 4> pairs;
  Connections connections{{.of_one_network = 2, .threads = 2, .all = 4}, now};
  EXPECT_TRUE(connections.add(pairs[0].server(), one));
  EXPECT_TRUE(connections.add(pairs[1].server(), one));
  EXPECT_EQ(connections.next(), pairs[0].server());
  EXPECT_EQ(connections.next(), pairs[1].server());
  connections.remove(pairs[0].server());
  close(pairs[0].server());
  EXPECT_TRUE(connections.add(pairs[2].server(), other));
  EXPECT_EQ(connections.next(), pairs[2].server());
  EXPECT_TRUE(connections.add(pairs[3].server(), other));
  keep_waiting(connections, pairs[1]);
  EXPECT_FALSE(connections.free_threads()) << "for a second one of the other network";
}

TEST_F(CrowdTest, AClientThatHasJustSentDataMayStay) {
  keep_waiting(connections_, pairs_[0]);
  connections_.end_wait(pairs_[0].server(), true);
  EXPECT_TRUE(connections_.begin_wait(pairs_[0].server()));
  EXPECT_FALSE(connections_.free_threads());
  connections_.end_wait(pairs_[0].server(), false);
  keep_waiting(connections_, pairs_[0]);
  EXPECT_TRUE(connections_.free_threads());
}

TEST_F(CrowdTest, AClientThatSendsSingleBytesMustStillLeave) {
  for (int i = 0; i < 12; ++i) {
    EXPECT_TRUE(connections_.begin_wait(pairs_[0].server()));
    pass(10ms);
    connections_.end_wait(pairs_[0].server(), true);
  }
  EXPECT_TRUE(connections_.begin_wait(pairs_[0].server()));
  EXPECT_TRUE(connections_.free_threads());
  EXPECT_TRUE(pairs_[0].server_sees_end());
}

TEST(ConnectionsTest, AKeptConnectionDoesNotLeaveAtOnceAfterIdleTime) {
  const std::array<Pair, 2> pairs;
  Connections connections{{.of_one_network = 2, .threads = 1, .kept = 1, .all = 2}, now};
  EXPECT_TRUE(connections.add(pairs[0].server(), one));
  EXPECT_EQ(connections.next(), pairs[0].server());
  connections.keep(pairs[0].server());
  EXPECT_TRUE(connections.begin_wait(pairs[0].server()));
  pass(150ms);
  EXPECT_TRUE(connections.add(pairs[1].server(), other));
  EXPECT_FALSE(connections.free_threads());
  pass(100ms);
  EXPECT_TRUE(connections.free_threads());
}

TEST_F(CrowdTest, AKeptConnectionWhoseNextRequestHasBegunIsNotIdle) {
  connections_.keep(pairs_[0].server());
  EXPECT_EQ(connections_.begin_wait(pairs_[0].server())->phase, Phase::kept);
  connections_.end_wait(pairs_[0].server(), true);
  EXPECT_EQ(connections_.begin_wait(pairs_[0].server())->phase, Phase::asking);
  connections_.retire_all();
  EXPECT_FALSE(pairs_[0].server_sees_end());
}

TEST_F(CrowdTest, AKeptConnectionLeavesOnlyIfNoThreadMakesProgress) {
  EXPECT_TRUE(connections_.reserve(pairs_[0].server()));
  EXPECT_FALSE(connections_.reserve(pairs_[1].server())) << "only one may be kept";
  connections_.begin_answer(pairs_[0].server(), 1);
  connections_.keep(pairs_[0].server());
  keep_waiting(connections_, pairs_[0]);
  EXPECT_FALSE(connections_.free_threads());
  pass(100ms);
  const auto left = connections_.free_threads();
  ASSERT_TRUE(left);
  EXPECT_EQ(left->phase, Phase::kept);
  EXPECT_TRUE(pairs_[0].server_sees_end());
}

TEST_F(CrowdTest, ARetiredConnectionEndsWhenItIsIdleAndIsNotKeptAgain) {
  connections_.keep(pairs_[0].server());
  connections_.begin_wait(pairs_[0].server());
  connections_.retire_all();
  EXPECT_TRUE(pairs_[0].server_sees_end());
  EXPECT_FALSE(pairs_[1].server_sees_end()) << "it waits for an answer";
  EXPECT_FALSE(connections_.reserve(pairs_[1].server()));
}

TEST(ConnectionsTest, PresentAndLaterConnectionsAreShutDown) {
  const std::array<Pair, 2> pairs;
  Connections connections{limits};
  EXPECT_TRUE(connections.add(pairs[0].server(), one));
  EXPECT_FALSE(pairs[0].server_sees_end());
  connections.shut_down(SHUT_RD);
  EXPECT_TRUE(connections.add(pairs[1].server(), one));
  for (const Pair& pair : pairs) {
    EXPECT_TRUE(pair.server_sees_end());
    EXPECT_FALSE(pair.client_sees_end()) << "clients may still get an answer";
  }
  connections.shut_down(SHUT_RDWR);
  for (const Pair& pair : pairs) {
    EXPECT_TRUE(pair.client_sees_end());
  }
}

TEST(ConnectionsTest, RemovedConnectionsAreNotShutDown) {
  const Pair pair;
  Connections connections{limits};
  EXPECT_TRUE(connections.add(pair.server(), one));
  connections.remove(pair.server());
  connections.shut_down(SHUT_RDWR);
  EXPECT_FALSE(pair.client_sees_end()) << "another file may have the number by now";
  close(pair.server());
}

TEST(ConnectionsTest, RemainingConnectionsAreClosedAtTheEnd) {
  const std::array<Pair, 2> pairs;
  {
    Connections connections{limits};
    EXPECT_TRUE(connections.add(pairs[0].server(), one));
    EXPECT_TRUE(connections.add(pairs[1].server(), one));
    connections.remove(pairs[1].server());
  }
  EXPECT_TRUE(pairs[0].client_sees_end());
  EXPECT_FALSE(pairs[1].client_sees_end());
  close(pairs[1].server());
}

TEST(ConnectionsTest, WaitsForTheLastOne) {
  constexpr auto forever = 20s;
  const std::array<Pair, 2> pairs;
  Connections connections{limits};
  connections.wait_until_none(forever);  // there is none
  EXPECT_TRUE(connections.add(pairs[0].server(), one));
  EXPECT_TRUE(connections.add(pairs[1].server(), other));
  const auto begin = std::chrono::steady_clock::now();
  {
    const std::jthread closer{[&] {
      for (const Pair& pair : pairs) {
        connections.remove(pair.server());
      }
    }};
    connections.wait_until_none(forever);
  }
  EXPECT_LT(std::chrono::steady_clock::now() - begin, forever);
  for (const Pair& pair : pairs) {
    close(pair.server());
  }
}

TEST(ConnectionsTest, WaitsOnlyForTheGivenTime) {
  const Pair pair;
  Connections connections{limits};
  EXPECT_TRUE(connections.add(pair.server(), one));
  const auto begin = std::chrono::steady_clock::now();
  connections.wait_until_none(30ms);
  EXPECT_GE(std::chrono::steady_clock::now() - begin, 30ms);
}

}  // namespace
}  // namespace corosync_exporter::web
