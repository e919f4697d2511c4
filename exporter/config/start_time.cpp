// SPDX-License-Identifier: Apache-2.0
#include "config/start_time.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <ctime>
#include <deque>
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

// The ctime of a file. No tool can set it, unlike the mtime, and a rename changes it, too.
SystemTime last_change(const struct stat& status) {
  return SystemTime{duration_of(status.st_ctim)};
}

// The start time is field 22 in proc_pid_stat(5). Field 2 is the program's name, which may have
// spaces, so counting begins after its closing parenthesis.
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

// Nobody replaces these directories or their parents. But each package and each new user changes
// their times, and so does our own installation.
bool is_directory_of_system(const std::filesystem::path& path, const std::filesystem::path& root) {
  constexpr std::array directories{"etc/default",        "etc/sysconfig",
                                   "etc/systemd/system", "run/systemd/system",
                                   "lib/systemd/system", "usr/lib/systemd/system"};
  return std::ranges::any_of(directories, [&](const char* name) {
    const std::filesystem::path whole = root / name;
    return std::ranges::mismatch(path, whole).in1 == path.end();
  });
}

}  // namespace

// The sandbox of our service hides corosync's process. But systemd makes the link "invocation:…"
// before it starts a service, and removes it at the end. If somebody has set the clock since, the
// start of the process and the ctime of the link differ, and the earlier one is safe.
std::optional<SystemTime> start_of_corosync(int pid, const std::filesystem::path& root) {
  auto start = start_of_process(pid);
  if (const auto link = status_of(root / "run/systemd/units/invocation:corosync.service")) {
    start = std::min(start.value_or(SystemTime::max()), last_change(*link));
  }
  return start <= std::chrono::system_clock::now() ? start : std::nullopt;
}

// Follows the path name by name, as the kernel does. A name that gets another target changes the
// ctime of both its directory and that target. So one old ctime of the two proves that it has not.
bool is_unchanged_since(const std::filesystem::path& path, SystemTime time,
                        const std::filesystem::path& root) {
  constexpr int most_symbolic_links = 40;
  const auto is_old = [&](const std::filesystem::path& one) {
    const auto status = status_of(one);
    return status && last_change(*status) < time;
  };
  std::filesystem::path reached = "/";  // it has no symbolic link
  std::deque<std::filesystem::path> names{path.begin(), path.end()};
  for (int links = 0; !names.empty() && links <= most_symbolic_links;) {
    const std::filesystem::path next = reached / names.front();
    names.pop_front();
    std::error_code is_no_link;
    const std::filesystem::path target = std::filesystem::read_symlink(next, is_no_link);
    if (!is_old(reached) && !is_old(next) && !(is_no_link && is_directory_of_system(next, root))) {
      return false;
    }
    if (is_no_link) {
      reached = next;
    } else {
      names.insert(names.begin(), target.begin(), target.end());
      ++links;
    }
  }
  return path.is_absolute() && names.empty() && is_old(reached);
}

}  // namespace corosync_exporter::config
