// SPDX-License-Identifier: Apache-2.0
#include "watch/readings.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

#include "print_model.h"
#include "story.h"
#include "watch_test.h"

namespace corosync_exporter::watch {

using namespace model;

namespace {

using namespace std::chrono_literals;
using fake_corosync::Cluster;
using fake_corosync::Service;

template <class Wanted>
std::vector<Wanted> all(const std::vector<Event>& events) {
  std::vector<Wanted> found;
  for (const Event& event : events) {
    if (const auto* wanted = std::get_if<Wanted>(&event)) {
      found.push_back(*wanted);
    }
  }
  return found;
}
template <class Wanted>
bool has(const std::vector<Event>& events) {
  return !all<Wanted>(events).empty();
}

std::vector<Source> sources_read(const std::vector<Event>& events) {
  std::vector<Source> sources;
  for (const SourceRead& read : all<SourceRead>(events)) {
    sources.push_back(read.source);
  }
  return sources;
}

class ReadingsTest : public WatchTest {
 protected:
  static Request everything() {
    return {.has_provider = true, .voters = ids({2, 3, 1}), .nodes = {}, .statistics = true};
  }
  std::vector<Event> read(Readings& readings, const Request& request) const {
    std::vector<Event> events;
    readings.read(request, now_, [&](Event event) { events.push_back(std::move(event)); });
    return events;
  }
  std::vector<Event> read(const Request& request) { return read(readings_, request); }
  std::vector<Event> read() { return read(everything()); }

  static void set_transport(const std::string& transport) {
    fake_corosync::change([&](Cluster& cluster) { cluster.cmap["totem.transport"] = transport; });
  }

  // Reads like the watcher does: everything at each poll, and in between only what is due.
  void read_for(Duration length, const std::function<void(const std::vector<Event>&)>& look) {
    const SteadyTime end = now_ + length;
    SteadyTime poll = now_;
    while (now_ < end) {
      Request request = everything();
      if (now_ >= poll) {
        poll = now_ + Timing{}.poll_interval;
      } else {
        request.statistics = false;
        request.only_due = true;
      }
      look(read(request));
      now_ = std::min(poll, std::max(now_, readings_.due().value_or(poll)));
    }
  }

  SteadyTime now_ = current_moment().steady;
  Calls calls_{Timing{}};
  Drain drain_;
  Readings readings_{calls_, drain_, Groups{}, Timing{}};
};

TEST_F(ReadingsTest, ReportsEverythingVotequorumFirst) {
  const auto events = read();
  ASSERT_EQ(events.size(), 10U);
  EXPECT_TRUE(std::holds_alternative<VotesRead>(events[0]));
  EXPECT_EQ(std::get<NewestRingRead>(events[1]).ring, ring(1, 8));
  EXPECT_EQ(std::get<SourceRead>(events[2]).source, Source::votequorum);
  EXPECT_TRUE(std::holds_alternative<ConfigurationRead>(events[3]));
  EXPECT_TRUE(std::holds_alternative<LocalNodeRead>(events[4]));
  EXPECT_TRUE(std::holds_alternative<ReachabilityRead>(events[5]));
  EXPECT_EQ(std::get<SourceRead>(events[6]).source, Source::cfg);
  EXPECT_TRUE(std::holds_alternative<TotemRead>(events[7]));
  EXPECT_TRUE(std::holds_alternative<LinkStatisticsRead>(events[8]));
  EXPECT_EQ(std::get<SourceRead>(events[9]).source, Source::cmap);
}

TEST_F(ReadingsTest, ANodeThatKnetDoesNotKnowIsAskedForAtMostOnceAMinute) {
  constexpr const char* call = "corosync_cfg_node_status_get";
  corosync_cfg_node_status_v1 status{};
  fake_corosync::change([&](Cluster& cluster) {
    status = cluster.statuses.at(2);
    cluster.statuses.erase(2);
  });
  const auto ignore = [](const std::vector<Event>& /*events*/) {};
  read_for(5min, ignore);  // the pauses grow
  const std::size_t before = fake_corosync::calls(call);
  read_for(1h, ignore);
  EXPECT_LE(fake_corosync::calls(call) - before, 720U + 60U) << "node 3 is asked for at each poll";
  fake_corosync::change([&](Cluster& cluster) { cluster.statuses[2] = status; });
  read_for(65s, ignore);
  EXPECT_TRUE(all<ReachabilityRead>(read()).at(0).nodes.contains(id(2)));
}

// After a reload that the exporter has not seen, only votequorum's flags show what is in force.
class CrossedReadingTest : public ReadingsTest {
 protected:
  static void reload(bool two_node) {
    fake_corosync::change([&](Cluster& cluster) {
      cluster.cmap["config.reload_status"] = std::int32_t{CS_OK};
      cluster.cmap["quorum.two_node"] = static_cast<std::uint8_t>(two_node);
      cluster.infos.at(1).flags =
          two_node ? VOTEQUORUM_INFO_TWONODE | VOTEQUORUM_INFO_WAIT_FOR_ALL : 0;
    });
  }
  // `happen` comes between the votes and the keys.
  std::vector<Event> read_while(const std::function<void()>& happen) {
    std::vector<Event> events;
    readings_.read(everything(), now_, [&](Event event) {
      if (std::holds_alternative<NewestRingRead>(event)) {
        happen();
      }
      events.push_back(std::move(event));
    });
    return events;
  }
  void expect_checksum_of_a_new_exporter(const std::vector<Event>& events) {
    Readings other{calls_, drain_, Groups{}, Timing{}};
    EXPECT_EQ(all<TotemRead>(events).at(0).totem.settings.checksum,
              all<TotemRead>(read(other, everything())).at(0).totem.settings.checksum.value());
  }
};

TEST_F(CrossedReadingTest, OldFlagsDoNotMeetNewKeys) {
  reload(false);
  read();
  for (const bool two_node : {true, false}) {
    expect_checksum_of_a_new_exporter(read_while([&] { reload(two_node); }));
  }
}

TEST_F(CrossedReadingTest, AComparisonThatAReloadHasCrossedIsDropped) {
  Request request = everything();
  request.file = std::make_shared<const config::File>(config::File{.unreadable = "none"});
  std::vector<Event> events;
  readings_.read(request, now_, [&](Event event) {
    if (std::holds_alternative<ConfigurationRead>(event)) {
      reload(true);
    }
    events.push_back(std::move(event));
  });
  EXPECT_TRUE(all<NextStartRead>(events).at(0).next->is_pending);
  events = read(readings_, request);
  EXPECT_FALSE(all<NextStartRead>(events).at(0).next->is_pending);
  EXPECT_TRUE(all<ConfigurationRead>(events).at(0).running->quorum->two_node);
}

TEST_F(CrossedReadingTest, NewConnectionsGetTheFlagsDuringFlowControl) {
  reload(false);
  expect_checksum_of_a_new_exporter(read_while([] {
    reload(true);
    fake_corosync::control_flow();
  }));
}

TEST_F(CrossedReadingTest, ACancelledCallForTheFlagsOnlyPostponesTheKeys) {
  constexpr const char* call = "votequorum_getinfo";
  reload(true);
  const std::jthread other{[&] {
    EXPECT_TRUE(fake_corosync::wait_until_hanging(call));
    calls_.cancel_any();
  }};
  const auto events = read_while([&] { fake_corosync::hang(call); });
  EXPECT_FALSE(has<ConfigurationRead>(events));
  EXPECT_FALSE(has<ReadingFailed>(events));
  EXPECT_FALSE(drain_.expects_exit());
  fake_corosync::release(call);
  now_ += Timing{}.poll_interval;
  EXPECT_EQ(sources_read(read()).size(), 3U);
}

TEST_F(ReadingsTest, KeepsItsConnections) {
  read();
  read();
  read();
  EXPECT_EQ(fake_corosync::open_handles(), 4U);
  EXPECT_EQ(fake_corosync::calls("votequorum_initialize"), 1U);
  EXPECT_EQ(fake_corosync::calls("cmap_initialize"), 1U);
  EXPECT_EQ(fake_corosync::calls("cmap_initialize_map"), 1U);
  EXPECT_EQ(fake_corosync::calls("corosync_cfg_initialize"), 1U);
}

TEST_F(ReadingsTest, ClosesItsConnectionsOnRequest) {
  read();
  readings_.disconnect();
  EXPECT_EQ(fake_corosync::open_handles(), 0U);
  EXPECT_EQ(read().size(), 10U);
}

TEST_F(ReadingsTest, ReadsTheGivenNodes) {
  Request request = everything();
  request.nodes = ids({8});
  const auto events = read(request);
  EXPECT_TRUE(all<ConfigurationRead>(events).at(0).nodes.contains(id(8)));
  EXPECT_EQ(all<VotesRead>(events).at(0).votes.nodes.size(), 3U);
}

TEST_F(ReadingsTest, WithoutAProviderVotequorumIsNotRead) {
  EXPECT_FALSE(has<VotesRead>(read({.has_provider = false})));
  EXPECT_EQ(fake_corosync::calls("votequorum_initialize"), 0U);
}

TEST_F(ReadingsTest, DuringASyncOnlyVotequorumIsRead) {
  Request request = everything();
  request.syncing = true;
  const auto events = read(request);
  ASSERT_EQ(events.size(), 3U);
  EXPECT_TRUE(has<VotesRead>(events));
  EXPECT_TRUE(has<SourceRead>(events));
  EXPECT_EQ(fake_corosync::calls("cmap_initialize"), 0U);
  EXPECT_EQ(fake_corosync::calls("corosync_cfg_initialize"), 0U);
}

// ---- Links and totem ----------------------------------------------------------------------------

TEST_F(ReadingsTest, StatisticsAreReadOnlyOnRequest) {
  Request request = everything();
  request.statistics = false;
  const auto events = read(request);
  EXPECT_FALSE(has<TotemRead>(events));
  EXPECT_FALSE(has<LinkStatisticsRead>(events));
  EXPECT_TRUE(has<ReachabilityRead>(events));
}

TEST_F(ReadingsTest, LinksLeadToTheOtherConfiguredNodes) {
  fake_corosync::change([](Cluster& cluster) {
    cluster.statistics["stats.knet.node1.link0.down_count"] = std::uint32_t{0};
    cluster.statistics["stats.knet.node1.link0.up_count"] = std::uint32_t{1};
  });
  Request request = everything();
  request.nodes = ids({8});
  const auto events = read(request);
  const auto reachability = all<ReachabilityRead>(events).at(0).nodes;
  ASSERT_EQ(reachability.size(), 2U);
  EXPECT_EQ(reachability.at(id(2)).links.at(0).mtu_bytes, 1397U);
  EXPECT_EQ(reachability.at(id(3)).links.at(0).mtu_bytes, 1398U);
  const auto links = all<LinkStatisticsRead>(events).at(0).links;
  ASSERT_EQ(links.size(), 2U);
  EXPECT_EQ(links.at({id(2), 0}).downs, 1U);
  EXPECT_EQ(links.at({id(3), 0}).downs, 3U);
}

TEST_F(ReadingsTest, ALinksTransportComesFromTheConfiguration) {
  fake_corosync::change(
      [](Cluster& cluster) { cluster.cmap["totem.interface.0.knet_transport"] = "sctp"; });
  const auto nodes = all<ReachabilityRead>(read()).at(0).nodes;
  EXPECT_EQ(nodes.at(id(2)).links.at(0).transport, "sctp");
}

class TransportTest : public ReadingsTest, public ::testing::WithParamInterface<std::string> {};

TEST_P(TransportTest, HasNoLinks) {
  set_transport(GetParam());
  const auto events = read();
  EXPECT_FALSE(has<ReachabilityRead>(events));
  EXPECT_FALSE(has<LinkStatisticsRead>(events));
  EXPECT_TRUE(has<TotemRead>(events));
  EXPECT_EQ(fake_corosync::calls("corosync_cfg_node_status_get"), 0U);
}

INSTANTIATE_TEST_SUITE_P(WithoutKnet, TransportTest, ::testing::Values("udp", "udpu"));

TEST_F(ReadingsTest, FindsOutWhetherQnetdRunsOnThisMachine) {
  for (const std::string host :
       {"localhost", "fe80::1%none", "127.0.1.1", "::ffff:127.0.1.1", "192.0.2.1"}) {
    fake_corosync::change([&](Cluster& cluster) {
      cluster.cmap["quorum.device.model"] = "net";
      cluster.cmap["quorum.device.net.host"] = host;
    });
    EXPECT_EQ(all<ConfigurationRead>(read()).at(0).device->is_this_machine,
              host == "localhost" || host.contains("127."))
        << host;
  }
}

TEST_F(ReadingsTest, LinksMayBeTurnedOff) {
  Readings readings{calls_, drain_, Groups{.links = false, .totem = true}, Timing{}};
  const auto events = read(readings, everything());
  EXPECT_FALSE(has<ReachabilityRead>(events));
  EXPECT_FALSE(has<LinkStatisticsRead>(events));
  EXPECT_TRUE(has<TotemRead>(events));
}

TEST_F(ReadingsTest, TotemMayBeTurnedOff) {
  Readings readings{calls_, drain_, Groups{.links = true, .totem = false}, Timing{}};
  const auto events = read(readings, everything());
  EXPECT_TRUE(has<ReachabilityRead>(events));
  EXPECT_TRUE(has<LinkStatisticsRead>(events));
  EXPECT_FALSE(has<TotemRead>(events));
}

TEST_F(ReadingsTest, TheActivityOfTheRingIsReadEvenIfTotemIsTurnedOff) {
  fake_corosync::change([](Cluster& cluster) {
    cluster.statistics["stats.srp.orf_token_rx"] = std::uint64_t{11};
    cluster.statistics["stats.srp.memb_join_tx"] = std::uint64_t{12};
    cluster.statistics["stats.srp.operational_entered"] = std::uint64_t{13};
    cluster.statistics["stats.srp.recovery_token_lost"] = std::uint64_t{2};
    cluster.statistics["stats.srp.recovery_entered"] = std::uint64_t{16};
    cluster.statistics["stats.srp.memb_merge_detect_tx"] = std::uint64_t{17};
    cluster.statistics["stats.srp.memb_merge_detect_rx"] = std::uint64_t{18};
    cluster.statistics["stats.srp.firewall_enabled_or_nic_failure"] = std::uint8_t{1};
  });
  for (const bool totem : {true, false}) {
    Readings readings{calls_, drain_, Groups{.links = false, .totem = totem}, Timing{}};
    EXPECT_EQ(all<RingActivityRead>(read(readings, everything())).at(0).activity,
              (RingActivity{.tokens = 11,
                            .joins = 12,
                            .rings = 13,
                            .network_fault = true,
                            .open_recoveries = 1,
                            .merge_detects_sent = 17,
                            .merge_detects_received = 18}));
  }
}

TEST_F(ReadingsTest, AfterTwoReloadsTheChecksumWaitsForTheFile) {
  fake_corosync::change([](Cluster& cluster) {
    cluster.cmap["config.reload_status"] = std::int32_t{CS_OK};
    cluster.cmap["runtime.services.cfg.3.rx"] = std::uint64_t{2};
  });
  const auto checksum_with = [&](config::File file) {
    Request request = everything();
    request.file = std::make_shared<const config::File>(std::move(file));
    return all<TotemRead>(read(request)).at(0).totem.settings.checksum;
  };
  EXPECT_EQ(checksum_with({.is_pending = true}), std::nullopt);
  EXPECT_NE(checksum_with({.unreadable = "Permission denied"}), std::nullopt);
}

TEST_F(ReadingsTest, TheTotemSettingsComeFromTheConfiguration) {
  fake_corosync::change([](Cluster& cluster) {
    cluster.cmap["runtime.config.totem.token"] = std::uint32_t{1650};
    cluster.statistics["stats.srp.mcast_retx"] = std::uint64_t{5};
  });
  const Totem totem = all<TotemRead>(read()).at(0).totem;
  EXPECT_EQ(totem.settings.token_timeout, std::chrono::milliseconds{1650});
  EXPECT_EQ(totem.retransmits, 5U);
}

TEST_F(ReadingsTest, OneCountOfEncryptedPacketsIsNotEnough) {
  fake_corosync::change([](fake_corosync::Cluster& cluster) {
    cluster.statistics["stats.knet.handle.tx_crypt_packets"] = std::uint64_t{5};
  });
  const auto crypto = [&] { return all<TotemRead>(read()).at(0).totem.settings.crypto; };
  EXPECT_EQ(crypto(), std::nullopt);
  now_ += 100ms;
  EXPECT_EQ(crypto(), std::nullopt) << "an idle ring holds the token for longer";
  now_ += 2s;
  EXPECT_EQ(crypto(), (Crypto{.model = "none", .cipher = "none", .hash = "none"}));
}

// Corosync's default then applies. The counters of sent packets show whether it encrypts.
TEST_F(ReadingsTest, EncryptionByDefaultIsDetectedFromTheTraffic) {
  const auto crypto = [&](std::uint64_t encrypted_packets) {
    fake_corosync::change([&](Cluster& cluster) {
      cluster.statistics["stats.knet.handle.tx_crypt_packets"] = encrypted_packets;
    });
    return all<TotemRead>(read()).at(0).totem.settings.crypto;
  };
  const Crypto none{.model = "none", .cipher = "none", .hash = "none"};
  EXPECT_EQ(crypto(0), none);
  EXPECT_EQ(crypto(5), (Crypto{.model = "nss", .cipher = "aes256", .hash = "sha256"}));
  now_ += 5s;
  EXPECT_EQ(crypto(5), none) << "a reload has switched encryption off";
  fake_corosync::control_flow();
  EXPECT_EQ(crypto(5), none) << "a new connection has nothing to compare with yet";
}

TEST_F(ReadingsTest, TheTrafficProvesNoCipherOfAVersionWhoseDefaultIsNone) {
  for (const std::uint64_t packets : {5U, 9U}) {
    fake_corosync::change([&](Cluster& cluster) {
      cluster.version = fake_corosync::Version::v3_0;
      cluster.statistics["stats.knet.handle.tx_crypt_packets"] = packets;
    });
    EXPECT_EQ(all<TotemRead>(read()).at(0).totem.settings.crypto, std::nullopt);
  }
}

// The fake's configuration has no line about encryption.
class DefaultCryptoTest : public ReadingsTest {
 protected:
  DefaultCryptoTest() { set_kinds_of_messages(5); }

  struct Shown {
    std::optional<Crypto> crypto;
    std::string error;  // of a file that has only `secauth: off`
  };

  // The token has passed since the last reading, unless `packets` is the same.
  Shown read_with(std::uint64_t packets, std::uint64_t reloads = 0) {
    fake_corosync::change([&](Cluster& cluster) {
      cluster.statistics["stats.knet.handle.tx_crypt_packets"] = packets;
      cluster.cmap["runtime.services.cfg.3.rx"] = reloads;
      cluster.cmap["totem.config_version"] = reloads;
    });
    now_ += 5s;
    Request request = everything();
    request.file = file_;
    const std::vector<Event> events = read(request);
    return {.crypto = all<TotemRead>(events).at(0).totem.settings.crypto,
            .error = all<NextStartRead>(events).at(0).next->error.value_or(FileError{}).reason};
  }

  static void set_line(const std::string& name, const std::optional<std::string>& value) {
    fake_corosync::change([&](Cluster& cluster) {
      cluster.cmap.erase("totem." + name);
      if (value) {
        cluster.cmap["totem." + name] = *value;
      }
    });
  }

  // Of votequorum: five from corosync 3.2 on.
  static void set_kinds_of_messages(int count) {
    fake_corosync::change([&](Cluster& cluster) {
      cluster.cmap["runtime.services.votequorum.3.rx"] = std::uint64_t{0};
      cluster.cmap["runtime.services.votequorum.4.rx"] = std::uint64_t{0};
      cluster.cmap.erase("runtime.services.votequorum." + std::to_string(count) + ".rx");
    });
  }

  static bool is_refused(const Shown& shown) { return shown.error.contains("encryption off"); }

 private:
  std::shared_ptr<const config::File> file_ = std::make_shared<const config::File>(config::File{
      .parsed = config::parse("totem {\nversion: 2\nsecauth: off\n}\n", config::Dialect::v3)});
};

TEST_F(DefaultCryptoTest, TheFirstReadingGivesItToTheMetricAndToTheComparison) {
  set_line("crypto_model", "openssl");
  const Shown shown = read_with(5);
  EXPECT_EQ(shown.crypto, (Crypto{.model = "openssl", .cipher = "aes256", .hash = "sha256"}));
  EXPECT_TRUE(is_refused(shown)) << shown.error;
}

TEST_F(DefaultCryptoTest, KeysThatARejectedReloadHasDeletedAreNoDefault) {
  const auto set_status = [](cs_error_t status) {
    fake_corosync::change([&](Cluster& cluster) {
      cluster.cmap["config.reload_status"] = static_cast<std::int32_t>(status);
    });
  };
  set_status(CS_ERR_INVALID_PARAM);
  read_with(5, 1);
  EXPECT_EQ(read_with(9, 1).crypto, std::nullopt);
  set_status(CS_OK);
  set_line("secauth", "on");
  EXPECT_FALSE(is_refused(read_with(12, 2)));
}

TEST_F(DefaultCryptoTest, NoTrafficMakesItThatOfACorosyncBefore32) {
  set_kinds_of_messages(4);
  EXPECT_EQ(read_with(0).crypto.value().cipher, "none");
  for (const std::uint64_t packets : {5U, 9U, 12U, 15U}) {  // a reload has not ended everywhere
    EXPECT_FALSE(is_refused(read_with(packets, 2))) << packets;
  }
  EXPECT_EQ(read_with(20, 2).crypto, std::nullopt);
}

TEST_F(DefaultCryptoTest, ARejectedReloadKeepsWhatWasSeenBefore) {
  read_with(5);
  fake_corosync::change([](Cluster& cluster) {
    cluster.cmap["config.reload_status"] = static_cast<std::int32_t>(CS_ERR_INVALID_PARAM);
  });
  for (const std::uint64_t packets : {9U, 12U, 15U}) {
    EXPECT_TRUE(is_refused(read_with(packets, 1))) << packets;
  }
}

TEST_F(DefaultCryptoTest, TheTimeInWhichAReadingHungIsNoSilence) {
  now_ -= 1min;
  read_with(5, 1);
  read_with(9, 1);  // it began long before its answer
  now_ = current_moment().steady - 5s;
  EXPECT_EQ(read_with(9, 1).crypto.value().cipher, "aes256");
}

TEST_F(DefaultCryptoTest, NeitherRarePingsNorClearedStatisticsEndIt) {
  fake_corosync::change(
      [](Cluster& cluster) { cluster.cmap["runtime.config.totem.token"] = std::uint32_t{12'000}; });
  read_with(5, 1);
  for (const std::uint64_t packets : {6U, 6U, 6U, 7U, 0U, 0U, 1U}) {
    EXPECT_EQ(read_with(packets, 1).crypto.value().cipher, "aes256") << packets;
  }
}

TEST_F(DefaultCryptoTest, TheLastPacketsOfARemovedLineAreNoDefault) {
  EXPECT_FALSE(is_refused(read_with(0)));
  set_line("secauth", "on");
  EXPECT_FALSE(is_refused(read_with(5, 1)));
  set_line("secauth", std::nullopt);
  for (const std::uint64_t packets : {9U, 12U, 12U}) {
    const Shown shown = read_with(packets, 2);
    EXPECT_NE(shown.crypto.value_or(Crypto{}).cipher, "aes256") << packets;
    EXPECT_FALSE(is_refused(shown)) << packets;
  }
  EXPECT_EQ(read_with(12, 2).crypto.value().cipher, "none");
}

TEST_F(DefaultCryptoTest, OnlyAnOlderVersionShowsItOnALoneNode) {
  fake_corosync::change([](Cluster& cluster) {
    std::erase_if(cluster.cmap, [](const auto& one) {
      return one.first.starts_with("nodelist.node.") && !one.first.starts_with("nodelist.node.0.");
    });
  });
  EXPECT_EQ(read_with(0).crypto, std::nullopt);
  set_kinds_of_messages(4);
  readings_.disconnect();
  EXPECT_EQ(read_with(0).crypto.value().cipher, "none");
}

// ---- Errors -------------------------------------------------------------------------------------

struct FailureCase {
  std::string call;
  Source source;
};
void PrintTo(const FailureCase& row, std::ostream* out) { *out << row.call; }

class ReadingFailureTest : public ReadingsTest,
                           public ::testing::WithParamInterface<FailureCase> {};

TEST_P(ReadingFailureTest, AffectsOnlyOneSource) {
  fake_corosync::fail_next(GetParam().call, CS_ERR_MESSAGE_ERROR);
  const auto events = read();
  const auto failed = all<ReadingFailed>(events);
  ASSERT_EQ(failed.size(), 1U);
  EXPECT_EQ(failed[0].source, GetParam().source);
  EXPECT_EQ(failed[0].failure, failure(GetParam().call, "CS_ERR_MESSAGE_ERROR"));
  EXPECT_EQ(has<VotesRead>(events), GetParam().source != Source::votequorum);
  EXPECT_EQ(has<ConfigurationRead>(events), GetParam().source != Source::cmap);
  EXPECT_EQ(has<ReachabilityRead>(events), GetParam().source == Source::votequorum);
  EXPECT_EQ(all<SourceRead>(events).size(), 2U);
  for (const SourceRead& read : all<SourceRead>(events)) {
    EXPECT_NE(read.source, GetParam().source);
  }
}

TEST_P(ReadingFailureTest, LeavesNoHandleOfTheFailedSource) {
  fake_corosync::fail_next(GetParam().call, CS_ERR_MESSAGE_ERROR);
  Request request = everything();
  request.statistics = false;
  read(request);
  EXPECT_EQ(fake_corosync::open_handles(), 2U);
}

TEST_P(ReadingFailureTest, IsRetriedAfterASecondAndThenSucceeds) {
  fake_corosync::fail_next(GetParam().call, CS_ERR_MESSAGE_ERROR);
  read();
  EXPECT_EQ(readings_.due(), now_ + 1s);
  Request due = everything();
  due.only_due = true;
  due.statistics = false;
  EXPECT_TRUE(read(due).empty()) << "no reading is due yet";
  now_ += 1s;
  const auto events = read(due);
  EXPECT_FALSE(has<ReadingFailed>(events));
  EXPECT_EQ(sources_read(events), std::vector{GetParam().source}) << "only the failed source";
  EXPECT_EQ(fake_corosync::open_handles(), 4U);
  EXPECT_EQ(readings_.due(), std::nullopt);
}

INSTANTIATE_TEST_SUITE_P(Calls, ReadingFailureTest,
                         ::testing::Values(FailureCase{"votequorum_initialize", Source::votequorum},
                                           FailureCase{"votequorum_fd_get", Source::votequorum},
                                           FailureCase{"votequorum_getinfo", Source::votequorum},
                                           FailureCase{"cmap_initialize", Source::cmap},
                                           FailureCase{"cmap_fd_get", Source::cmap},
                                           FailureCase{"cmap_track_add", Source::cmap},
                                           FailureCase{"cmap_dispatch", Source::cmap},
                                           FailureCase{"cmap_get", Source::cmap},
                                           FailureCase{"corosync_cfg_initialize", Source::cfg},
                                           FailureCase{"corosync_cfg_fd_get", Source::cfg},
                                           FailureCase{"corosync_cfg_local_get", Source::cfg}),
                         [](const auto& row) { return row.param.call; });

TEST_F(ReadingsTest, AFailureToReadLinksIsAFailureOfTheWholeSource) {
  fake_corosync::fail_next("corosync_cfg_node_status_get", CS_ERR_MESSAGE_ERROR);
  const auto events = read();
  EXPECT_FALSE(has<ReachabilityRead>(events));
  EXPECT_EQ(all<ReadingFailed>(events).at(0).source, Source::cfg);
  EXPECT_EQ(sources_read(events), (std::vector{Source::votequorum, Source::cmap}));
}

TEST_F(ReadingsTest, AFailureToReadStatisticsIsAFailureOfCmap) {
  Request request = everything();
  request.statistics = false;
  read(request);
  fake_corosync::fail_next("cmap_initialize_map", CS_ERR_NO_SPACE);
  const auto events = read();
  EXPECT_TRUE(has<ConfigurationRead>(events));
  EXPECT_EQ(all<ReadingFailed>(events).at(0).source, Source::cmap);
  EXPECT_EQ(sources_read(events), (std::vector{Source::votequorum, Source::cfg}));
}

TEST_F(ReadingsTest, AFailureOfCfgDoesNotAffectTheLinkStatistics) {
  const auto before = all<LinkStatisticsRead>(read()).at(0).links;
  fake_corosync::fail_next("corosync_cfg_node_status_get", CS_ERR_MESSAGE_ERROR);
  EXPECT_EQ(all<LinkStatisticsRead>(read()).at(0).links, before);
}

class SlowReadingsTest : public ReadingsTest {
 protected:
  // Sets `count` nodes with one link each, which has come up `ups` times.
  static void set_links(std::uint32_t count, std::uint32_t ups) {
    fake_corosync::change([&](Cluster& cluster) {
      for (std::uint32_t node = 2; node < count + 2; ++node) {
        cluster.cmap["nodelist.node." + std::to_string(node - 1) + ".nodeid"] = node;
        cluster.statuses[node] = cluster.statuses.at(2);
        const std::string link = "stats.knet.node" + std::to_string(node) + ".link0.";
        cluster.statistics[link + "down_count"] = std::uint32_t{0};
        cluster.statistics[link + "up_count"] = ups;
      }
    });
  }

  // The number of links that a reading without time left finds with this count of ups.
  std::ptrdiff_t links_with(std::uint64_t ups) {
    const auto links = all<LinkStatisticsRead>(read(late_, everything())).at(0).links;
    return std::ranges::count_if(links, [&](const auto& link) { return link.second.ups == ups; });
  }

 private:
  Readings late_{calls_, drain_, Groups{}, Timing{.links_wait_after = 0ms}};
};

TEST_F(SlowReadingsTest, FewLinksAreAllRead) {
  set_links(8, 1);
  EXPECT_EQ(links_with(1), 8);
  set_links(8, 2);
  EXPECT_EQ(links_with(2), 8);
}

TEST_F(SlowReadingsTest, OfManyLinksOnlyOneIsReadAfterTheFirstReading) {
  set_links(9, 1);
  EXPECT_EQ(links_with(1), 9);
  set_links(9, 2);
  EXPECT_EQ(links_with(2), 1);
  EXPECT_EQ(links_with(2), 2);
}

TEST_F(SlowReadingsTest, TwelveReadingsCoverAllLinks) {
  constexpr std::uint32_t count = 24;
  set_links(count, 1);
  EXPECT_EQ(links_with(1), count);
  set_links(count, 2);
  for (int readings = 1; readings < 12; ++readings) {
    EXPECT_LT(links_with(2), count);
  }
  EXPECT_EQ(links_with(2), count);
}

TEST_F(ReadingsTest, ANodeThatKnetDoesNotKnowDoesNotAffectOthers) {
  fake_corosync::change([](Cluster& cluster) { cluster.statuses.erase(2); });
  const auto events = read();
  EXPECT_FALSE(has<ReadingFailed>(events));
  const auto nodes = all<ReachabilityRead>(events).at(0).nodes;
  EXPECT_FALSE(nodes.contains(id(2)));
  EXPECT_TRUE(nodes.contains(id(3)));
}

struct HangUpCase {
  std::string name;
  Service service;
  Source source;
};
void PrintTo(const HangUpCase& row, std::ostream* out) { *out << row.name; }

class HangUpTest : public ReadingsTest, public ::testing::WithParamInterface<HangUpCase> {};

TEST_P(HangUpTest, FailsTheSourceWhichThenReconnects) {
  read();
  fake_corosync::hang_up(GetParam().service);
  const auto failures = all<ReadingFailed>(read());
  ASSERT_EQ(failures.size(), 1U);
  EXPECT_EQ(failures[0].source, GetParam().source);
  now_ += 1s;
  const auto events = read();
  EXPECT_FALSE(has<ReadingFailed>(events));
  EXPECT_EQ(sources_read(events).size(), 3U);
  EXPECT_TRUE(drain_.next_look());  // the dead connection waits until corosync's process has ended
}

INSTANTIATE_TEST_SUITE_P(Services, HangUpTest,
                         ::testing::Values(HangUpCase{"votequorum", Service::votequorum,
                                                      Source::votequorum},
                                           HangUpCase{"cmap", Service::cmap, Source::cmap},
                                           HangUpCase{"cfg", Service::cfg, Source::cfg}),
                         [](const auto& row) { return row.param.name; });

class ReadingRefusalTest : public ReadingsTest, public ::testing::WithParamInterface<cs_error_t> {};

TEST_P(ReadingRefusalTest, PausesTheSource) {
  fake_corosync::fail_next("corosync_cfg_initialize", GetParam());
  EXPECT_TRUE(has<ReadingFailed>(read()));
  now_ += 29s;
  Request urgent = everything();
  urgent.urgent = true;
  const auto events = read(urgent);
  EXPECT_FALSE(has<LocalNodeRead>(events));
  EXPECT_FALSE(has<ReadingFailed>(events));
  EXPECT_EQ(fake_corosync::calls("corosync_cfg_initialize"), 1U);
  readings_.disconnect();  // a new connection may be tried at once
  EXPECT_TRUE(has<LocalNodeRead>(read()));
}

TEST_P(ReadingRefusalTest, IsRetriedAfterThePause) {
  fake_corosync::fail_next("cmap_initialize", GetParam());
  EXPECT_TRUE(has<ReadingFailed>(read()));
  now_ += 30s;
  EXPECT_TRUE(has<ConfigurationRead>(read()));
}

INSTANTIATE_TEST_SUITE_P(Codes, ReadingRefusalTest,
                         ::testing::Values(CS_ERR_ACCESS, CS_ERR_NO_SPACE, CS_ERR_NO_MEMORY));

// ---- The cost of a lasting fault in ten minutes -------------------------------------------------

struct LastingCase {
  std::string call;
  Source source;
  std::string connects;  // the call that connects, once for each attempt
};
void PrintTo(const LastingCase& row, std::ostream* out) { *out << row.call; }

class LastingTest : public ReadingsTest, public ::testing::WithParamInterface<LastingCase> {
 protected:
  // The times of all attempts to read the source in ten minutes, in seconds since the start.
  template <class Sign>
  std::vector<std::int64_t> tries() {
    const SteadyTime begin = now_;
    std::vector<std::int64_t> tries;
    std::map<Source, int> reads;
    read_for(10min, [&](const std::vector<Event>& events) {
      for (const Sign& sign : all<Sign>(events)) {
        if (sign.source == GetParam().source) {
          tries.push_back(std::chrono::duration_cast<std::chrono::seconds>(now_ - begin).count());
        }
      }
      for (const Source source : sources_read(events)) {
        ++reads[source];
      }
    });
    EXPECT_FALSE(reads.contains(GetParam().source));
    reads_ = reads;
    return tries;
  }
  std::map<Source, int> reads_;
};

TEST_P(LastingTest, AnErrorOccursFifteenTimes) {
  fake_corosync::fail_always(GetParam().call, CS_ERR_MESSAGE_ERROR);
  EXPECT_EQ(tries<ReadingFailed>(), (std::vector<std::int64_t>{0, 1, 3, 7, 15, 31, 63, 123, 183,
                                                               243, 303, 363, 423, 483, 543}));
  EXPECT_EQ(reads_.size(), 2U);
  for (const auto& [source, count] : reads_) {
    EXPECT_EQ(count, 120) << name_of(source) << ": one reading for each poll";
  }
  EXPECT_EQ(fake_corosync::calls(GetParam().call), 15U);
  EXPECT_LE(fake_corosync::calls(GetParam().connects), 2 * 15U);
}

TEST_P(LastingTest, ARefusalOccursTwentyTimes) {
  fake_corosync::fail_always(GetParam().call, CS_ERR_NO_SPACE);
  EXPECT_EQ(tries<ReadingFailed>().size(), 20U);
  EXPECT_EQ(fake_corosync::calls(GetParam().call), 20U);
}

TEST_P(LastingTest, ACallWithoutAnAnswerIsMadeAndCancelledThirteenTimes) {
  fake_corosync::hang(GetParam().call);
  const std::jthread other{[&](const std::stop_token& stop) {
    SteadyTime cancelled;  // a cancelled call may return later
    while (!stop.stop_requested()) {
      if (!fake_corosync::wait_until_hanging(GetParam().call, 10ms)) {
        continue;
      }
      if (const auto waiting = calls_.waiting();
          waiting && waiting->call == GetParam().call && waiting->since != cancelled) {
        cancelled = waiting->since;
        calls_.cancel_any();
      }
    }
  }};
  EXPECT_EQ(tries<ReadingInterrupted>(),
            (std::vector<std::int64_t>{0, 5, 15, 35, 75, 135, 195, 255, 315, 375, 435, 495, 555}));
  EXPECT_EQ(fake_corosync::calls(GetParam().call), 13U);
}

INSTANTIATE_TEST_SUITE_P(Sources, LastingTest,
                         ::testing::Values(LastingCase{"votequorum_getinfo", Source::votequorum,
                                                       "votequorum_initialize"},
                                           LastingCase{"cmap_get", Source::cmap, "cmap_initialize"},
                                           LastingCase{"corosync_cfg_local_get", Source::cfg,
                                                       "corosync_cfg_initialize"}),
                         [](const auto& row) { return std::string{name_of(row.param.source)}; });

// ---- Corosync is busy ---------------------------------------------------------------------------

TEST_F(ReadingsTest, APostponedReadingUsesANewConnectionAndIsThenHalfAsFrequent) {
  read();
  fake_corosync::control_flow();
  const auto events = read();
  EXPECT_EQ(sources_read(events), (std::vector{Source::votequorum, Source::cfg, Source::cmap}));
  EXPECT_TRUE(has<TotemRead>(events) && has<LinkStatisticsRead>(events));
  EXPECT_FALSE(has<ReadingInterrupted>(events) || has<ReadingFailed>(events));
  EXPECT_EQ(readings_.due(), now_ + 10s);
  now_ += 5s;
  EXPECT_TRUE(read().empty());
  now_ += 5s;
  EXPECT_EQ(sources_read(read()).size(), 3U);
  EXPECT_EQ(readings_.due(), std::nullopt) << "the new connections get answers";
  EXPECT_EQ(fake_corosync::open_handles(), 4U);
}

TEST_F(ReadingsTest, AReadingPostponedAgainOnANewConnectionIsInterrupted) {
  read();
  fake_corosync::fail_always("cmap_get", CS_ERR_TRY_AGAIN);
  const auto events = read();
  const auto interrupted = all<ReadingInterrupted>(events);
  ASSERT_EQ(interrupted.size(), 2U);
  EXPECT_EQ(interrupted[0].source, Source::cmap);
  EXPECT_EQ(interrupted[1].source, Source::cfg);
  EXPECT_EQ(sources_read(events), std::vector{Source::votequorum});
  EXPECT_EQ(readings_.due(), now_ + 5s);
  EXPECT_EQ(fake_corosync::open_handles(Service::cfg), 1U) << "a source that was skipped";
}

TEST_F(ReadingsTest, APostponedReadingIsNotAnAnswer) {
  read();
  fake_corosync::control_flow();
  fake_corosync::fail_always("votequorum_initialize", CS_ERR_TRY_AGAIN);  // no space
  const auto events = read();
  EXPECT_TRUE(has<ReadingInterrupted>(events));
  EXPECT_FALSE(has<Answered>(events));
}

TEST_F(ReadingsTest, AnUrgentRequestThatComesTooEarlyIsNotForgotten) {
  read();
  fake_corosync::control_flow();
  read();
  const SteadyTime last_try = now_;
  now_ += 1s;
  Request request = everything();
  request.urgent = true;
  EXPECT_TRUE(read(request).empty());
  EXPECT_EQ(readings_.due(), last_try + 5s);
}

TEST_F(ReadingsTest, AnInterruptedReadingSaysWhenCorosyncLastAnswered) {
  fake_corosync::hang("cmap_get");
  const SteadyTime begin = current_moment().steady;
  std::vector<Event> events;
  {
    const std::jthread other{[&] {
      EXPECT_TRUE(fake_corosync::wait_until_hanging("cmap_get"));
      calls_.cancel_any();
    }};
    events = read({.has_provider = false});
  }
  const auto answers = all<Answered>(events);
  ASSERT_EQ(answers.size(), 1U);
  EXPECT_GE(answers[0].at, begin) << "the connect was an answer";
  EXPECT_EQ(all<CallCancelled>(events).at(0).call, "cmap_get");
  fake_corosync::release("cmap_get");
}

TEST_F(ReadingsTest, AllSourcesMayFailTogether) {
  fake_corosync::kill();
  const auto failed = all<ReadingFailed>(read());
  ASSERT_EQ(failed.size(), 3U);
  for (const ReadingFailed& each : failed) {
    EXPECT_EQ(each.failure.error, "CS_ERR_LIBRARY");
    EXPECT_EQ(each.failure.detail, "Connection refused");
  }
}

TEST_F(ReadingsTest, AConnectionThatAnsweredWithAnErrorIsFinalizedAtOnce) {
  fake_corosync::fail_next("cmap_get", CS_ERR_MESSAGE_ERROR);
  Request request = everything();
  request.statistics = false;
  read(request);
  EXPECT_EQ(fake_corosync::open_handles(Service::cmap), 0U);
  EXPECT_EQ(drain_.next_look(), std::nullopt);
}

}  // namespace
}  // namespace corosync_exporter::watch
