// SPDX-License-Identifier: Apache-2.0
// The whole watcher on a fake corosync 2.4, with its libraries. The keys are those of 2.4.6.
#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

#include "watcher_test.h"

namespace corosync_exporter::watch {
namespace {

class Corosync2Test : public WatcherTest {
 public:
  using Keys = std::map<std::string, fake_corosync::CmapValue>;

 protected:
  Corosync2Test() {
    fake_corosync::change([](fake_corosync::Cluster& cluster) {
      cluster.version = cluster.libraries = fake_corosync::Version::v2_4;
      cluster.cmap.erase("totem.transport");
      cluster.statistics.clear();
    });
  }

  static void set(const Keys& keys) {
    fake_corosync::change([&](fake_corosync::Cluster& cluster) {
      for (const auto& [key, value] : keys) {
        cluster.cmap[key] = value;
      }
    });
  }
  static void remove_node_ids() {
    fake_corosync::change([](fake_corosync::Cluster& cluster) {
      std::erase_if(cluster.cmap, [](const auto& key) { return key.first.ends_with(".nodeid"); });
    });
  }

  void start_and_settle() {
    start();
    run_until_settled();
  }
  // Waits for a complete reading that began after this call.
  void read_again() {
    const auto polls = fake_corosync::calls("corosync_cfg_local_get");
    ASSERT_TRUE(
        run_until([&] { return fake_corosync::calls("corosync_cfg_local_get") > polls + 3; }));
    run_rounds(3);
  }

  [[nodiscard]] const Present& present() const { return state_.present.value(); }
  [[nodiscard]] std::vector<NodeId> configured() const {
    std::vector<NodeId> nodes;
    for (const auto& [node, known] : state_.nodes) {
      if (known.configured) {
        nodes.push_back(node);
      }
    }
    return nodes;
  }

  static constexpr std::uint8_t off = 0;
  static constexpr std::uint8_t on = 1;
  inline static const std::string srp = "runtime.totem.pg.mrp.srp.";
  inline static const Keys reloaded{{"config.reload_in_progress", off}};
};

// ---- Members -----------------------------------------------------------------------------------

TEST_F(Corosync2Test, ASyncLastsFromVotequorumsNodeListToTheVerdict) {
  start_and_settle();
  fake_corosync::change([](fake_corosync::Cluster& cluster) {
    cluster.ring = {.nodeid = 2, .seq = 12};  // the leader has the lowest address, not id
    cluster.members = {2, 1};
  });
  fake_corosync::send_votequorum_nodelist();
  ASSERT_TRUE(run_until([&] { return is_syncing(state_); }));
  EXPECT_EQ(present().membership, (Membership{.ring = ring(2, 12), .members = ids({2, 1})}));
  fake_corosync::send_quorum_quorum();
  EXPECT_TRUE(run_until([&] { return !is_syncing(state_); }));
  EXPECT_EQ(fake_corosync::track_flags(fake_corosync::Service::quorum),
            std::vector<unsigned>{CS_TRACK_CHANGES});
}

TEST_F(Corosync2Test, ANodeThatLeavesAndReturnsWithinOneRingIsCounted) {
  set({{srp + "members.2.join_count", std::uint32_t{1}}});
  start_and_settle();
  set({{srp + "members.2.join_count", std::uint32_t{2}},
       {srp + "members.3.config_version", std::uint64_t{5}}});
  fake_corosync::form({.nodeid = 1, .seq = 16}, {1, 2, 3}, true);
  ASSERT_TRUE(run_until([&] { return state_.membership.changes == 1; }));
  EXPECT_EQ(state_.nodes.map().at(id(2)).leaves, 1U);
  EXPECT_EQ(state_.nodes.map().at(id(2)).joins, 1U);
  EXPECT_EQ(state_.nodes.map().at(id(3)).joins, 0U);
}

TEST_F(Corosync2Test, LosingTheConnectionToCmapEndsTheSubscription) {
  start_and_settle();
  fake_corosync::hang_up(fake_corosync::Service::cmap);
  ASSERT_TRUE(run_until([&] { return state_.connects == 2; }));
  EXPECT_EQ(lost_by_, failure("cmap_dispatch", "CS_ERR_LIBRARY"));
}

// ---- The node list -----------------------------------------------------------------------------

TEST_F(Corosync2Test, ANodeWithoutAnIdHasItsAddressAsId) {
  remove_node_ids();
  set({{"nodelist.node.2.ring0_addr", "192.168.0.3"}});
  start_and_settle();
  EXPECT_EQ(configured(), ids({0x0a00'0001, 0x0a00'0002, 0xc0a8'0003}));
  EXPECT_EQ(state_.nodes.map().at(id(0xc0a8'0003)).name, "gamma");
  set({{"totem.clear_node_high_bit", "yes"}});
  read_again();
  EXPECT_EQ(configured(), ids({0x0a00'0001, 0x0a00'0002, 0x40a8'0003}));
}

TEST_F(Corosync2Test, IfAnIdIsUnknownSoIsTheNodeListAndNodesHaveTheirAddressesAsNames) {
  remove_node_ids();
  set({{"nodelist.node.2.ring0_addr", "gamma.example"},
       {srp + "members.2.ip", "r(0) ip(10.0.0.2) r(1) ip(10.1.0.2) "}});
  start_and_settle();
  EXPECT_EQ(configured(), ids({}));
  EXPECT_EQ(state_.nodes.map().at(id(2)).name, "10.0.0.2");
}

TEST_F(Corosync2Test, WithUnknownIdsANodeIsMissingOnlyUntilItsEntryIsDeleted) {
  const auto is_known = [&](std::uint32_t node) {
    read_again();
    return state_.nodes.map().contains(id(node));
  };
  remove_node_ids();
  set({{"nodelist.node.0.ring0_addr", "alpha.example"}});
  start_and_settle();
  fake_corosync::form({.nodeid = 1, .seq = 16}, {1, 2}, true);
  EXPECT_TRUE(is_known(3));
  fake_corosync::change([](fake_corosync::Cluster& cluster) {
    std::erase_if(cluster.cmap,
                  [](const auto& key) { return key.first.starts_with("nodelist.node.2."); });
  });
  EXPECT_FALSE(is_known(3));
  fake_corosync::form({.nodeid = 1, .seq = 20}, {1}, false);
  EXPECT_TRUE(is_known(2));
  EXPECT_FALSE(is_known(3)) << "although votequorum still names it";
  fake_corosync::form({.nodeid = 1, .seq = 24}, {1, 3}, true);
  EXPECT_TRUE(is_known(3));
}

TEST_F(Corosync2Test, IdsAreNotDerivedIfEachNodeSetsItsOwn) {
  remove_node_ids();
  set({{"totem.nodeid", std::uint32_t{1}}});
  start_and_settle();
  EXPECT_EQ(configured(), ids({}));
}

// ---- Settings ----------------------------------------------------------------------------------

TEST_F(Corosync2Test, TheDefaultTransportIsUdp) {
  start_and_settle();
  EXPECT_EQ(state_.info.value().transport, "udp");
  const auto checksum = present().totem->settings.checksum;
  set({{"totem.transport", "udp"}});
  read_again();
  EXPECT_EQ(present().totem->settings.checksum, checksum);
}

TEST_F(Corosync2Test, AfterAReloadItsResultAndAListOfTieBreakersAreUnknown) {
  set({{"quorum.auto_tie_breaker_node", "2 3"}, {"config.totemconfig_reload_in_progress", off}});
  set(reloaded);
  start_and_settle();
  EXPECT_EQ(present().totem->settings.last_reload_succeeded, std::nullopt);
  EXPECT_EQ(present().rules.tie_breaker.kind, TieBreaker::Kind::unknown);
}

TEST_F(Corosync2Test, AReloadThatChangesNoKeyHasFailed) {
  const std::string reloads = "runtime.services.cfg.3.rx";
  set({{reloads, std::uint64_t{0}}, {"config.totemconfig_reload_in_progress", off}});
  start_and_settle();
  set({{reloads, std::uint64_t{1}}});
  read_again();
  EXPECT_EQ(present().totem->settings.last_reload_succeeded, false);
  EXPECT_EQ(present().running->last_reload_succeeded, false);
  set({{reloads, std::uint64_t{2}}, {"totem.token", std::uint32_t{2000}}});
  read_again();
  EXPECT_EQ(present().totem->settings.reloads, 2U);
  EXPECT_EQ(present().totem->settings.last_reload_succeeded, std::nullopt);
  EXPECT_FALSE(present().running->may_reload_have_failed);
}

TEST_F(Corosync2Test, OfReloadsBeforeTheConnectionOnlySomeAreKnown) {
  const auto after = [](std::uint64_t reloads) {
    set({{"runtime.services.cfg.3.rx", reloads}});
    Calls calls{Timing{}};
    const auto running = ConfigurationReader{calls}.cluster({}).running;
    return std::pair{running->last_reload_succeeded, running->may_reload_have_failed};
  };
  EXPECT_EQ(after(2), std::pair(std::optional{false}, false)) << "none has set a key";
  set(reloaded);
  EXPECT_EQ(after(1), std::pair(std::optional<bool>{}, false));
  EXPECT_EQ(after(2), std::pair(std::optional<bool>{}, true));
}

TEST_F(Corosync2Test, TheVersionsOfTheNodesHaveOtherKeys) {
  set({{"totem.config_version", std::uint64_t{4}},
       {srp + "members.3.config_version", std::uint64_t{5}}});
  Calls calls{Timing{}};
  EXPECT_EQ(ConfigurationReader{calls}.cluster(ids({3})).nodes.at(id(3)).version, 5U);
}

TEST_F(Corosync2Test, EncryptionStaysInForceIfAReloadRemovesItsKey) {
  set({{"totem.secauth", "off"}});
  start_and_settle();
  fake_corosync::change([](fake_corosync::Cluster& cluster) {
    cluster.cmap.erase("totem.secauth");
    cluster.cmap.insert(reloaded.begin(), reloaded.end());
  });
  read_again();
  EXPECT_EQ(present().totem->settings.crypto, (Crypto{"none", "none", "none"}));
}

struct Corosync2Crypto {
  std::string name;
  Corosync2Test::Keys keys;
  std::optional<Crypto> crypto;
};
void PrintTo(const Corosync2Crypto& row, std::ostream* out) { *out << row.name; }

class Corosync2CryptoTest : public Corosync2Test,
                            public ::testing::WithParamInterface<Corosync2Crypto> {};

TEST_P(Corosync2CryptoTest, FollowsItsRules) {
  set(GetParam().keys);
  start_and_settle();
  EXPECT_EQ(present().totem->settings.crypto, GetParam().crypto);
  EXPECT_EQ(present().running->crypto, GetParam().crypto);
}

INSTANTIATE_TEST_SUITE_P(
    Keys, Corosync2CryptoTest,
    ::testing::Values(
        Corosync2Crypto{"on_by_default", {}, Crypto{"nss", "aes256", "sha1"}},
        Corosync2Crypto{"secauth_on", {{"totem.secauth", "on"}}, Crypto{"nss", "aes256", "sha1"}},
        Corosync2Crypto{"secauth_off", {{"totem.secauth", "off"}}, Crypto{"none", "none", "none"}},
        Corosync2Crypto{
            "only_signed", {{"totem.crypto_cipher", "none"}}, Crypto{"nss", "none", "sha1"}},
        Corosync2Crypto{
            "other_hash", {{"totem.crypto_hash", "md5"}}, Crypto{"nss", "aes256", "md5"}},
        Corosync2Crypto{"default_after_a_reload",
                        {{"config.reload_in_progress", std::uint8_t{0}}},
                        std::nullopt},
        Corosync2Crypto{"explicit_after_a_reload",
                        {{"config.reload_in_progress", std::uint8_t{0}},
                         {"totem.crypto_cipher", "aes128"},
                         {"totem.crypto_hash", "sha256"}},
                        Crypto{"nss", "aes128", "sha256"}}),
    [](const auto& row) { return row.param.name; });

// ---- Statistics --------------------------------------------------------------------------------

TEST_F(Corosync2Test, StatisticsAreUnknownUntilCorosyncHasWrittenThem) {
  start_and_settle();
  EXPECT_EQ(present().totem->token_interval, std::nullopt) << "the key is 0 from the start";
  set({{srp + "mcast_retx", std::uint64_t{7}},
       {srp + "mtt_rx_token", std::uint32_t{31}},
       {srp + "gather_entered", std::uint64_t{2}},
       {"runtime.connections.active", std::uint64_t{9}}});
  read_again();
  const Totem& totem = *present().totem;
  EXPECT_EQ(totem.retransmits, 7U);
  EXPECT_EQ(totem.token_interval, std::chrono::milliseconds{31});
  EXPECT_EQ(totem.entered.at(TotemPhase::gather), 2U);
  EXPECT_EQ(totem.ipc_connections, 9U);
}

TEST_F(Corosync2Test, PausesAreCountedOnlyIfCorosyncRecordsThem) {
  start_and_settle();
  EXPECT_FALSE(state_.scheduling.has_value());
  set({{"runtime.config.totem.cancel_token_hold_on_retransmit", std::uint32_t{0}}});
  read_again();
  EXPECT_EQ(state_.scheduling.value().pauses, 0U);
  for (const std::uint64_t count : {1U, 2U}) {
    set({{"runtime.schedmiss.timestamp", 1'700'000'000'000 + count},
         {"runtime.schedmiss.delay", 1500.0F}});
    read_again();
    EXPECT_EQ(state_.scheduling.value().pauses, count);
    EXPECT_EQ(present().totem->pauses.at(0).lasted, std::chrono::milliseconds{1500});
  }
}

TEST_F(Corosync2Test, AReloadAddsNoRing) {
  set({{"runtime.totem.pg.mrp.rrp.0.faulty", off}});
  set(reloaded);
  for (const std::string node : {"0", "1", "2"}) {
    set({{"nodelist.node." + node + ".ring1_addr", "10.1.0." + node}});
  }
  start_and_settle();
  EXPECT_EQ(present().running->links, 1U);
  set({{"runtime.totem.pg.mrp.rrp.1.faulty", off}, {"totem.token", std::uint32_t{2000}}});
  read_again();
  EXPECT_EQ(present().running->links, 2U);
}

TEST_F(Corosync2Test, RingsAreReportedOnlyIfTheyAreRedundant) {
  set({{"runtime.totem.pg.mrp.rrp.0.faulty", off}});
  start_and_settle();
  EXPECT_EQ(present().redundant_rings, RedundantRings{});
  set({{"runtime.totem.pg.mrp.rrp.1.faulty", on}});
  read_again();
  EXPECT_EQ(present().redundant_rings,
            (RedundantRings{{.number = 0, .faulty = false}, {.number = 1, .faulty = true}}));
  EXPECT_TRUE(present().reachability.map().empty()) << "a ring names no peer";
}

}  // namespace
}  // namespace corosync_exporter::watch
