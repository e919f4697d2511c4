// SPDX-License-Identifier: Apache-2.0
#include "config/start_time.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <ctime>
#include <fstream>
#include <sstream>
#include <string>
#include <system_error>

namespace corosync_exporter::config {
namespace {

using namespace std::chrono_literals;

Duration duration_of(const timespec& time) {
  return std::chrono::seconds{time.tv_sec} + Duration{time.tv_nsec};
}

std::optional<struct stat> status_of(const std::filesystem::path& path) {
  struct stat status {};
  return lstat(path.c_str(), &status) == 0 ? std::optional{status} : std::nullopt;
}

// Unlike the time of the last modification, no tool can set this one.
SystemTime last_change(const struct stat& status) {
  return SystemTime{duration_of(status.st_ctim)};
}

// Field 22 in proc_pid_stat(5). The second one is the name, which may have spaces.
std::optional<SystemTime> start_of_process(int pid) {
  constexpr int fields_between = 19;
  std::string line;
  std::getline(std::ifstream{"/proc/" + std::to_string(pid) + "/stat"}, line);
  std::istringstream fields{line.substr(line.rfind(')') + 1)};
  for (int field = 0; field < fields_between; ++field) {
    fields >> line;
  }
  std::int64_t ticks = 0;
  const SystemTime now = std::chrono::system_clock::now();
  timespec uptime{};
  if (!(fields >> ticks) || clock_gettime(CLOCK_BOOTTIME, &uptime) != 0) {
    return std::nullopt;
  }
  constexpr auto lag_of_file_times = 10ms;
  return now - duration_of(uptime) + Duration{1s} / sysconf(_SC_CLK_TCK) * ticks -
         lag_of_file_times;
}

}  // namespace

// The sandbox of our service hides the process. Systemd makes that link before it starts a service,
// and removes it at the end. If the clock was set since, one of the two times is still early
// enough.
std::optional<SystemTime> start_of_corosync(int pid, const std::filesystem::path& root) {
  auto start = start_of_process(pid);
  if (const auto link = status_of(root / "run/systemd/units/invocation:corosync.service")) {
    start = std::min(start.value_or(SystemTime::max()), last_change(*link));
  }
  return start <= std::chrono::system_clock::now() ? start : std::nullopt;
}

bool is_unchanged_since(std::filesystem::path path, SystemTime time) {
  constexpr int most_symbolic_links = 8;
  for (int link = 0; link < most_symbolic_links; ++link) {
    const auto file = status_of(path);
    const auto directory = status_of(path.parent_path());
    if (!file || !directory || last_change(*file) >= time) {
      return false;
    }
    // A new neighbour sets both times of a directory. One that was moved here has only a new
    // change.
    if (last_change(*directory) >= time &&
        (S_ISLNK(directory->st_mode) ||
         duration_of(directory->st_ctim) != duration_of(directory->st_mtim))) {
      return false;
    }
    std::error_code is_no_link;
    path = path.parent_path() / std::filesystem::read_symlink(path, is_no_link);
    if (is_no_link) {
      return true;
    }
  }
  return false;
}

}  // namespace corosync_exporter::config
