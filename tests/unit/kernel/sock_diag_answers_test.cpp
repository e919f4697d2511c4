// SPDX-License-Identifier: Apache-2.0
// Requests, and answers that the real kernel cannot be made to give. A socket of the test takes the
// place of the kernel's.

#include <gtest/gtest.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <linux/unix_diag.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <cstdint>
#include <optional>
#include <string>
#include <system_error>
#include <vector>

#include "kernel/sock_diag.h"

namespace corosync_exporter::kernel {
namespace {

template <class Content>
struct Message {
  nlmsghdr header;
  Content content;
};

class SockDiagAnswersTest : public ::testing::Test {
 protected:
  void SetUp() override {
    std::array<int, 2> ends{};
    ASSERT_EQ(socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_NONBLOCK, 0, ends.data()), 0);
    const Descriptor ours{ends[0]};
    kernel = Descriptor{ends[1]};
    const int lowest_free = Descriptor{socket(AF_NETLINK, SOCK_DGRAM, NETLINK_SOCK_DIAG)}.get();
    if (lowest_free < 0 && errno == EPROTONOSUPPORT) {
      GTEST_SKIP() << "this system has no sock_diag, as under qemu-user";
    }
    diag.emplace();
    ASSERT_EQ(dup2(ours.get(), lowest_free), lowest_free);
  }

  template <class Content>
  void answer(std::uint16_t type, Content content) {
    Message<Content> message{.header = {}, .content = content};
    message.header.nlmsg_len = sizeof message;
    message.header.nlmsg_type = type;
    ASSERT_EQ(write(kernel.get(), &message, sizeof message), sizeof message);
  }
  void answer_with_socket(Inode inode) {
    unix_diag_msg content{};
    content.udiag_ino = inode;
    answer(SOCK_DIAG_BY_FAMILY, content);
  }

  nlmsghdr header_of_request() {
    Message<unix_diag_req> request{};
    EXPECT_EQ(read(kernel.get(), &request, sizeof request), sizeof request);
    EXPECT_EQ(request.header.nlmsg_len, sizeof request);
    EXPECT_EQ(request.header.nlmsg_type, SOCK_DIAG_BY_FAMILY);
    return request.header;
  }

  void expect_error(const std::string& call, int number) {
    try {
      static_cast<void>(diag->unix_sockets());
      ADD_FAILURE() << "no error of " << call;
    } catch (const std::system_error& error) {
      EXPECT_EQ(error.code().value(), number);
      EXPECT_TRUE(std::string{error.what()}.starts_with(call)) << error.what();
    }
  }

  Descriptor kernel{-1};
  std::optional<SockDiag> diag;
};

TEST_F(SockDiagAnswersTest, AListGoesOnUntilItIsDoneWhateverErrnoWasBefore) {
  answer_with_socket(11);
  answer_with_socket(12);
  answer(NLMSG_DONE, 0);
  answer_with_socket(13);
  errno = EIO;
  std::vector<Inode> inodes;
  for (const UnixSocket& one : diag->unix_sockets()) {
    inodes.push_back(one.inode);
  }
  EXPECT_EQ(inodes, (std::vector<Inode>{11, 12}));
  EXPECT_EQ(header_of_request().nlmsg_flags, NLM_F_REQUEST | NLM_F_DUMP);
}

TEST_F(SockDiagAnswersTest, TheAnswerAboutOneSocketHasNoEnd) {
  answer_with_socket(11);
  EXPECT_EQ(diag->unread(11), 0U);
  EXPECT_EQ(header_of_request().nlmsg_flags, NLM_F_REQUEST);
}

TEST_F(SockDiagAnswersTest, AnErrorOfTheKernelIsThrownEvenAfterAPartOfTheList) {
  answer(NLMSG_ERROR, -EPERM);
  expect_error("unix_diag", EPERM);
  answer_with_socket(11);
  answer(NLMSG_DONE, -ENOMEM);
  expect_error("unix_diag", ENOMEM);
}

TEST_F(SockDiagAnswersTest, AListThatBreaksOffIsAnErrorAndNoWait) {
  answer_with_socket(11);
  expect_error("recv", EAGAIN);
}

TEST_F(SockDiagAnswersTest, ARequestThatCannotBeSentIsAnError) {
  kernel = Descriptor{-1};
  expect_error("send", EPIPE);
}

}  // namespace
}  // namespace corosync_exporter::kernel
