// SPDX-License-Identifier: Apache-2.0
#include "config/file_watch.h"

#include <gtest/gtest.h>
#include <sys/socket.h>

#include <atomic>
#include <chrono>
#include <fstream>
#include <thread>

#include "temporary.h"

namespace corosync_exporter::config {
namespace {

std::atomic<bool> name_server_hangs{false};
std::atomic<int> hanging_lookups{0};

HostLookup::Addresses resolve_unless_it_hangs(const std::string& /*host*/, int /*family*/) {
  if (name_server_hangs) {
    ++hanging_lookups;
    name_server_hangs.wait(true);
    --hanging_lookups;
  }
  return {"10.0.0.1"};
}

template <class Condition>
bool comes_true(Condition condition) {
  const auto end = std::chrono::steady_clock::now() + std::chrono::seconds{20};
  while (!condition() && std::chrono::steady_clock::now() < end) {
    std::this_thread::sleep_for(std::chrono::milliseconds{1});
  }
  return condition();
}

TEST(FileWatchTest, AChangedFileIsPendingWhileANameServerHangsAndNothingWaitsForThat) {
  const TemporaryDirectory directory;
  const std::filesystem::path path = directory.path() / "corosync.conf";
  const auto replace = [&](const std::string& host) {
    std::ofstream{directory.path() / "new"} << "nodelist {\nnode {\nring0_addr: " << host
                                            << "\n}\n}";
    std::filesystem::rename(directory.path() / "new", path);
  };
  replace("alpha");
  {
    FileWatch watch{[] {}, resolve_unless_it_hangs};
    EXPECT_TRUE(watch.newest()->is_pending);
    watch.follow({.path = path});
    ASSERT_TRUE(comes_true([&] { return !watch.newest()->is_pending; }));
    EXPECT_EQ(address_of(*watch.newest(), "alpha"), "10.0.0.1");

    // The lookup for the unchanged file hangs already when it changes.
    name_server_hangs = true;
    replace("alpha");
    EXPECT_TRUE(comes_true([&] { return hanging_lookups > 0; }));
    EXPECT_FALSE(watch.newest()->is_pending);
    replace("beta");
    EXPECT_TRUE(comes_true([&] { return watch.newest()->is_pending; }));

    name_server_hangs = false;
    name_server_hangs.notify_all();
    EXPECT_TRUE(comes_true([&] { return address_of(*watch.newest(), "beta") == "10.0.0.1"; }));

    name_server_hangs = true;
    replace("gamma");
    EXPECT_TRUE(comes_true([&] { return watch.newest()->is_pending; }));
  }
  name_server_hangs = false;
  name_server_hangs.notify_all();
}

// As if /etc/hosts had an IPv6 address, and only the name server an IPv4 address.
HostLookup::Addresses resolve_by_family(const std::string& /*host*/, int family) {
  return {family == AF_INET ? "10.0.0.1" : "fd00::1"};
}

TEST(FileWatchTest, AsksForTheFamilyThatCorosyncAsksFor) {
  const TemporaryDirectory directory;
  const std::filesystem::path path = directory.path() / "corosync.conf";
  const auto address_with = [&](const std::string& line) {
    std::ofstream{path} << "totem {\n" << line << "\n}\nnodelist {\nnode {\nring0_addr: a\n}\n}";
    FileWatch watch{[] {}, resolve_by_family};
    watch.follow({.path = path});
    EXPECT_TRUE(comes_true([&] { return !watch.newest()->is_pending; }));
    return address_of(*watch.newest(), "a");
  };
  EXPECT_EQ(address_with("ip_version: ipv4"), "10.0.0.1");
  EXPECT_EQ(address_with("transport: udp"), "10.0.0.1");
  EXPECT_EQ(address_with("ip_version: ipv4-6"), "fd00::1");
}

}  // namespace
}  // namespace corosync_exporter::config
