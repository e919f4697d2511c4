// SPDX-License-Identifier: Apache-2.0
#include "watch/configuration_reader.h"

#include <gtest/gtest.h>

#include <chrono>
#include <map>
#include <ostream>
#include <string>
#include <vector>

#include "config/known_keys.h"
#include "config/secrets.h"
#include "print_model.h"
#include "story.h"
#include "watch_test.h"

namespace corosync_exporter::watch {

using namespace model;

namespace {

using fake_corosync::Cluster;

using namespace std::chrono_literals;

class ConfigurationReaderTest : public WatchTest {
 protected:
  Calls calls_{Timing{}};
  ConfigurationReader reader_{calls_};

  template <class Reader>
  static Settings settings_of(Reader&& reader) {
    (void)reader.cluster({});
    return reader.settings();
  }
  std::vector<std::string> link_transports() {
    (void)reader_.cluster({});
    return reader_.link_transports();
  }
};

TEST_F(ConfigurationReaderTest, ReadsAllFieldsOfTheCluster) {
  fake_corosync::change([](Cluster& cluster) {
    cluster.cmap["totem.cluster_name"] = "name";
    cluster.cmap["totem.transport"] = "udpu";
    cluster.cmap["quorum.provider"] = "provider";
  });
  const ClusterInfo expected{.cluster_name = "name", .transport = "udpu", .provider = "provider"};
  EXPECT_EQ(reader_.cluster({}).info, expected);
}

TEST_F(ConfigurationReaderTest, MissingKeysHaveCorosyncsDefaults) {
  fake_corosync::change([](Cluster& cluster) { cluster.cmap.clear(); });
  const ClusterInfo expected{.cluster_name = "", .transport = "knet", .provider = ""};
  EXPECT_EQ(reader_.cluster({}).info, expected);
}

struct WaitingCase {
  std::string name;
  std::optional<fake_corosync::CmapValue> value;
  bool expected;
};
void PrintTo(const WaitingCase& row, std::ostream* out) { *out << row.name; }

class WaitingForAllTest : public ConfigurationReaderTest,
                          public ::testing::WithParamInterface<WaitingCase> {};

TEST_P(WaitingForAllTest, IsTrueIfItsKeyIsOne) {
  if (GetParam().value) {
    fake_corosync::change([](Cluster& cluster) {
      cluster.cmap["runtime.votequorum.wait_for_all_status"] = *GetParam().value;
    });
  }
  EXPECT_EQ(reader_.cluster({}).wait_for_all_status, GetParam().expected);
}

INSTANTIATE_TEST_SUITE_P(Values, WaitingForAllTest,
                         ::testing::Values(WaitingCase{"absent", {}, false},
                                           WaitingCase{"zero", std::uint8_t{0}, false},
                                           WaitingCase{"one", std::uint8_t{1}, true},
                                           WaitingCase{"text", std::string{"1"}, false}),
                         [](const auto& row) { return row.param.name; });

TEST_F(ConfigurationReaderTest, ReadsTheNameAndTheVotesOfANode) {
  const std::map<NodeId, NodeConfiguration> expected{
      {id(1), {.name = "alpha", .configured = true, .votes = 5, .addresses = {"10.0.0.1"}}},
      {id(2), {.name = "beta", .configured = true, .votes = 6, .addresses = {"10.0.0.2"}}},
      {id(3), {.name = "gamma", .configured = true, .votes = 7, .addresses = {"10.0.0.3"}}}};
  EXPECT_EQ(reader_.cluster({}).nodes, expected);
}

// A reload changes the key, but votequorum keeps the setting that it read when corosync started. It
// also keeps it while the tie breaker is off (type 0), and may turn it on later.
TEST_F(ConfigurationReaderTest, OnlyTheKindOfATieBreakerInForceIsKnownAfterAReload) {
  const auto tie_breaker = [](bool is_reloaded, std::uint32_t type = 3) {
    fake_corosync::change([&](Cluster& cluster) {
      cluster.cmap["runtime.votequorum.atb_type"] = type;
      cluster.cmap["quorum.auto_tie_breaker_node"] = "3 1";
      if (is_reloaded) {
        cluster.cmap["config.reload_status"] = std::int32_t{1};
      }
    });
    Calls calls{Timing{}};
    return ConfigurationReader{calls}.cluster({}).rules.tie_breaker;
  };
  const TieBreaker list{.kind = TieBreaker::Kind::list, .list = {id(3), id(1)}};
  EXPECT_EQ(tie_breaker(false), list);
  EXPECT_EQ(tie_breaker(true), TieBreaker{.kind = TieBreaker::Kind::unknown});
  EXPECT_EQ(tie_breaker(true, 0), TieBreaker{.kind = TieBreaker::Kind::unknown});
  EXPECT_EQ(tie_breaker(true, 1), TieBreaker{.kind = TieBreaker::Kind::lowest});
}

TEST_F(ConfigurationReaderTest, NodesAreIdentifiedByIdAndNotByPosition) {
  fake_corosync::change([](Cluster& cluster) {
    cluster.cmap["nodelist.node.0.nodeid"] = std::uint32_t{3};
    cluster.cmap["nodelist.node.2.nodeid"] = std::uint32_t{1};
  });
  const auto nodes = reader_.cluster({}).nodes;
  EXPECT_EQ(nodes.at(id(3)).name, "alpha");
  EXPECT_EQ(nodes.at(id(1)).name, "gamma");
}

TEST_F(ConfigurationReaderTest, WithoutANameTheAddressIsTheName) {
  fake_corosync::change([](Cluster& cluster) { cluster.cmap.erase("nodelist.node.1.name"); });
  EXPECT_EQ(reader_.cluster({}).nodes.at(id(2)).name, "10.0.0.2");
}

TEST_F(ConfigurationReaderTest, AnEmptyNameCountsAsMissing) {
  fake_corosync::change([](Cluster& cluster) { cluster.cmap["nodelist.node.1.name"] = ""; });
  EXPECT_EQ(reader_.cluster({}).nodes.at(id(2)).name, "10.0.0.2");
}

TEST_F(ConfigurationReaderTest, WithoutNameAndAddressTheIdIsTheName) {
  fake_corosync::change([](Cluster& cluster) {
    cluster.cmap.erase("nodelist.node.1.name");
    cluster.cmap.erase("nodelist.node.1.ring0_addr");
  });
  EXPECT_EQ(reader_.cluster({}).nodes.at(id(2)).name, "2");
}

TEST_F(ConfigurationReaderTest, ANodeHasOneVoteByDefault) {
  fake_corosync::change(
      [](Cluster& cluster) { cluster.cmap.erase("nodelist.node.1.quorum_votes"); });
  EXPECT_EQ(reader_.cluster({}).nodes.at(id(2)).votes, 1U);
}

TEST_F(ConfigurationReaderTest, AnEntryWithoutANodeIdIsIgnored) {
  fake_corosync::change([](Cluster& cluster) { cluster.cmap.erase("nodelist.node.1.nodeid"); });
  const auto nodes = reader_.cluster({}).nodes;
  EXPECT_EQ(nodes.size(), 2U);
  EXPECT_FALSE(nodes.contains(id(2)));
}

TEST_F(ConfigurationReaderTest, TheAddressIsTheNameOfAnUnlistedNode) {
  fake_corosync::change([](Cluster& cluster) {
    cluster.cmap["runtime.members.8.ip"] = "r(0) ip(10.0.0.8) r(1) ip(10.1.0.8) ";
  });
  const NodeConfiguration expected{
      .name = "10.0.0.8", .configured = false, .votes = 1, .addresses = {"10.0.0.8"}};
  EXPECT_EQ(reader_.cluster(ids({1, 8})).nodes.at(id(8)), expected);
}

TEST_F(ConfigurationReaderTest, TheIdIsTheNameOfAnUnlistedNodeWithoutAnAddress) {
  const NodeConfiguration expected{.name = "8", .configured = false, .votes = 1};
  EXPECT_EQ(reader_.cluster(ids({8})).nodes.at(id(8)), expected);
}

TEST_F(ConfigurationReaderTest, AListedNodeIsNotSearchedAmongTheUnlistedNodes) {
  fake_corosync::change(
      [](Cluster& cluster) { cluster.cmap["runtime.members.2.ip"] = "r(0) ip(10.9.9.9) "; });
  EXPECT_EQ(reader_.cluster(ids({2})).nodes.at(id(2)).name, "beta");
}

TEST_F(ConfigurationReaderTest, MalformedKeysAreIgnored) {
  fake_corosync::change([](Cluster& cluster) {
    cluster.cmap["nodelist.node.x.nodeid"] = std::uint32_t{77};
    cluster.cmap["nodelist.node.4294967296.nodeid"] = std::uint32_t{78};
    cluster.cmap["nodelist.node.9"] = std::uint32_t{79};
    cluster.cmap["nodelist.node.100.nodeid"] = "80";
    cluster.cmap["nodelist.node.11.nodeid.nodeid"] = std::uint32_t{81};
  });
  EXPECT_EQ(reader_.cluster({}).nodes.size(), 3U);
}

TEST_F(ConfigurationReaderTest, NodesAfterEmptyEntriesAreFound) {
  fake_corosync::change([](Cluster& cluster) {
    cluster.cmap["nodelist.node.19.nodeid"] = std::uint32_t{4};
    cluster.cmap["nodelist.node.90.nodeid"] = std::uint32_t{5};
  });
  EXPECT_EQ(reader_.cluster({}).running->quorum->node_votes,
            (std::vector<std::uint32_t>{5, 6, 7, 1}));
  reader_.look_for({{"nodelist.node.90.nodeid", "5"}});
  EXPECT_TRUE(reader_.cluster({}).nodes.contains(id(5)));
}

TEST_F(ConfigurationReaderTest, TheChecksumReturnsOnceThePortCanBeObserved) {
  fake_corosync::change(
      [](Cluster& cluster) { cluster.cmap["config.reload_status"] = std::int32_t{CS_OK}; });
  const auto checksum_with = [&](std::uint16_t port) {
    (void)reader_.cluster({}, [&] { return config::Observed{.bound = {{{"10.0.0.1", port}}}}; });
    return reader_.settings().checksum;
  };
  EXPECT_EQ(checksum_with(123), std::nullopt);
  EXPECT_NE(checksum_with(5405), std::nullopt);
}

TEST_F(ConfigurationReaderTest, TheNodeListIsReadAgainOnlyWhenItChanged) {
  const auto calls_to_read = [this] {
    const std::size_t before = fake_corosync::calls("cmap_get");
    (void)reader_.cluster({});
    return fake_corosync::calls("cmap_get") - before;
  };
  const std::size_t all = calls_to_read();
  const std::size_t without_nodes = calls_to_read();
  EXPECT_LT(without_nodes + 3 * 4, all) << "three nodes with four keys each";
  fake_corosync::change([](Cluster& cluster) { cluster.cmap["nodelist.node.1.name"] = "new"; });
  EXPECT_EQ(reader_.cluster({}).nodes.at(id(2)).name, "new");
  fake_corosync::change([](Cluster& cluster) {
    cluster.cmap["runtime.votequorum.wait_for_all_status"] = std::uint8_t{1};
  });
  EXPECT_EQ(calls_to_read(), without_nodes);
  EXPECT_TRUE(reader_.cluster({}).wait_for_all_status);
}

TEST_F(ConfigurationReaderTest, ReadsEachKeyOfTheTableAndAllMembers) {
  std::vector<std::string> keys = config::totem_keys();
  for (int member = 0; member < 12; ++member) {
    keys.push_back("totem.interface.1.member." + std::to_string(member));
  }
  fake_corosync::change([&](Cluster& cluster) {
    for (const std::string& key : keys) {
      cluster.cmap[key] = "1";
    }
  });
  (void)reader_.cluster({});
  for (const std::string& key : keys) {
    EXPECT_TRUE(reader_.in_force()->loaded.contains(key)) << key;
  }
}

TEST_F(ConfigurationReaderTest, ReadsTheCommandsThatAFileNames) {
  const std::string key = "quorum.device.heuristics.exec_ping";
  fake_corosync::change([&](Cluster& cluster) { cluster.cmap[key] = "ping"; });
  (void)reader_.cluster({});
  reader_.look_for({{key, ""}});
  (void)reader_.cluster({});
  EXPECT_EQ(config::text_in(reader_.in_force()->keys, key), config::concealed(key, "ping"));
}

TEST_F(ConfigurationReaderTest, AQuorumDeviceExistsAsLongAsItHasAModel) {
  EXPECT_EQ(reader_.cluster({}).device, std::nullopt);
  fake_corosync::change([](Cluster& cluster) {
    cluster.cmap["quorum.device.model"] = "net";
    cluster.cmap["quorum.device.net.host"] = "arbiter";
    cluster.cmap["quorum.device.net.algorithm"] = "lms";
  });
  const DeviceConfiguration expected{.model = "net", .host = "arbiter", .algorithm = "lms"};
  EXPECT_EQ(reader_.cluster({}).device, expected);
  fake_corosync::change([](Cluster& cluster) { cluster.cmap["quorum.device.model"] = ""; });
  EXPECT_EQ(reader_.cluster({}).device, std::nullopt);
}

TEST_F(ConfigurationReaderTest, ReadsTheTimeoutsOfAQuorumDevice) {
  fake_corosync::change([](Cluster& cluster) {
    cluster.cmap["quorum.device.model"] = "net";
    cluster.cmap["quorum.device.net.host"] = "localhost";
    cluster.cmap["quorum.device.timeout"] = std::uint32_t{3000};
    cluster.cmap["quorum.device.sync_timeout"] = std::uint32_t{8000};
    cluster.cmap["quorum.device.heuristics.mode"] = "sync";
  });
  DeviceConfiguration expected{.model = "net",
                               .host = "localhost",
                               .timeout = 3s,
                               .sync_timeout = 8s,
                               .heuristics_timeout = 4s};
  EXPECT_EQ(reader_.cluster({}).device, expected);
  fake_corosync::change(
      [](Cluster& cluster) { cluster.cmap["quorum.device.heuristics.sync_timeout"] = "9000"; });
  expected.heuristics_timeout = 9s;
  EXPECT_EQ(reader_.cluster({}).device, expected);
}

TEST_F(ConfigurationReaderTest, TheVersionsOfTheNodesAreReadOnlyIfTheConfigurationHasOne) {
  fake_corosync::change([](Cluster& cluster) {
    cluster.cmap.erase("totem.config_version");
    cluster.cmap["runtime.members.2.config_version"] = std::uint64_t{8};
  });
  EXPECT_EQ(reader_.cluster(ids({2})).nodes.at(id(2)).version, std::nullopt);
  fake_corosync::change(
      [](Cluster& cluster) { cluster.cmap["totem.config_version"] = std::uint64_t{7}; });
  EXPECT_EQ(reader_.cluster(ids({2})).nodes.at(id(2)).version, 8U);
}

TEST_F(ConfigurationReaderTest, AQuorumDeviceMayHaveOnlyAModel) {
  fake_corosync::change([](Cluster& cluster) { cluster.cmap["quorum.device.model"] = "disk"; });
  EXPECT_EQ(reader_.cluster({}).device, DeviceConfiguration{.model = "disk"});
}

// A reload may remove lines although corosync continues to use the old values.
TEST_F(ConfigurationReaderTest, KeysThatDisappearLaterHaveNoEffect) {
  fake_corosync::change([](Cluster& cluster) { cluster.cmap["totem.transport"] = "udpu"; });
  const ClusterInfo before = reader_.cluster({}).info;
  fake_corosync::change([](Cluster& cluster) {
    for (const char* key : {"totem.cluster_name", "totem.transport", "quorum.provider"}) {
      cluster.cmap.erase(key);
    }
  });
  EXPECT_EQ(reader_.cluster({}).info, before);
}

TEST_F(ConfigurationReaderTest, AddedAndRemovedNodesAreNoticed) {
  (void)reader_.cluster({});
  fake_corosync::change([](Cluster& cluster) {
    cluster.cmap["nodelist.node.3.nodeid"] = std::uint32_t{4};
    cluster.cmap.erase("nodelist.node.0.nodeid");
  });
  const auto nodes = reader_.cluster({}).nodes;
  EXPECT_TRUE(nodes.contains(id(4)));
  EXPECT_FALSE(nodes.contains(id(1)));
}

// The reader gets the keys one by one. In between, a position may get another node.
TEST_F(ConfigurationReaderTest, AConfigurationThatChangesWhileItIsReadIsReadAgain) {
  const auto before = settings_of(reader_).checksum;
  fake_corosync::change([](Cluster& cluster) {
    cluster.cmap["totem.token"] = std::uint32_t{7};
    cluster.cmap["config.reload_status"] = std::int32_t{CS_OK};
  });
  (void)reader_.cluster({}, [] {  // after the keys were read
    fake_corosync::change([](Cluster& cluster) {
      cluster.cmap["nodelist.node.1.name"] = "new";
      cluster.cmap.erase("totem.token");
    });
    return config::Observed{};
  });
  const auto after = reader_.settings().checksum;
  EXPECT_NE(after, before);
  EXPECT_EQ(after, settings_of(ConfigurationReader{calls_}).checksum);
}

TEST_F(ConfigurationReaderTest, ReadsAllFieldsOfTheRunningConfiguration) {
  fake_corosync::change([](Cluster& cluster) {
    for (const std::string option :
         {"two_node", "last_man_standing", "auto_tie_breaker", "allow_downscale"}) {
      cluster.cmap["quorum." + option] = std::uint8_t{1};
    }
    cluster.cmap["quorum.wait_for_all"] = std::uint8_t{0};
    cluster.cmap["quorum.auto_tie_breaker_node"] = "alpha";
    cluster.cmap["quorum.expected_votes"] = std::uint32_t{20};
    cluster.cmap["quorum.device.model"] = "net";
    cluster.cmap["quorum.device.votes"] = std::uint32_t{4};
    cluster.cmap["nodelist.node.0.ring1_addr"] = "10.1.0.1";
    cluster.cmap["nodelist.node.0.ring7_addr"] = "10.7.0.1";
    cluster.cmap["totem.token"] = std::uint32_t{1000};
    cluster.cmap["totem.secauth"] = "on";
    cluster.cmap["runtime.config.totem.token"] = std::uint32_t{1650};
    cluster.cmap["runtime.config.totem.consensus"] = std::uint32_t{1980};
    cluster.cmap["config.reload_status"] = std::int32_t{CS_OK};
  });
  const RunningConfiguration expected{
      .quorum = QuorumOptions{.node_votes = {5, 6, 7},
                              .lists_this_node = true,
                              .expected_votes = 20,
                              .two_node = true,
                              .wait_for_all = false,
                              .last_man_standing = true,
                              .auto_tie_breaker = true,
                              .has_invalid_tie_breaker_node = true,
                              .allow_downscale = true,
                              .has_device = true,
                              .device_votes = 4},
      .nodes = {{.id = id(1),
                 .name = "alpha",
                 .links = {{0, "10.0.0.1"}, {1, "10.1.0.1"}, {7, "10.7.0.1"}}},
                {.id = id(2), .name = "beta", .links = {{0, "10.0.0.2"}}},
                {.id = id(3), .name = "gamma", .links = {{0, "10.0.0.3"}}}},
      .links = 3,
      .configured_token = 1000ms,
      .crypto = Crypto{.model = "nss", .cipher = "aes256", .hash = "sha256"},
      .token_timeout = 1650ms,
      .consensus_timeout = 1980ms,
      .last_reload_succeeded = true};
  EXPECT_EQ(*reader_.cluster({}).running, expected);
}

TEST_F(ConfigurationReaderTest, TheDefaultTokenFollowsFromTheOneInForce) {
  fake_corosync::change([](Cluster& cluster) {
    cluster.cmap.erase("totem.token");
    cluster.cmap["runtime.config.totem.token"] = std::uint32_t{3650};
  });
  EXPECT_EQ(reader_.cluster({}).running->configured_token, 3000ms);
  fake_corosync::change(
      [](Cluster& cluster) { cluster.cmap["totem.token_coefficient"] = std::uint32_t{150}; });
  EXPECT_EQ(reader_.cluster({}).running->configured_token, 3500ms);
}

TEST_F(ConfigurationReaderTest, KeepsWhatTheNodeListHasTwice) {
  fake_corosync::change(
      [](Cluster& cluster) { cluster.cmap["nodelist.node.2.nodeid"] = std::uint32_t{1}; });
  const ListedTwice expected{.kind = ListedTwice::Kind::id, .value = "1"};
  EXPECT_EQ(reader_.cluster({}).running->listed_twice, expected);
}

TEST_F(ConfigurationReaderTest, OnlyHostNamesGetTheAddressesOfTheFirstJoin) {
  fake_corosync::change([](Cluster& cluster) {
    cluster.cmap["nodelist.node.0.ring3_addr"] = "alpha";
    cluster.cmap["runtime.members.1.ip"] = "r(0) ip(127.0.0.1) r(1) ip(127.0.1.1) ";
  });
  using Links = std::vector<ListedLink>;
  EXPECT_EQ(reader_.cluster({}).running->nodes.at(0).links,
            (Links{{0, "10.0.0.1"}, {3, "alpha", "127.0.1.1"}}));
  fake_corosync::change([](Cluster& cluster) { cluster.cmap["nodelist.node.0.ring1_addr"] = "a"; });
  EXPECT_EQ(reader_.cluster({}).running->nodes.at(0).links,
            (Links{{0, "10.0.0.1"}, {1, "a"}, {3, "alpha"}}));
}

TEST_F(ConfigurationReaderTest, TieBreakersArePositionsInTheNodeList) {
  using Positions = std::vector<std::size_t>;
  const auto positions = [&](const char* nodes) {
    fake_corosync::change([&](Cluster& cluster) {
      cluster.cmap["nodelist.node.0.nodeid"] = std::uint32_t{9};
      cluster.cmap["quorum.auto_tie_breaker_node"] = nodes;
    });
    return reader_.cluster({}).running->quorum.value_or(QuorumOptions{}).tie_breakers;
  };
  EXPECT_EQ(positions("lowest"), Positions{1});
  EXPECT_EQ(positions("highest"), Positions{0});
  EXPECT_EQ(positions("3 7 3 9"), (Positions{2, 0}));
}

TEST_F(ConfigurationReaderTest, TheRunningConfigurationIsReadAgainOnlyWhenItChanged) {
  const auto first = reader_.cluster({}).running;
  EXPECT_EQ(&*reader_.cluster({}).running, &*first);
  fake_corosync::change(
      [](Cluster& cluster) { cluster.cmap["quorum.two_node"] = std::uint8_t{1}; });
  EXPECT_NE(reader_.cluster({}).running->quorum, first->quorum);
}

TEST_F(ConfigurationReaderTest, AfterARejectedReloadOnlyTheValuesInForceAreKnown) {
  EXPECT_NE(reader_.cluster({}).running->quorum, std::nullopt);
  fake_corosync::change([](Cluster& cluster) {
    cluster.cmap["runtime.config.totem.token"] = std::uint32_t{1650};
    cluster.cmap["totem.secauth"] = "off";
    cluster.cmap["config.reload_status"] = std::int32_t{CS_ERR_INVALID_PARAM};
  });
  const RunningConfiguration expected{.token_timeout = 1650ms, .last_reload_succeeded = false};
  EXPECT_EQ(*reader_.cluster({}).running, expected);
}

TEST_F(ConfigurationReaderTest, ALinksTransportIsUdpUnlessConfigured) {
  EXPECT_EQ(link_transports(), std::vector<std::string>(8, "udp"));
  fake_corosync::change(
      [](Cluster& cluster) { cluster.cmap["totem.interface.7.knet_transport"] = "sctp"; });
  EXPECT_EQ(link_transports().at(0), "udp");
  EXPECT_EQ(link_transports().at(7), "sctp");
}

TEST_F(ConfigurationReaderTest, ReadsAllFieldsOfTheTotemSettings) {
  fake_corosync::change([](Cluster& cluster) {
    cluster.cmap["runtime.config.totem.token"] = std::uint32_t{1650};
    cluster.cmap["runtime.config.totem.consensus"] = std::uint32_t{1980};
    cluster.cmap["totem.config_version"] = std::uint64_t{7};
  });
  const Settings& settings = settings_of(reader_);
  EXPECT_EQ(settings.token_timeout, 1650ms);
  EXPECT_EQ(settings.consensus_timeout, 1980ms);
  EXPECT_EQ(settings.version, 7U);
}

// The keys are those that corosync leaves after a reload, as in cfg.c.
TEST_F(ConfigurationReaderTest, AFailedReloadIsNoticed) {
  const auto reload = [](std::uint8_t in_progress, std::int32_t status) {
    fake_corosync::change([&](Cluster& cluster) {
      cluster.cmap["config.totemconfig_reload_in_progress"] = in_progress;
      cluster.cmap["config.reload_status"] = status;
    });
  };
  EXPECT_EQ(settings_of(reader_).last_reload_succeeded, std::nullopt) << "there was no reload yet";
  fake_corosync::change([](Cluster& cluster) {
    cluster.cmap["config.totemconfig_reload_in_progress"] = std::uint8_t{1};
  });
  EXPECT_EQ(settings_of(reader_).last_reload_succeeded, false) << "the file could not be parsed";
  reload(0, CS_OK);
  EXPECT_EQ(settings_of(reader_).last_reload_succeeded, true);
  reload(1, CS_OK);
  EXPECT_EQ(settings_of(reader_).last_reload_succeeded, false)
      << "the status is that of an earlier reload";
  reload(0, CS_ERR_INVALID_PARAM);
  EXPECT_EQ(settings_of(reader_).last_reload_succeeded, false);
  fake_corosync::change([](Cluster& cluster) {
    cluster.cmap["config.reload_error_message"] = "Failed to set knet crypto";
  });
  reload(0, CS_OK);
  EXPECT_EQ(settings_of(ConfigurationReader{calls_}).last_reload_succeeded, false)
      << "a part is not in force";
}

TEST_F(ConfigurationReaderTest, SettingsAreReadAgainOnlyWhenTheyChanged) {
  (void)settings_of(reader_);
  const auto calls = fake_corosync::calls("cmap_get");
  (void)settings_of(reader_);
  EXPECT_EQ(fake_corosync::calls("cmap_get"), calls + 1) << "one call proves that corosync answers";
  fake_corosync::change(
      [](Cluster& cluster) { cluster.cmap["runtime.config.totem.token"] = std::uint32_t{2000}; });
  EXPECT_EQ(settings_of(reader_).token_timeout, 2000ms);
}

TEST_F(ConfigurationReaderTest, TheChecksumFollowsTheConfigurationAndNotTheNode) {
  const auto set = [&](const std::string& key, const fake_corosync::CmapValue& value) {
    fake_corosync::change([&](Cluster& cluster) { cluster.cmap[key] = value; });
    return settings_of(reader_).checksum;
  };
  const auto before = settings_of(reader_).checksum;
  EXPECT_NE(before, std::nullopt);
  EXPECT_EQ(set("nodelist.local_node_pos", std::uint32_t{2}), before);
  EXPECT_EQ(set("totem.key", "secret"), before);
  EXPECT_NE(set("quorum.expected_votes", std::uint32_t{5}), before);
  fake_corosync::change([](Cluster& cluster) { cluster.cmap.erase("quorum.expected_votes"); });
  EXPECT_EQ(settings_of(reader_).checksum, before);
  EXPECT_NE(set("totem.knet_compression_level", std::int32_t{-1}), before);
}

struct CryptoCase {
  std::string name;
  std::map<std::string, std::string> configured;  // the keys below totem.
  std::optional<Crypto> expected;
};
void PrintTo(const CryptoCase& row, std::ostream* out) { *out << row.name; }

class CryptoTest : public ConfigurationReaderTest,
                   public ::testing::WithParamInterface<CryptoCase> {};

TEST_P(CryptoTest, IsReadAsCorosyncReadsIt) {
  fake_corosync::change([](Cluster& cluster) {
    for (const auto& [key, value] : GetParam().configured) {
      cluster.cmap["totem." + key] = value;
    }
  });
  EXPECT_EQ(settings_of(reader_).crypto, GetParam().expected);
}

INSTANTIATE_TEST_SUITE_P(
    Configurations, CryptoTest,
    ::testing::Values(CryptoCase{"nothing", {}, std::nullopt},
                      CryptoCase{"no_hash", {{"crypto_hash", "none"}}, std::nullopt},
                      CryptoCase{"only_a_hash",
                                 {{"crypto_hash", "sha512"}},
                                 Crypto{.model = "nss", .cipher = "unknown", .hash = "sha512"}},
                      CryptoCase{"none",
                                 {{"crypto_cipher", "none"}, {"crypto_hash", "none"}},
                                 Crypto{.model = "none", .cipher = "none", .hash = "none"}},
                      CryptoCase{"secauth_off",
                                 {{"secauth", "off"}},
                                 Crypto{.model = "none", .cipher = "none", .hash = "none"}},
                      CryptoCase{"secauth_on",
                                 {{"secauth", "on"}},
                                 Crypto{.model = "nss", .cipher = "aes256", .hash = "sha256"}},
                      CryptoCase{"all",
                                 {{"crypto_model", "openssl"},
                                  {"crypto_cipher", "aes128"},
                                  {"crypto_hash", "sha1"}},
                                 Crypto{.model = "openssl", .cipher = "aes128", .hash = "sha1"}},
                      CryptoCase{"only_signed",
                                 {{"crypto_cipher", "none"}, {"crypto_hash", "sha512"}},
                                 Crypto{.model = "nss", .cipher = "none", .hash = "sha512"}}),
    [](const auto& row) { return row.param.name; });

// Longer than any line of corosync.conf: a tool may have set the value at run time.
TEST_F(ConfigurationReaderTest, ALongTextIsReadToItsEnd) {
  const std::string provider(600, 'p');
  const std::string name(16384, 'n');
  fake_corosync::change([&](Cluster& cluster) {
    cluster.cmap["quorum.provider"] = provider;
    cluster.cmap["nodelist.node.1.name"] = name;
    cluster.cmap["runtime.members.8.ip"] = "r(0) ip(10.0.0.8) " + std::string(600, ' ');
  });
  const auto cluster = reader_.cluster(ids({8}));
  EXPECT_EQ(cluster.info.provider, provider);
  EXPECT_EQ(cluster.nodes.at(id(2)).name, name);
  EXPECT_EQ(cluster.nodes.at(id(3)).name, "gamma");
  EXPECT_EQ(cluster.nodes.at(id(8)).name, "10.0.0.8");
}

TEST_F(ConfigurationReaderTest, ALongTextInPlaceOfANumberDoesNotAffectOtherKeys) {
  const std::string text(600, '1');
  fake_corosync::change([&](Cluster& cluster) {
    cluster.cmap["nodelist.node.1.quorum_votes"] = text;
    cluster.cmap["runtime.votequorum.wait_for_all_status"] = text;
    cluster.cmap["runtime.config.totem.token"] = std::uint32_t{1650};
    cluster.cmap["totem.config_version"] = text;
  });
  const auto cluster = reader_.cluster({});
  EXPECT_FALSE(cluster.wait_for_all_status);
  EXPECT_EQ(cluster.nodes.at(id(2)).name, "beta");
  EXPECT_EQ(cluster.nodes.at(id(2)).votes, 1U);
  EXPECT_EQ(settings_of(reader_).token_timeout, 1650ms);
  EXPECT_EQ(settings_of(reader_).version, std::nullopt);
}

TEST_F(ConfigurationReaderTest, MissingTotemSettingsAreUnknown) {
  const Settings& settings = settings_of(reader_);
  EXPECT_EQ(settings.token_timeout, std::nullopt);
  EXPECT_EQ(settings.consensus_timeout, std::nullopt);
  EXPECT_EQ(settings.version, std::nullopt);
}

}  // namespace
}  // namespace corosync_exporter::watch
