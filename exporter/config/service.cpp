// SPDX-License-Identifier: Apache-2.0
#include "config/service.h"

#include <algorithm>
#include <iterator>
#include <sstream>

namespace corosync_exporter::config {
namespace {

using Words = std::vector<std::string>;

// For each line that has `name`=, the words after that, without quotes.
std::vector<Words> values_of(std::string_view text, const std::string& name) {
  std::string joined{text};
  for (std::size_t at = 0; (at = joined.find("\\\n", at)) != std::string::npos;) {
    joined.replace(at, 2, " ");
  }
  std::erase_if(joined, [](char character) { return character == '"' || character == '\''; });
  std::vector<Words> values;
  std::istringstream lines{joined};
  for (std::string line; std::getline(lines >> std::ws, line);) {
    const auto at = line.find(name + "=");
    if (at != std::string::npos && !line.starts_with('#') && !line.starts_with(';')) {
      std::istringstream words{line.substr(at + name.size() + 1)};
      values.emplace_back(std::istream_iterator<std::string>{words},
                          std::istream_iterator<std::string>{});
    }
  }
  return values;
}

Words last_value_of(std::string_view text, const std::string& name) {
  const auto values = values_of(text, name);
  return values.empty() ? Words{} : values.back();
}

}  // namespace

// getopt with "c:ftv" (exec/main.c).
std::optional<std::string> file_among(const Words& arguments) {
  std::optional<std::string> file;
  for (auto argument = arguments.begin(); argument != arguments.end(); ++argument) {
    const auto letter = argument->find_first_not_of("ftv", 1);
    if (argument->starts_with('-') && letter != std::string::npos && argument->at(letter) == 'c') {
      const bool is_apart = letter + 1 == argument->size() && argument + 1 != arguments.end();
      file = is_apart ? *++argument : argument->substr(letter + 1);
    }
  }
  return file;
}

Words environment_files(std::string_view unit) {
  Words files;
  for (const Words& value : values_of(unit, "EnvironmentFile")) {
    if (value.empty()) {
      files.clear();
    } else {
      files.push_back(value.front().substr(value.front().starts_with('-') ? 1 : 0));
    }
  }
  return files;
}

std::optional<std::string> file_of_service(std::string_view text, Dialect dialect) {
  if (dialect == Dialect::v2) {
    const Words value = last_value_of(text, "COROSYNC_MAIN_CONFIG_FILE");
    return value.empty() ? std::nullopt : std::optional{value.front()};
  }
  Words arguments;
  const Words command = last_value_of(text, "ExecStart");
  for (const std::string& word : command.empty() ? Words{"$COROSYNC_OPTIONS"} : command) {
    std::string name = word;
    std::erase_if(name, [](char character) { return std::string_view{"${}"}.contains(character); });
    std::ranges::copy(word.starts_with('$') ? last_value_of(text, name) : Words{word},
                      std::back_inserter(arguments));
  }
  return file_among(arguments);
}

}  // namespace corosync_exporter::config
