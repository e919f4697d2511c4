// SPDX-License-Identifier: Apache-2.0
// Parses the command line. Returns what the user asked for, or throws an error that names the
// problem.
//
// Reads only its arguments. Prints nothing and does not exit.
#pragma once

#include <chrono>
#include <filesystem>
#include <optional>
#include <stdexcept>
#include <string>
#include <variant>
#include <vector>

#include "base/log.h"
#include "checks/policy.h"
#include "web/listen_address.h"

namespace corosync_exporter {

struct Options {
  std::vector<web::ListenAddress> listen_addresses{{.host = "", .port = 10056}};  // never empty
  std::string telemetry_path = "/metrics";
  std::optional<std::filesystem::path> web_config_file{};
  bool links = true;
  bool totem = true;
  bool client_queues = true;
  bool process = true;
  std::chrono::milliseconds poll_interval = std::chrono::seconds{5};
  std::chrono::milliseconds stale_after = std::chrono::seconds{15};
  bool is_poll_interval_given = false;
  std::optional<std::string> config_file{};             // of corosync; an empty text: none
  std::optional<std::filesystem::path> storage_path{};  // as given; see storage_directory
  checks::Policy check_policy{};
  LogLevel log_level = LogLevel::info;
  LogFormat log_format = LogFormat::logfmt;
  bool once = false;
  bool healthy = false;
  bool report = false;
  // The nodes that the question is about, by name or id. If the list is empty, it is about this
  // node.
  std::optional<std::vector<std::string>> may_stop{};
};

// The text that --help or --version asks for. Print it to stdout and exit with status 0.
struct Information {
  std::string text;
};

// One line that names the flag and the problem with its value. Print it to stderr and exit with
// status 2.
class UsageError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

// The directory of the record, or empty if nothing is stored. `state_directory`: the value of
// systemd's variable STATE_DIRECTORY, or null.
[[nodiscard]] std::optional<std::filesystem::path> storage_directory(const Options& options,
                                                                     const char* state_directory);

// Some defaults depend on it.
enum class Distribution { other, proxmox_ve };

// Throws UsageError. REQUIRES: the arguments of main.
[[nodiscard]] std::variant<Options, Information> parse(
    int argc, const char* const* argv, Distribution distribution = Distribution::other);

}  // namespace corosync_exporter
