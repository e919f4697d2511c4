// SPDX-License-Identifier: Apache-2.0
#include "options/options.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <sstream>
#include <string_view>
#include <utility>

#include "base/version.h"

namespace corosync_exporter {
namespace {

using std::chrono::milliseconds;

constexpr const char* poll_interval_flag = "--corosync.poll-interval";
constexpr const char* stale_after_flag = "--corosync.stale-after";
constexpr std::string_view config_file_flag = "--corosync.config-file";
constexpr const char* no_config_file = "--corosync.config-file=\n";  // CLI11 takes no empty value
constexpr milliseconds shortest_poll{100};
constexpr std::chrono::seconds watchdog_of_proxmox_ve{60};
constexpr milliseconds longest = std::chrono::days{365};

// Paths that the exporter uses for something else.
constexpr std::array<std::string_view, 7> taken_paths{
    "/",       "/-/healthy", "/-/ready", "/api/v1/may-stop", "/api/v1/report", "/api/v1/status",
    "/runbook"};

struct Unit {
  std::string_view name;
  std::int64_t in_milliseconds;
};
// In the order that Prometheus requires.
constexpr std::array<Unit, 7> units{{
    {"y", 31'536'000'000},
    {"w", 604'800'000},
    {"d", 86'400'000},
    {"h", 3'600'000},
    {"m", 60'000},
    {"s", 1'000},
    {"ms", 1},
}};

[[noreturn]] void refuse(const std::string& value, const std::string& complaint) {
  throw std::invalid_argument("\"" + value + "\" " + complaint);
}

// Prometheus's format: whole numbers with units, from the largest unit to the smallest, each at
// most once; or 0.
milliseconds parse_duration(const std::string& text) {
  if (text == "0") {
    return milliseconds{0};
  }
  std::int64_t total = 0;
  std::span<const Unit> units_allowed = units;
  std::string_view rest = text;
  do {
    const std::string_view digits = rest.substr(0, rest.find_first_not_of("0123456789"));
    rest.remove_prefix(digits.size());
    const std::string_view name = rest.substr(0, rest.find_first_of("0123456789"));
    rest.remove_prefix(name.size());
    const auto unit = std::ranges::find(units_allowed, name, &Unit::name);
    if (digits.empty() || unit == units_allowed.end()) {
      refuse(text, "is not a duration such as 500ms, 5s or 1m30s");
    }
    std::int64_t count = 0;
    const auto error = std::from_chars(digits.data(), std::to_address(digits.end()), count).ec;
    if (error != std::errc{} || count > (longest.count() - total) / unit->in_milliseconds) {
      refuse(text, "is longer than a year");
    }
    total += count * unit->in_milliseconds;
    units_allowed = {std::next(unit), units_allowed.end()};
  } while (!rest.empty());
  return milliseconds{total};
}

std::string spell(milliseconds duration) {
  std::string text;
  for (const Unit& unit : units) {
    if (const auto count = duration.count() / unit.in_milliseconds; count > 0) {
      text += std::to_string(count);
      text += unit.name;
      duration -= milliseconds{count * unit.in_milliseconds};
    }
  }
  return text.empty() ? "0" : text;
}

milliseconds parse_poll_interval(const std::string& text) {
  const milliseconds interval = parse_duration(text);
  if (interval < shortest_poll) {
    refuse(text, "is shorter than " + spell(shortest_poll));
  }
  return interval;
}

std::string parse_telemetry_path(const std::string& text) {
  constexpr std::string_view allowed =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._~/";
  if (!text.starts_with('/')) {
    refuse(text, "does not start with a slash");
  }
  if (text.find_first_not_of(allowed) != std::string::npos) {
    refuse(text, "is not a valid path: use only letters, digits and -._~/");
  }
  if (std::ranges::contains(taken_paths, text)) {
    refuse(text, "is already used for another page");
  }
  return text;
}

std::optional<milliseconds> parse_watchdog_timeout(const std::string& text) {
  const milliseconds timeout = parse_duration(text);
  return timeout.count() > 0 ? std::optional{timeout} : std::nullopt;
}

std::string parse_check(const std::string& text) {
  std::string names;
  for (const std::string_view name : checks::check_names()) {
    if (name == text) {
      return text;
    }
    names.append(names.empty() ? "" : ", ").append(name);
  }
  refuse(text, "is not a check: use one of " + names);
}

LogLevel parse_level(const std::string& text) {
  const auto level = level_from(text);
  if (!level) {
    refuse(text, "is not a log level: use debug, info, warn or error");
  }
  return *level;
}

LogFormat parse_format(const std::string& text) {
  const auto format = format_from(text);
  if (!format) {
    refuse(text, "is not a log format: use logfmt or json");
  }
  return *format;
}

void check_agreement(const Options& options) {
  const milliseconds least = 2 * options.poll_interval;
  if (options.stale_after < least) {
    throw UsageError(std::string(stale_after_flag) + ": " + spell(options.stale_after) +
                     " is too short: it must be at least " + spell(least) + ", twice " +
                     poll_interval_flag);
  }
  // Each gives the exit status another meaning.
  if (std::ranges::count(
          std::array{options.once, options.may_stop.has_value(), options.healthy, options.report},
          true) > 1) {
    throw UsageError("only one of --once, --may-stop, --healthy and --report may be given");
  }
  if (options.healthy &&
      std::ranges::contains(options.listen_addresses, 0, &web::ListenAddress::port)) {
    throw UsageError("--healthy: cannot know which port the exporter took for port 0");
  }
}

// An argument may contain any bytes, but the error message has to be one printable line.
std::string one_line(std::string text) {
  std::ranges::replace_if(
      text, [](unsigned char c) { return std::iscntrl(c) != 0; }, '?');
  return text;
}

// Writes the options itself, because the layout of CLI11 depends on its version, and the manual
// page is made from this text (deploy/package/manual).
class HelpFormatter : public CLI::Formatter {
 public:
  std::string make_option(const CLI::Option* option, bool is_positional) const override {
    std::string text = "  " + make_option_name(option, is_positional) + make_option_opts(option);
    std::istringstream words{option->get_description()};
    std::size_t column = text.size() < first_column ? text.size() : columns;
    for (std::string word; words >> word;) {
      if (column + 1 + word.size() > columns) {
        text += '\n';
        column = 0;
      }
      const std::size_t gap = column < first_column ? first_column - column : 1;
      text.append(gap, ' ').append(word);
      column += gap + word.size();
    }
    return text + '\n';
  }

  // Shows a flag and its opposite as --[no-]flag.
  std::string make_option_name(const CLI::Option* option, bool is_positional) const override {
    return option->get_fnames().empty() ? Formatter::make_option_name(option, is_positional)
                                        : "--[no-]" + option->get_lnames().front();
  }

 private:
  static constexpr std::size_t columns = 80;
  static constexpr std::size_t first_column = 36;
};

enum class Repeat { refused, allowed };

// `take` throws std::invalid_argument for a value that it refuses.
CLI::Option* add(CLI::App& app, const std::string& flag, const std::string& value_name,
                 const std::string& help, const std::function<void(const std::string&)>& take,
                 Repeat repeat = Repeat::refused) {
  const auto take_all = [=](const std::vector<std::string>& values) {
    try {
      if (repeat == Repeat::refused && values.size() > 1) {
        refuse(values.back(), "is a second value, but the flag may be given only once");
      }
      std::ranges::for_each(values, take);
    } catch (const std::invalid_argument& error) {
      throw UsageError(one_line(flag + ": " + error.what()));
    }
    return true;
  };
  return app.add_option(flag, take_all, help)
      ->type_name(value_name)
      ->take_all()
      ->allow_extra_args(false);
}

void add_switch(CLI::App& app, const std::string& name, const std::string& help, bool& target) {
  app.add_flag("--" + name + ",!--no-" + name, target, help);
}

// Splits "node2,node3".
std::vector<std::string> parse_nodes(const std::string& value) {
  std::vector<std::string> nodes;
  if (value.empty()) {
    return nodes;
  }
  std::istringstream text{value + ","};
  for (std::string node; std::getline(text, node, ',');) {
    if (node.empty()) {
      refuse(value, "has an empty name");
    }
    nodes.push_back(node);
  }
  return nodes;
}

void describe(CLI::App& app, Options& options) {
  app.formatter(std::make_shared<HelpFormatter>());
  app.option_defaults()->group("Options");
  app.set_help_flag("-h,--help", "Show this help and exit.");
  app.set_version_flag("--version",
                       "corosync-exporter, version " + std::string(version()) + " (revision " +
                           std::string(revision()) + ")\n",
                       "Show the version and exit.");
  add(
      app, "--web.listen-address", "ADDRESS",
      "Address to listen on: host:port, [::1]:port, or :port for all addresses. Repeatable. "
      "Default: :10056",
      [&](const auto& value) {
        options.listen_addresses.push_back(web::parse_listen_address(value));
      },
      Repeat::allowed);
  add(app, "--web.telemetry-path", "PATH", "Path of the metrics. Default: /metrics",
      [&](const auto& value) { options.telemetry_path = parse_telemetry_path(value); });
  add(app, "--web.config.file", "FILE",
      "File with TLS, passwords, headers and a rate limit, in the format of the Prometheus "
      "exporter-toolkit. Reloaded when it changes, and at once on SIGHUP. Default: none",
      [&](const auto& value) { options.web_config_file = value; });
  add_switch(app, "collector.links", "Metrics of the links to the other nodes. Default: on",
             options.links);
  add_switch(app, "collector.totem", "Metrics of the totem protocol. Default: on", options.totem);
  add_switch(app, "collector.client-queues",
             "Report a client of corosync that falls behind with its messages. Default: on",
             options.client_queues);
  add_switch(app, "collector.process", "Metrics of the exporter's own process. Default: on",
             options.process);
  add(app, poll_interval_flag, "DURATION",
      "How often to read values that corosync does not announce. Default: 5s, and 15s for counters "
      "that only the metrics show",
      [&](const auto& value) {
        options.poll_interval = parse_poll_interval(value);
        options.is_poll_interval_given = true;
      });
  add(app, std::string{config_file_flag}, "FILE",
      "File with which corosync starts, to compare it with what is in force; empty for none. "
      "Default: the one that corosync's service names, or else /etc/corosync/corosync.conf",
      [&](const auto& value) { options.config_file = value == "\n" ? "" : value; });
  add(app, stale_after_flag, "DURATION",
      "If corosync sends nothing for this long, its state counts as unknown. At least twice the "
      "poll interval. Default: 15s",
      [&](const auto& value) { options.stale_after = parse_duration(value); });
  add(app, "--storage.path", "DIR",
      "Directory of the record of events, which survives a reset of the machine. Default: "
      "$STATE_DIRECTORY; without it, nothing is stored",
      [&](const auto& value) { options.storage_path = value; });
  add(app, "--fencing.watchdog-timeout", "DURATION",
      "Timeout of the watchdog of Proxmox VE's HA, for the check slower_than_watchdog; 0 if there "
      "is none. Not for sbd. Default: 60s on Proxmox VE, otherwise 0",
      [&](const auto& value) {
        options.check_policy.watchdog_timeout = parse_watchdog_timeout(value);
      });
  add(
      app, "--config.ignore-check", "CHECK",
      "Do not make this check of corosync's configuration, such as single_link. Repeatable. "
      "Default: none",
      [&](const auto& value) { options.check_policy.ignored.insert(parse_check(value)); },
      Repeat::allowed);
  add(app, "--log.level", "LEVEL", "debug, info, warn or error. Default: info",
      [&](const auto& value) { options.log_level = parse_level(value); });
  add(app, "--log.format", "FORMAT", "logfmt or json. Default: logfmt",
      [&](const auto& value) { options.log_format = parse_format(value); });
  app.add_flag("--once", options.once,
               "Print the metrics and exit: status 0 if connected to corosync, 3 if not.");
  add(app, "--may-stop", "[NODE,...]",
      "Print whether this node, or all of the given nodes together, may stop without loss of "
      "quorum, and exit: status 0 if yes, 1 if no, 3 if unknown.",
      [&](const auto& value) { options.may_stop = parse_nodes(value); })
      ->expected(0, 1);
  app.add_flag(
      "--healthy", options.healthy,
      "Check that the exporter with the same flags on this machine answers, and exit: status 0 if "
      "yes, 1 if no. Needs no password and no certificate.");
  app.add_flag("--report", options.report,
               "Print the record in --storage.path as text, and exit. Needs neither corosync nor a "
               "running exporter.");
  app.footer("A DURATION has the same format as in Prometheus: 500ms, 5s, 1m30s.");
}

// The one flag whose value may be empty.
std::vector<const char*> with_empty_config_file(std::span<const char* const> given) {
  std::vector<const char*> arguments;
  for (const std::string_view argument : given) {
    if (argument.empty() && !arguments.empty() && arguments.back() == config_file_flag) {
      arguments.back() = no_config_file;
    } else {
      arguments.push_back(argument == std::string{config_file_flag} + "=" ? no_config_file
                                                                          : argument.data());
    }
  }
  return arguments;
}

// CLI11 would take them for something else: an empty argument for none, and after a flag that ends
// in an equals sign, the next argument for its value. A script whose variable is empty must not get
// the answer to another question.
void refuse_empty_values(std::span<const char* const> arguments) {
  std::string_view previous;
  for (const std::string_view argument : arguments) {
    if (argument.empty()) {
      throw UsageError(one_line("empty argument after " + std::string(previous)));
    }
    if (argument.starts_with("--") && argument.find('=') == argument.size() - 1) {
      throw UsageError(one_line(std::string(argument) + " has no value"));
    }
    previous = argument;
  }
}

}  // namespace

std::optional<std::filesystem::path> storage_directory(const Options& options,
                                                       const char* state_directory) {
  // If a unit has several directories, colons separate them.
  const std::string_view all = state_directory != nullptr ? state_directory : "";
  const std::string_view first = all.substr(0, all.find(':'));
  return options.storage_path || first.empty() ? options.storage_path : first;
}

std::variant<Options, Information> parse(int argc, const char* const* argv,
                                         Distribution distribution) {
  const auto arguments = with_empty_config_file({argv, static_cast<std::size_t>(argc)});
  refuse_empty_values(arguments);
  Options options;
  if (distribution == Distribution::proxmox_ve) {
    options.check_policy.watchdog_timeout = watchdog_of_proxmox_ve;
  }
  const auto default_addresses = std::exchange(options.listen_addresses, {});
  CLI::App app{"Prometheus exporter for Corosync's quorum.", "corosync-exporter"};
  describe(app, options);
  try {
    app.parse(static_cast<int>(arguments.size()), arguments.data());
  } catch (const CLI::CallForHelp&) {
    return Information{app.help()};
  } catch (const CLI::CallForVersion& version_text) {
    return Information{version_text.what()};
  } catch (const CLI::ParseError& error) {
    throw UsageError(one_line(error.what()));
  }
  if (options.listen_addresses.empty()) {
    options.listen_addresses = default_addresses;
  }
  check_agreement(options);
  return options;
}

}  // namespace corosync_exporter
