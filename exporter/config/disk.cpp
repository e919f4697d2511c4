// SPDX-License-Identifier: Apache-2.0
#include "config/disk.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <map>
#include <sstream>
#include <stdexcept>
#include <system_error>
#include <utility>
#include <vector>

#include "base/descriptor.h"
#include "base/utf8.h"
#include "config/service.h"
#include "config/start_time.h"

namespace corosync_exporter::config {
namespace {

namespace fs = std::filesystem;

// Empty if the file does not exist.
std::optional<std::string> content_of(const fs::path& path) {
  const auto fail = [] { throw std::runtime_error{std::generic_category().message(errno)}; };
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-vararg)
  const Descriptor file{open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK)};
  if (file.get() < 0 && errno == ENOENT) {
    return std::nullopt;
  }
  struct stat status {};
  if (file.get() < 0 || fstat(file.get(), &status) != 0) {
    fail();
  }
  if (S_ISFIFO(status.st_mode)) {
    throw std::runtime_error{"it is a pipe"};
  }
  constexpr std::size_t part = 16384;
  std::string content;
  std::array<char, part> buffer{};
  for (ssize_t size = 0; (size = read(file.get(), buffer.data(), buffer.size())) != 0;) {
    if (size < 0) {
      fail();
    }
    content.append(buffer.data(), static_cast<std::size_t>(size));
    if (content.size() > largest_file) {
      throw std::runtime_error{"it is larger than 1 MiB"};
    }
  }
  return content;
}

struct Service {
  std::string text{};
  std::vector<fs::path> sources{};  // its files, and its directories of drop-ins
};

// In the order of systemd.unit(5): a later directory overrides an earlier one.
Service read_service(const fs::path& root) {
  Service service;
  const auto read = [&](const fs::path& path) {
    auto content = content_of(path);
    if (content) {
      service.sources.push_back(path);
    }
    return content;
  };
  std::map<fs::path, fs::path> drop_ins;
  for (const char* const place : {"lib", "usr/lib", "run", "etc"}) {
    const fs::path directory = root / place / "systemd/system";
    service.text = read(directory / "corosync.service").value_or(service.text);
    std::error_code none;
    for (const auto& entry : fs::directory_iterator{directory / "corosync.service.d", none}) {
      if (entry.path().extension() == ".conf") {
        drop_ins[entry.path().filename()] = entry.path();
      }
    }
    if (!none) {
      service.sources.push_back(directory / "corosync.service.d");
    }
  }
  for (const auto& [name, path] : drop_ins) {
    service.text += "\n" + read(path).value_or("");
  }
  // The init script of corosync 2 reads these itself.
  std::vector<std::string> files = environment_files(service.text);
  if (files.empty()) {
    files = {"/etc/default/corosync", "/etc/sysconfig/corosync"};
  }
  for (const fs::path path : files) {
    service.text += "\n" + read(root / path.relative_path()).value_or("");
  }
  return service;
}

// Empty in the sandbox of our service, which hides other processes.
std::vector<std::string> list_of_process(int pid, const std::string& name) try {
  std::istringstream line{content_of("/proc/" + std::to_string(pid) + "/" + name).value_or("")};
  std::vector<std::string> arguments;
  for (std::string argument; std::getline(line, argument, '\0');) {
    arguments.push_back(argument);
  }
  return arguments;
} catch (const std::runtime_error&) {
  return {};
}

// Only root sees the environment.
std::optional<std::string> file_of_process(const Search& search) {
  if (search.dialect == Dialect::v3) {
    return file_among(list_of_process(search.corosync, "cmdline"));
  }
  const std::string name = "COROSYNC_MAIN_CONFIG_FILE=";
  for (const std::string& variable : list_of_process(search.corosync, "environ")) {
    if (variable.starts_with(name)) {
      return variable.substr(name.size());
    }
  }
  return std::nullopt;
}

// The path must be that of the running corosync, too. If only its service tells which that is, the
// service must be as old.
bool is_file_of_start(const std::string& path, const Search& search) try {
  const auto start = start_of_corosync(search.corosync, search.root);
  if (!start || !is_unchanged_since(path, *start, search.root)) {
    return false;
  }
  if (const auto arguments = list_of_process(search.corosync, "cmdline");
      !arguments.empty() && search.dialect == Dialect::v3) {
    return path == file_among(arguments).value_or(model::usual_corosync_conf);
  }
  const Service service = read_service(search.root);
  return path ==
             file_of_service(service.text, search.dialect).value_or(model::usual_corosync_conf) &&
         std::ranges::all_of(service.sources, [&](const fs::path& source) {
           return is_unchanged_since(source, *start, search.root);
         });
} catch (const std::runtime_error&) {
  return false;
}

std::string path_of(const Search& search) {
  if (search.path == "") {
    throw std::runtime_error{"--corosync.config-file is empty"};
  }
  std::optional<std::string> path = search.path;
  try {
    path = path ? path : file_of_service(read_service(search.root).text, search.dialect);
  } catch (const std::runtime_error& error) {
    throw std::runtime_error{std::string{"a file of corosync's service cannot be read: "} +
                             error.what() + model::file_must_be_named};
  }
  path = path ? path : file_of_process(search);  // started by hand
  if (path && !search.path &&
      (!path->starts_with('/') || path->find_first_of("$%") != std::string::npos)) {
    throw std::runtime_error{std::string{"it is unknown which file corosync's -c names"} +
                             model::file_must_be_named};
  }
  return path.value_or(model::usual_corosync_conf);
}

}  // namespace

File read_file(const Search& search) {
  File file{.dialect = search.dialect};
  try {
    const std::string path = path_of(search);
    file.path = valid_utf8(path);
    const auto content = content_of(path);
    if (!content) {
      throw std::runtime_error{model::file_is_missing};
    }
    file.digest = std::hash<std::string>{}(*content);
    // After the reading, so that a change in between counts.
    file.origin = is_file_of_start(path, search) ? Origin::same_file : Origin::unknown;
    Parsed parsed = parse(*content, search.dialect);
    if (parsed.keys.size() > most_settings) {
      throw std::runtime_error{"it has more than " + std::to_string(most_settings) + " settings"};
    }
    file.parsed = std::move(parsed);
  } catch (const std::runtime_error& error) {
    file.unreadable = error.what();
  }
  return file;
}

}  // namespace corosync_exporter::config
