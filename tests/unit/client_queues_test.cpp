// SPDX-License-Identifier: Apache-2.0
#include "watch/client_queues.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <map>
#include <string>

#include "watch/configuration_reader.h"
#include "watch_test.h"

namespace corosync_exporter::watch {
namespace {

using namespace std::chrono_literals;

class ClientQueuesTest : public WatchTest {
 protected:
  using Queues = std::map<std::string, std::uint64_t>;

  void TearDown() override {
    std::filesystem::remove_all(shm);
    WatchTest::TearDown();
  }

  static std::string keys_of(int pid, int number) {
    return "stats.ipcs.service2." + std::to_string(pid) + ".0x" + std::to_string(number) + ".";
  }
  [[nodiscard]] std::filesystem::path directory_of(int pid, int number) const {
    return shm / ("qb-7-" + std::to_string(pid) + "-" + std::to_string(number) + "-aBcDeF");
  }
  void open(int pid, int number, const std::string& name, std::uint32_t queued = 0) const {
    std::filesystem::create_directories(directory_of(pid, number));
    fake_corosync::change([&](fake_corosync::Cluster& cluster) {
      cluster.statistics[keys_of(pid, number) + "queued"] = queued;
      cluster.statistics[keys_of(pid, number) + "procname"] = name;
    });
  }
  void close(int pid, int number) const {
    std::filesystem::remove(directory_of(pid, number));
    fake_corosync::change([&](fake_corosync::Cluster& cluster) {
      std::erase_if(cluster.statistics,
                    [&](const auto& key) { return key.first.starts_with(keys_of(pid, number)); });
    });
  }
  Queues poll(int times = 1) {
    Queues queues;
    for (int i = 0; i < times; ++i) {
      queues = clients.read(statistics, now += 5s);
    }
    return queues;
  }

  static std::filesystem::path made(std::filesystem::path directory) {
    std::filesystem::create_directories(directory);
    return directory;
  }

  const std::filesystem::path shm =
      made(std::filesystem::temp_directory_path() / ("client-queues-" + std::to_string(getpid())));
  Calls calls{Timing{}};
  CmapReader statistics{calls, CMAP_MAP_STATS};
  SteadyTime now{1h};
  ClientQueues clients{now, shm};
};

TEST_F(ClientQueuesTest, SumsTheQueuesThatLastByName) {
  open(100, 1, "pmxcfs", 5);
  open(100, 2, "pmxcfs", 7);
  open(200, 3, "dlm_controld");
  EXPECT_EQ(poll(3), Queues{});
  EXPECT_EQ(poll(), (Queues{{"pmxcfs", 12}}));
  open(200, 3, "dlm_controld", 9);
  close(100, 1);
  EXPECT_EQ(poll(), (Queues{{"pmxcfs", 7}}));
  open(200, 3, "dlm_controld", 0);
  open(100, 2, "pmxcfs", 0);
  EXPECT_EQ(poll(), Queues{});
}

TEST_F(ClientQueuesTest, NeverListsAProcessThatOpensAndClosesConnections) {
  open(100, 1000, "restless");
  for (int number = 0; number < 20; ++number) {
    open(100, number, "restless");
    close(100, number);
    poll();
  }
  EXPECT_EQ(fake_corosync::calls("cmap_iter_init"), 0);
  poll();
  EXPECT_EQ(fake_corosync::calls("cmap_iter_init"), 0);
  poll(5);
  EXPECT_EQ(fake_corosync::calls("cmap_iter_init"), 1);
}

TEST_F(ClientQueuesTest, ListsNothingUntilItHasWatchedForTenSeconds) {
  open(100, 1, "pmxcfs", 5);
  ClientQueues late{now, shm};
  ClientQueues blind{now, shm / "missing"};
  (void)late.read(statistics, now + 9s);
  (void)blind.read(statistics, now + 1h);
  EXPECT_EQ(fake_corosync::calls("cmap_iter_init"), 0);
  (void)late.read(statistics, now + 10s);
  EXPECT_EQ(fake_corosync::calls("cmap_iter_init"), 1);
}

TEST_F(ClientQueuesTest, TheCallsAndTheResultAreBounded) {
  for (int pid = 1; pid <= 100; ++pid) {
    open(5'000'000 + pid, 1, "calm");
  }
  poll(20);
  const auto before = fake_corosync::calls("cmap_get") + fake_corosync::calls("cmap_iter_next");
  poll();
  EXPECT_EQ(fake_corosync::calls("cmap_get") + fake_corosync::calls("cmap_iter_next") - before,
            100);

  for (std::uint32_t pid = 1; pid <= 100; ++pid) {
    open(5'000'000 + static_cast<int>(pid), 1, std::to_string(pid), pid);
  }
  const Queues longest = poll(2);
  EXPECT_EQ(longest.size(), ClientQueues::most_processes);
  EXPECT_EQ(longest.at("93"), 93);
}

TEST_F(ClientQueuesTest, AnOlderCorosyncIsLeftOut) {
  EXPECT_FALSE(ConfigurationReader{calls}.may_list_clients());
  fake_corosync::change([](fake_corosync::Cluster& cluster) {
    cluster.cmap["runtime.config.totem.knet_mtu"] = std::uint32_t{0};
  });
  EXPECT_TRUE(ConfigurationReader{calls}.may_list_clients());
}

}  // namespace
}  // namespace corosync_exporter::watch
