// SPDX-License-Identifier: Apache-2.0
// Preload this library to change the system clock for one process, as if somebody had set it. Other
// processes are not affected.
//
// PUT_CLOCK names a file with one native 64-bit integer, the nanoseconds by which the clock is
// ahead of the machine's; put_clock.py writes it. It may change at any time.
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <atomic>
#include <cstdint>
#include <cstdlib>
#include <ctime>

namespace {

using Nanoseconds = std::atomic<std::int64_t>;

// Aborts if the file is missing, because a test with the real clock would test nothing.
const Nanoseconds& ahead() {
  static const Nanoseconds* const shared = [] {
    const char* name = std::getenv("PUT_CLOCK");
    const int file = name ? open(name, O_RDONLY | O_CLOEXEC) : -1;
    void* memory = mmap(nullptr, sizeof(Nanoseconds), PROT_READ, MAP_SHARED, file, 0);
    if (memory == MAP_FAILED) {
      std::abort();
    }
    close(file);
    return static_cast<const Nanoseconds*>(memory);
  }();
  return *shared;
}

}  // namespace

extern "C" int clock_gettime(clockid_t clock, timespec* time) noexcept {
  constexpr std::int64_t second = 1'000'000'000;
  const auto result = static_cast<int>(syscall(SYS_clock_gettime, clock, time));
  if (result == 0 && clock == CLOCK_REALTIME) {
    const std::int64_t shown = time->tv_sec * second + time->tv_nsec + ahead().load();
    time->tv_sec = shown / second;
    time->tv_nsec = shown % second;
  }
  return result;
}
