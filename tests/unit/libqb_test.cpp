// SPDX-License-Identifier: Apache-2.0
// Tests the functions of libqb that the program defines itself (flow_control.cpp,
// descriptor_zero.cpp). libqb's own server runs in a process of its own and answers nothing.
#include <fcntl.h>
#include <gtest/gtest.h>
#include <qb/qbipcc.h>
#include <qb/qbipcs.h>
#include <qb/qbloop.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>
#include <thread>

#include "watch/flow_control.h"

namespace corosync_exporter::watch {
namespace {

using namespace std::chrono_literals;

constexpr std::int32_t ignored = 1;  // ids of requests
constexpr std::int32_t stops_reading = 2;
constexpr std::size_t largest = 8192;

// ---- The server --------------------------------------------------------------------------------

qb_loop_t* loop;
qb_ipcs_service_t* service;

std::int32_t admit(qb_ipcs_connection_t* /*client*/, uid_t /*user*/, gid_t /*group*/) { return 0; }

std::int32_t take(qb_ipcs_connection_t* /*client*/, void* data, std::size_t /*size*/) {
  if (static_cast<qb_ipc_request_header*>(data)->id == stops_reading) {
    // As corosync does during a sync.
    qb_ipcs_request_rate_limit(service, QB_IPCS_RATE_OFF_2);
  }
  return 0;
}

std::int32_t add_job(qb_loop_priority priority, void* data, qb_loop_job_dispatch_fn run) {
  return qb_loop_job_add(loop, priority, data, run);
}
std::int32_t add(qb_loop_priority priority, std::int32_t descriptor, std::int32_t events,
                 void* data, qb_ipcs_dispatch_fn_t run) {
  return qb_loop_poll_add(loop, priority, descriptor, events, data, run);
}
std::int32_t change(qb_loop_priority priority, std::int32_t descriptor, std::int32_t events,
                    void* data, qb_ipcs_dispatch_fn_t run) {
  return qb_loop_poll_mod(loop, priority, descriptor, events, data, run);
}
std::int32_t remove(std::int32_t descriptor) { return qb_loop_poll_del(loop, descriptor); }

[[noreturn]] void serve(const std::string& name, qb_ipc_type type) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  loop = qb_loop_create();
  qb_ipcs_service_handlers handlers{};
  handlers.connection_accept = admit;
  handlers.msg_process = take;
  service = qb_ipcs_create(name.c_str(), 0, type, &handlers);
  qb_ipcs_poll_handlers polling{
      .job_add = add_job, .dispatch_add = add, .dispatch_mod = change, .dispatch_del = remove};
  qb_ipcs_poll_handlers_set(service, &polling);
  if (qb_ipcs_run(service) == 0) {
    qb_loop_run(loop);
  }
  _exit(1);
}

// ---- The client --------------------------------------------------------------------------------

class LibqbTest : public testing::Test {
 protected:
  explicit LibqbTest(qb_ipc_type type = QB_IPC_SHM) {
    if (server_ == 0) {
      serve(name_, type);
    }
    if (server_ < 0) {
      return;
    }
    for (const auto end = std::chrono::steady_clock::now() + 20s;
         !client_ && std::chrono::steady_clock::now() < end; std::this_thread::sleep_for(10ms)) {
      client_.reset(qb_ipcc_connect(name_.c_str(), largest));
    }
  }
  ~LibqbTest() override {
    client_.reset();
    if (server_ > 0) {
      kill(server_, SIGKILL);
      waitpid(server_, nullptr, 0);
    }
    // The server would have removed its files.
    const std::string ours = "qb-" + std::to_string(server_) + "-";
    for (const auto& entry : std::filesystem::directory_iterator{"/dev/shm"}) {
      if (entry.path().filename().string().starts_with(ours)) {
        std::filesystem::remove_all(entry);
      }
    }
  }

  // Without a limit of its own, as corosync's libraries call it.
  ssize_t request(std::int32_t id) {
    qb_ipc_request_header header{.id = id, .size = sizeof header};
    const iovec part{.iov_base = &header, .iov_len = sizeof header};
    std::array<char, largest> answer{};
    return qb_ipcc_sendv_recv(client_.get(), &part, 1, answer.data(), answer.size(), -1);
  }

  const std::string name_ = "corosync-exporter-test-" + std::to_string(getpid());
  const pid_t server_ = fork();
  std::unique_ptr<qb_ipcc_connection_t, decltype(&qb_ipcc_disconnect)> client_{nullptr,
                                                                               qb_ipcc_disconnect};
};

using FlowControlTest = LibqbTest;

TEST_F(FlowControlTest, ARequestInsideOfInitializeHasALimit) {
  ASSERT_TRUE(client_);
  {
    const AnswerLimit limit{50ms};
    EXPECT_EQ(request(ignored), -ETIME);
  }
  EXPECT_EQ(AnswerLimit::milliseconds(), -1);
}

TEST_F(FlowControlTest, NothingIsSentWhileTheServerReadsNothing) {
  ASSERT_TRUE(client_);
  const AnswerLimit limit{1s};
  EXPECT_EQ(request(stops_reading), -ETIME);
  ssize_t answer = request(ignored);
  for (int i = 0; i < 10 && answer == -ETIME; ++i) {  // on a busy machine, the server still reads
    answer = request(ignored);
  }
  EXPECT_EQ(answer, -EAGAIN);
}

class DescriptorZeroTest : public testing::WithParamInterface<qb_ipc_type>, public LibqbTest {
 protected:
  DescriptorZeroTest() : LibqbTest{GetParam()} {}

  // Whether it can connect if the process may open only descriptors below `limit`.
  bool connects_below(int limit) {
    rlimit usual{};
    getrlimit(RLIMIT_NOFILE, &usual);
    const rlimit few{.rlim_cur = static_cast<rlim_t>(limit), .rlim_max = usual.rlim_max};
    const char* const name = name_.c_str();
    // UBSan needs descriptors to check an object, so no object is used under the limit.
    setrlimit(RLIMIT_NOFILE, &few);
    qb_ipcc_connection_t* const connection = qb_ipcc_connect(name, largest);
    setrlimit(RLIMIT_NOFILE, &usual);
    client_.reset(connection);
    return connection != nullptr;
  }
};

TEST_P(DescriptorZeroTest, StaysOpenWhicheverSocketCannotBeCreated) {
  ASSERT_TRUE(client_);
  client_.reset();
  ASSERT_FALSE(connects_below(1));

  for (int limit = 1; !connects_below(limit); ++limit) {
    ASSERT_GE(fcntl(0, F_GETFD), 0) << "limit " << limit;
    ASSERT_LT(limit, 100) << "the failed tries leak descriptors";
  }
}

INSTANTIATE_TEST_SUITE_P(BothTypes, DescriptorZeroTest, testing::Values(QB_IPC_SHM, QB_IPC_SOCKET));

}  // namespace
}  // namespace corosync_exporter::watch
