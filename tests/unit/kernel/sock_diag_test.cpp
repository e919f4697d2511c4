// SPDX-License-Identifier: Apache-2.0
// On the real kernel.
#include "kernel/sock_diag.h"

#include <gtest/gtest.h>
#include <linux/netlink.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <system_error>
#include <vector>

namespace corosync_exporter::kernel {
namespace {

Inode inode_of(const Descriptor& socket) {
  struct stat status {};
  EXPECT_EQ(fstat(socket.get(), &status), 0);
  return static_cast<Inode>(status.st_ino);
}

class SockDiagTest : public ::testing::Test {
 protected:
  void SetUp() override {
    const Descriptor probe{socket(AF_NETLINK, SOCK_DGRAM, NETLINK_SOCK_DIAG)};
    if (probe.get() < 0 && errno == EPROTONOSUPPORT) {
      GTEST_SKIP() << "this system has no sock_diag, as under qemu-user";
    }
  }
};

TEST_F(SockDiagTest, ShowsThePeerAndTheUnreadBytesAmongManySockets) {
  std::vector<Descriptor> ends;
  while (ends.size() < 900) {  // more than one part of an answer holds
    std::array<int, 2> pair{};
    ASSERT_EQ(socketpair(AF_UNIX, SOCK_STREAM, 0, pair.data()), 0);
    ends.emplace_back(pair[0]);
    ends.emplace_back(pair[1]);
  }
  ASSERT_EQ(write(ends[0].get(), "abc", 3), 3);
  const Inode reader = inode_of(ends[1]);

  SockDiag kernel;
  const auto all = kernel.unix_sockets();
  const auto mine = own_sockets();
  for (const Descriptor& end : ends) {
    EXPECT_TRUE(mine.contains(inode_of(end)));
  }
  const auto found = std::ranges::find(all, reader, &UnixSocket::inode);
  ASSERT_NE(found, all.end());
  EXPECT_GE(all.size(), ends.size());
  EXPECT_EQ(found->peer, inode_of(ends[0]));
  EXPECT_EQ(found->unread, 3U);
  EXPECT_EQ(kernel.unread(reader), 3U);
  ends.clear();
  EXPECT_EQ(kernel.unread(reader), std::nullopt);
}

TEST_F(SockDiagTest, ShowsTheAddressAndPortOfAUdpSocket) {
  const Descriptor bound{socket(AF_INET, SOCK_DGRAM, 0)};
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socklen_t size = sizeof address;
  ASSERT_EQ(bind(bound.get(), reinterpret_cast<sockaddr*>(&address), size), 0);
  ASSERT_EQ(getsockname(bound.get(), reinterpret_cast<sockaddr*>(&address), &size), 0);

  std::vector<UdpSocket> all;
  try {
    all = SockDiag{}.udp_sockets();
  } catch (const std::system_error& error) {
    if (error.code() != std::errc::no_such_file_or_directory) {
      throw;
    }
    GTEST_SKIP() << "the kernel lacks udp_diag";
  }
  EXPECT_TRUE(std::ranges::any_of(all, [&](const UdpSocket& one) {
    return one.address == "127.0.0.1" && one.port == ntohs(address.sin_port) && !one.is_group;
  }));
}

}  // namespace
}  // namespace corosync_exporter::kernel
