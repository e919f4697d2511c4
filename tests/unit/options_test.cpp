// SPDX-License-Identifier: Apache-2.0
#include "options/options.h"

#include <gtest/gtest.h>

#include <ostream>
#include <string>
#include <vector>

#include "base/version.h"

namespace corosync_exporter {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;
using Arguments = std::vector<const char*>;

std::variant<Options, Information> parse(Arguments arguments,
                                         Distribution distribution = Distribution::other) {
  arguments.insert(arguments.begin(), "corosync-exporter");
  return corosync_exporter::parse(static_cast<int>(arguments.size()), arguments.data(),
                                  distribution);
}

Options options(const Arguments& arguments) { return std::get<Options>(parse(arguments)); }

std::string information(const Arguments& arguments) {
  return std::get<Information>(parse(arguments)).text;
}

std::string complaint(const Arguments& arguments) {
  try {
    parse(arguments);
  } catch (const UsageError& error) {
    return error.what();
  }
  return "";
}

TEST(OptionsTest, WithoutArgumentsTheDefaultsApply) {
  const Options defaults = options({});
  EXPECT_EQ(defaults.listen_addresses, (std::vector<web::ListenAddress>{{"", 10056}}));
  EXPECT_EQ(defaults.telemetry_path, "/metrics");
  EXPECT_TRUE(defaults.links);
  EXPECT_TRUE(defaults.totem);
  EXPECT_TRUE(defaults.process);
  EXPECT_EQ(defaults.poll_interval, seconds{5});
  EXPECT_EQ(defaults.stale_after, seconds{15});
  EXPECT_EQ(defaults.log_level, LogLevel::info);
  EXPECT_EQ(defaults.log_format, LogFormat::logfmt);
  EXPECT_FALSE(defaults.once);
  EXPECT_FALSE(defaults.healthy);
}

TEST(OptionsTest, EveryFlagReachesItsOption) {
  const Options given = options(
      {"--web.listen-address=127.0.0.1:9100", "--web.telemetry-path=/other", "--no-collector.links",
       "--no-collector.totem", "--no-collector.process", "--corosync.poll-interval=2s",
       "--corosync.stale-after=7s", "--log.level=debug", "--log.format=json", "--once"});
  EXPECT_EQ(given.listen_addresses, (std::vector<web::ListenAddress>{{"127.0.0.1", 9100}}));
  EXPECT_EQ(given.telemetry_path, "/other");
  EXPECT_FALSE(given.links);
  EXPECT_FALSE(given.totem);
  EXPECT_FALSE(given.process);
  EXPECT_EQ(given.poll_interval, seconds{2});
  EXPECT_EQ(given.stale_after, seconds{7});
  EXPECT_EQ(given.log_level, LogLevel::debug);
  EXPECT_EQ(given.log_format, LogFormat::json);
  EXPECT_TRUE(given.once);
}

TEST(OptionsTest, OnlyProxmoxVeHasAWatchdogByDefault) {
  const auto timeout = [](const Arguments& arguments, Distribution distribution) {
    return std::get<Options>(parse(arguments, distribution)).check_policy.watchdog_timeout;
  };
  EXPECT_EQ(timeout({}, Distribution::other), std::nullopt);
  EXPECT_EQ(timeout({}, Distribution::proxmox_ve), seconds{60});
  EXPECT_EQ(timeout({"--fencing.watchdog-timeout=0"}, Distribution::proxmox_ve), std::nullopt);
  EXPECT_EQ(timeout({"--fencing.watchdog-timeout=2m"}, Distribution::other), seconds{120});
}

TEST(OptionsTest, ChecksAreIgnoredByName) {
  const Options given =
      options({"--config.ignore-check=single_link", "--config.ignore-check", "even_votes"});
  EXPECT_EQ(given.check_policy.ignored,
            (decltype(checks::Policy::ignored){"even_votes", "single_link"}));
  EXPECT_EQ(
      complaint({"--config.ignore-check=links"}),
      "--config.ignore-check: \"links\" is not a check: use one of will_not_start, "
      "restart_changes, "
      "node_listed_twice, loopback_address, expected_votes_too_low, expected_votes_too_high, "
      "option_disabled, "
      "slower_than_watchdog, consensus_too_short, two_node_with_more_nodes, tie_breaker_unsafe, "
      "qnetd_on_a_node, no_fault_tolerance, even_votes, device_does_not_fit, "
      "last_man_standing_unsafe, two_node_without_wait_for_all, single_link, not_encrypted");
}

TEST(OptionsTest, MayStopIsAboutThisNodeOrTheNamedNodes) {
  using Nodes = std::vector<std::string>;
  EXPECT_EQ(options({}).may_stop, std::nullopt);
  EXPECT_EQ(options({"--may-stop"}).may_stop, Nodes{});
  EXPECT_EQ(options({"--may-stop=node2"}).may_stop, Nodes{"node2"});
  EXPECT_EQ(options({"--may-stop=node2,3"}).may_stop, (Nodes{"node2", "3"}));
  EXPECT_TRUE(options({"--healthy"}).healthy);
  EXPECT_EQ(options({"--may-stop", "--no-collector.links"}).may_stop, Nodes{});
}

TEST(OptionsTest, TheStoragePathIsTheFlagOrElseSystemdsFirstStateDirectory) {
  EXPECT_EQ(storage_directory(options({"--storage.path=/a"}), "/b"), "/a");
  EXPECT_EQ(storage_directory(options({}), "/b:/c"), "/b");
  EXPECT_EQ(storage_directory(options({}), ""), std::nullopt);
  EXPECT_EQ(storage_directory(options({}), nullptr), std::nullopt);
}

TEST(OptionsTest, AValueMayBeASeparateArgument) {
  EXPECT_EQ(options({"--web.telemetry-path", "/other"}).telemetry_path, "/other");
}

TEST(OptionsTest, SeveralListenAddressesMayBeGiven) {
  EXPECT_EQ(
      options({"--web.listen-address", ":1", "--web.listen-address=[::1]:2"}).listen_addresses,
      (std::vector<web::ListenAddress>{{"", 1}, {"::1", 2}}));
}

TEST(OptionsTest, EachCollectorHasItsOwnSwitch) {
  EXPECT_TRUE(options({"--no-collector.links"}).totem);
  EXPECT_TRUE(options({"--no-collector.totem"}).process);
  EXPECT_TRUE(options({"--no-collector.process"}).links);
  EXPECT_EQ(options({}).config_file, std::nullopt);
  EXPECT_EQ(options({"--corosync.config-file", "/a"}).config_file, "/a");
  EXPECT_EQ(options({"--corosync.config-file", "", "--once"}).config_file, "");
  EXPECT_EQ(options({"--corosync.config-file=", "--once"}).config_file, "");
  EXPECT_TRUE(options({}).client_queues);
  EXPECT_FALSE(options({"--no-collector.client-queues"}).client_queues);
}

TEST(OptionsTest, TheLastOfTwoOppositeSwitchesCounts) {
  EXPECT_FALSE(options({"--collector.links", "--no-collector.links"}).links);
  EXPECT_TRUE(options({"--no-collector.links", "--collector.links"}).links);
}

TEST(OptionsTest, HelpNamesEveryFlagAndFitsATerminal) {
  const std::string help = information({"--help"});
  EXPECT_EQ(information({"-h"}), help);
  for (const char* flag :
       {"--web.listen-address", "--web.telemetry-path", "--[no-]collector.links",
        "--[no-]collector.totem", "--[no-]collector.process", "--corosync.poll-interval",
        "--corosync.stale-after", "--storage.path", "--report", "--log.level", "--log.format",
        "--once", "--may-stop", "--healthy", "--version", "--help"}) {
    EXPECT_NE(help.find(flag), std::string::npos) << flag;
  }
  for (std::size_t begin = 0; begin < help.size();) {
    const std::size_t end = help.find('\n', begin);
    EXPECT_LE(end - begin, 80) << help.substr(begin, end - begin);
    begin = end + 1;
  }
}

TEST(OptionsTest, VersionIsOneLineLikeInPrometheus) {
  EXPECT_EQ(information({"--version"}), "corosync-exporter, version " + std::string(version()) +
                                            " (revision " + std::string(revision()) + ")\n");
}

struct Duration {
  const char* text;
  milliseconds value;
};
void PrintTo(const Duration& row, std::ostream* out) { *out << row.text; }

class DurationTest : public testing::TestWithParam<Duration> {};

TEST_P(DurationTest, IsReadLikeInPrometheus) {
  EXPECT_EQ(options({"--corosync.stale-after", GetParam().text}).stale_after, GetParam().value);
}

INSTANTIATE_TEST_SUITE_P(
    , DurationTest,
    testing::Values(Duration{"10s", seconds{10}}, Duration{"10001ms", milliseconds{10001}},
                    Duration{"2m", seconds{120}}, Duration{"3h", seconds{10'800}},
                    Duration{"4d", seconds{345'600}}, Duration{"5w", seconds{3'024'000}},
                    Duration{"1y", seconds{31'536'000}}, Duration{"1m30s", seconds{90}},
                    Duration{"1h1ms", milliseconds{3'600'001}},
                    Duration{"1w2d3h4m5s6ms", milliseconds{788'645'006}},
                    Duration{"00010s", seconds{10}}, Duration{"0w10s", seconds{10}}));

struct Refusal {
  Arguments arguments;
  std::string complaint;
};
void PrintTo(const Refusal& row, std::ostream* out) {
  for (const char* argument : row.arguments) {
    *out << testing::PrintToString(std::string(argument)) << ' ';
  }
}

class RefusalTest : public testing::TestWithParam<Refusal> {};

TEST_P(RefusalTest, NamesTheFlagAndTheValue) {
  EXPECT_EQ(complaint(GetParam().arguments), GetParam().complaint);
}

INSTANTIATE_TEST_SUITE_P(
    Flags, RefusalTest,
    testing::Values(
        Refusal{{"--colector.links"}, "The following argument was not expected: --colector.links"},
        Refusal{{"metrics"}, "The following argument was not expected: metrics"},
        Refusal{{"--web.listen-address", ":1", ":2"},
                "The following argument was not expected: :2"},
        Refusal{{"--healthy", "--web.listen-address=:0"},
                "--healthy: cannot know which port the exporter took for port 0"},
        Refusal{{"--may-stop=2,3", "--healthy"},
                "only one of --once, --may-stop, --healthy and --report may be given"},
        Refusal{{"--once", "--may-stop"},
                "only one of --once, --may-stop, --healthy and --report may be given"},
        Refusal{{"--once=perhaps"}, "Could not convert: --once = perhaps"},
        Refusal{{"--log.level"}, "--log.level: 1 required LEVEL missing"},
        Refusal{{"--log.level=", "debug"}, "--log.level= has no value"},
        Refusal{{"--may-stop", ""}, "empty argument after --may-stop"},
        Refusal{{"--log.level=debug", "--log.level=info"},
                R"(--log.level: "info" is a second value, but the flag may be given only once)"}));

INSTANTIATE_TEST_SUITE_P(
    Values, RefusalTest,
    testing::Values(
        Refusal{{"--web.listen-address=localhost"},
                R"(--web.listen-address: "localhost" has no port: write host:port, :port or )"
                "[::1]:port"},
        Refusal{{"--web.listen-address=[a,b]:1"},
                R"(--web.listen-address: "[a,b]:1" has no IPv6 address between its brackets)"},
        Refusal{{"--web.telemetry-path=metrics"},
                R"(--web.telemetry-path: "metrics" does not start with a slash)"},
        Refusal{
            {"--web.telemetry-path=/a?b"},
            R"(--web.telemetry-path: "/a?b" is not a valid path: use only letters, digits and -._~/)"},
        Refusal{
            {"--web.telemetry-path=/a\nb"},
            R"(--web.telemetry-path: "/a?b" is not a valid path: use only letters, digits and -._~/)"},
        Refusal{{"--web.telemetry-path=/"},
                R"(--web.telemetry-path: "/" is already used for another page)"},
        Refusal{{"--web.telemetry-path=/-/ready"},
                R"(--web.telemetry-path: "/-/ready" is already used for another page)"},
        Refusal{{"--web.telemetry-path=/-/healthy"},
                R"(--web.telemetry-path: "/-/healthy" is already used for another page)"},
        Refusal{{"--log.level=INFO"},
                R"(--log.level: "INFO" is not a log level: use debug, info, warn or error)"},
        Refusal{{"--log.format=xml"},
                R"(--log.format: "xml" is not a log format: use logfmt or json)"}));

INSTANTIATE_TEST_SUITE_P(
    Durations, RefusalTest,
    testing::Values(
        Refusal{{"--corosync.poll-interval=0"},
                R"(--corosync.poll-interval: "0" is shorter than 100ms)"},
        Refusal{{"--corosync.poll-interval=99ms"},
                R"(--corosync.poll-interval: "99ms" is shorter than 100ms)"},
        Refusal{{"--corosync.poll-interval=1y1ms"},
                R"(--corosync.poll-interval: "1y1ms" is longer than a year)"},
        Refusal{{"--corosync.stale-after=9223372036854775808ms"},
                R"(--corosync.stale-after: "9223372036854775808ms" is longer than a year)"},
        Refusal{{"--corosync.stale-after=9999ms"},
                "--corosync.stale-after: 9s999ms is too short: it must be at least 10s, twice "
                "--corosync.poll-interval"},
        Refusal{{"--corosync.poll-interval=1m"},
                "--corosync.stale-after: 15s is too short: it must be at least 2m, twice "
                "--corosync.poll-interval"}));

class NoDurationTest : public testing::TestWithParam<const char*> {};

TEST_P(NoDurationTest, IsRefused) {
  EXPECT_EQ(complaint({"--corosync.stale-after", GetParam()}),
            "--corosync.stale-after: \"" + std::string(GetParam()) +
                "\" is not a duration such as 500ms, 5s or 1m30s");
}

INSTANTIATE_TEST_SUITE_P(, NoDurationTest,
                         testing::Values("5", "s", "5 s", " 5s", "+5s", "-5s", "1.5s", "5S", "5sec",
                                         "1s1m", "1s1s", "1ms1s", "1h30", "00", "0x5s"));

TEST(OptionsTest, APollIntervalOfATenthOfASecondIsAllowed) {
  EXPECT_EQ(options({"--corosync.poll-interval=100ms"}).poll_interval, milliseconds{100});
}

TEST(OptionsTest, StaleAfterMayBeExactlyTwiceThePollInterval) {
  EXPECT_EQ(options({"--corosync.poll-interval=7500ms"}).stale_after, seconds{15});
}

}  // namespace
}  // namespace corosync_exporter
