// SPDX-License-Identifier: Apache-2.0
// The main function of the unit tests. It makes a test that waits in vain fail soon, with its name:
//
// - A case that hangs ends the program after UNIT_TEST_SECONDS, by default 60; 0 means never.
// - A case that fails after a sixth of that time is the last one, because the same cause would let
//   hundreds of others wait as long.

#include <gtest/gtest.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <print>
#include <string>

namespace {

std::array<char, 512> last_words{};

void end_the_hang(int /*signal*/) {
  const bool is_told = write(STDERR_FILENO, last_words.data(), std::strlen(last_words.data())) > 0;
  _exit(is_told ? 1 : 2);
}

// With a signal, because some tests count threads, or fork.
class Deadline : public ::testing::EmptyTestEventListener {
 public:
  explicit Deadline(unsigned seconds) : seconds_{seconds} { std::signal(SIGALRM, end_the_hang); }

  void OnTestStart(const ::testing::TestInfo& test) override {
    std::snprintf(last_words.data(), last_words.size(),
                  "[  FAILED  ] %s.%s has not ended in %u s\n", test.test_suite_name(), test.name(),
                  seconds_);
    alarm(seconds_);
  }

  void OnTestEnd(const ::testing::TestInfo& test) override {
    alarm(0);
    if (seconds_ > 0 && test.result()->Failed() &&
        test.result()->elapsed_time() > seconds_ * 1000L / 6) {
      std::println("{}.{} has waited in vain, so the other cases are left out",
                   test.test_suite_name(), test.name());
      ::testing::GTEST_FLAG(fail_fast) = true;
    }
  }

 private:
  unsigned seconds_;
};

}  // namespace

int main(int argc, char** argv) {
  ::testing::InitGoogleTest(&argc, argv);
  const char* const given = std::getenv("UNIT_TEST_SECONDS");  // NOLINT(concurrency-mt-unsafe)
  const auto seconds = static_cast<unsigned>(given != nullptr ? std::stoul(given) : 60);
  ::testing::UnitTest::GetInstance()->listeners().Append(new Deadline{seconds});  // it deletes them
  return RUN_ALL_TESTS();
}
