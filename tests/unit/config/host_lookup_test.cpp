// SPDX-License-Identifier: Apache-2.0
#include "config/host_lookup.h"

#include <gmock/gmock.h>
#include <netdb.h>
#include <sys/socket.h>

#include <atomic>
#include <chrono>
#include <optional>
#include <string>
#include <thread>

namespace corosync_exporter::config {
namespace {

class HostLookupTest : public ::testing::Test {
 protected:
  using Addresses = HostLookup::Addresses;
  struct NameServer {
    std::atomic<bool> hangs = false;
    std::atomic<bool> fails = false;
    std::atomic<int> questions = 0;
  };
  static NameServer& server() {
    static NameServer only;
    return only;
  }
  static Addresses ask_server(const std::string& host, int /*family*/) {
    ++server().questions;
    while (server().hangs) {
      std::this_thread::yield();
    }
    return server().fails ? Addresses{} : Addresses{host + "'s address"};
  }

  HostLookupTest() {
    server().fails = false;
    server().questions = 0;
  }
  Addresses awaited(const std::string& host) {
    for (;;) {
      if (const auto found = lookup.addresses_of(host, now)) {
        return *found;
      }
    }
  }

  SteadyTime now{};
  HostLookup lookup{ask_server};
};

TEST_F(HostLookupTest, AnAddressNeedsNoNameServer) {
  EXPECT_EQ(lookup.addresses_of("FD00:0::01", now), Addresses{"fd00::1"});
  EXPECT_EQ(server().questions, 0);
}

TEST_F(HostLookupTest, TheMachineKnowsLocalhost) {
  addrinfo* found = nullptr;
  if (getaddrinfo("localhost", nullptr, nullptr, &found) != 0) {
    GTEST_SKIP() << "this system has no name localhost";
  }
  freeaddrinfo(found);
  EXPECT_THAT(HostLookup::resolve("localhost", AF_UNSPEC), ::testing::Contains("127.0.0.1"));
  EXPECT_THAT(HostLookup::resolve("localhost", AF_INET6),
              ::testing::Not(::testing::Contains("127.0.0.1")));
}

TEST_F(HostLookupTest, ANameServerThatHangsKeepsNobodyWaitingAndGetsOneQuestion) {
  server().hangs = true;
  for (const char* const host : {"one", "one", "two"}) {
    now += std::chrono::minutes{2};
    EXPECT_EQ(lookup.addresses_of(host, now), std::nullopt);
  }
  EXPECT_LE(server().questions, 1);
  server().hangs = false;
  EXPECT_EQ(awaited("two"), Addresses{"two's address"});
}

TEST_F(HostLookupTest, AFailureKeepsTheAddressesOfTheSameName) {
  EXPECT_EQ(awaited("one"), Addresses{"one's address"});
  server().fails = true;
  while (server().questions < 3) {  // the second has ended then
    now += std::chrono::minutes{1};
    EXPECT_EQ(awaited("one"), Addresses{"one's address"});
  }
  EXPECT_EQ(awaited("two"), Addresses{});
}

}  // namespace
}  // namespace corosync_exporter::config
