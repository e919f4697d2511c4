// SPDX-License-Identifier: Apache-2.0
// Tests the program's qb_ipcc_us_sock_close with the real libqb.
#include <fcntl.h>
#include <gtest/gtest.h>
#include <qb/qbipcc.h>
#include <sys/resource.h>
#include <unistd.h>

#include <cstdint>

extern "C" void qb_ipcc_us_sock_close(std::int32_t sock);

namespace corosync_exporter::watch {
namespace {

bool is_open(int descriptor) { return fcntl(descriptor, F_GETFD) >= 0; }

TEST(DescriptorZeroTest, StaysOpenIfLibqbCannotCreateASocket) {
  ASSERT_TRUE(is_open(STDIN_FILENO));
  rlimit usual{};
  ASSERT_EQ(getrlimit(RLIMIT_NOFILE, &usual), 0);
  const rlimit none{.rlim_cur = 0, .rlim_max = usual.rlim_max};

  ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &none), 0);
  const qb_ipcc_connection_t* const connection = qb_ipcc_connect("quorum", 8192);
  ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &usual), 0);

  EXPECT_EQ(connection, nullptr);
  EXPECT_TRUE(is_open(STDIN_FILENO));
}

TEST(DescriptorZeroTest, OtherDescriptorsAreClosed) {
  const int descriptor = open("/dev/null", O_RDONLY);
  ASSERT_GT(descriptor, 0);

  qb_ipcc_us_sock_close(descriptor);

  EXPECT_FALSE(is_open(descriptor));
}

}  // namespace
}  // namespace corosync_exporter::watch
