// SPDX-License-Identifier: Apache-2.0
// Cases that must fail. CMakeLists.txt checks what main.cpp makes of them.

#include <gtest/gtest.h>
#include <unistd.h>

#include <chrono>
#include <thread>

namespace {

TEST(Hang, Forever) { pause(); }

TEST(Vain, FailsAtOnce) { FAIL(); }

TEST(Vain, Waits) {
  std::this_thread::sleep_for(std::chrono::milliseconds{1100});
  FAIL();
}

TEST(Vain, IsLeftOut) { FAIL() << "has run"; }

}  // namespace
