// SPDX-License-Identifier: Apache-2.0
// Each test also fails at any request that the played version lacks (WatchTest).
#include "watch/generation.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <tuple>

#include "watcher_test.h"

namespace corosync_exporter::watch {
namespace {

using fake_corosync::Version;

class GenerationTest : public WatcherTest {
 protected:
  static void play(Version version) {
    fake_corosync::change([=](fake_corosync::Cluster& cluster) { cluster.version = version; });
  }
  static Generation generation_of(Version version) {
    play(version);
    Calls calls{Timing{}};
    CmapReader icmap{calls, CMAP_MAP_ICMAP};
    return find_generation(icmap);
  }
};

TEST_F(GenerationTest, EachVersionIsKnownByItsKeys) {
  EXPECT_EQ(generation_of(Version::v2_4), Generation::v2);
  EXPECT_EQ(generation_of(Version::v3_0), Generation::v3_0);
  EXPECT_EQ(generation_of(Version::v3_1_0), Generation::v3_1);
  EXPECT_EQ(generation_of(Version::v3_1_7), Generation::v3_1);
}

TEST_F(GenerationTest, KeysThatADistributionAddsDoNotMakeCorosync2Newer) {
  fake_corosync::change([](fake_corosync::Cluster& cluster) {
    cluster.cmap["runtime.services.cfg.4.rx"] = std::uint64_t{0};
    cluster.cmap["runtime.config.totem.knet_pmtud_interval"] = std::uint32_t{30};
  });
  EXPECT_EQ(generation_of(Version::v2_4), Generation::v2);
}

TEST_F(GenerationTest, IsFoundAgainWhenCorosyncIsReplaced) {
  start();
  run_until_settled();
  for (const Version version : {Version::v2_4, Version::v3_1_7, Version::v3_0, Version::v2_4}) {
    fake_corosync::kill();
    run_until_disconnected();
    play(version);
    fake_corosync::start();
    run_until_settled();
    EXPECT_EQ(state_.present->reachability.size(), version == Version::v3_1_7 ? 2U : 0U);
  }
}

TEST_F(GenerationTest, Corosync310IsAskedOnceForLinksAndNothingFails) {
  play(Version::v3_1_0);
  start();
  run_until_settled();
  ASSERT_TRUE(run_until([] { return fake_corosync::calls("corosync_cfg_local_get") > 3; }));
  EXPECT_EQ(fake_corosync::calls("corosync_cfg_node_status_get"), 1U);
  EXPECT_TRUE(state_.present->reachability.map().empty());
  EXPECT_EQ(log_lines(), 1U) << "connected";
}

class TooOldTest : public GenerationTest {
 protected:
  void expect_down_and_rarely_asked(std::string_view reason) {
    Timing timing = quick();
    timing.refused_retry = never;
    start(timing);
    run_until_disconnected();
    expect_no_handles();
    run_rounds(30);
    EXPECT_EQ(state_.disconnected_by.value_or(Failure{}).error, "CS_ERR_VERSION");
    EXPECT_EQ(log_lines(reason), 1U);
    EXPECT_EQ(log_lines(), 1U) << "it was never up";
    EXPECT_EQ(fake_corosync::calls("cmap_initialize"), 1U);
  }
  void expect_no_handles() {
    EXPECT_TRUE(run_until([] { return fake_corosync::open_handles() == 0; }));
  }
};

TEST_F(TooOldTest, Corosync22LacksKeys) {
  play(Version::v2_2);
  expect_down_and_rarely_asked("the exporter needs corosync 2.4 or newer");
}

TEST_F(TooOldTest, Corosync23SendsOtherCallbacks) {
  play(Version::v2_3);
  expect_down_and_rarely_asked("the exporter needs corosync 2.4 or newer");
}

TEST_F(TooOldTest, Corosync24WithoutAProviderReportsNoMembers) {
  play(Version::v2_4);
  fake_corosync::change([](fake_corosync::Cluster& cluster) { cluster.has_provider = false; });
  expect_down_and_rarely_asked("only with a quorum provider");
}

// The versions of corosync and of the client libraries.
class EveryMixTest : public GenerationTest,
                     public ::testing::WithParamInterface<std::tuple<Version, Version>> {
 protected:
  EveryMixTest() {
    fake_corosync::change([](fake_corosync::Cluster& cluster) {
      std::tie(cluster.version, cluster.libraries) = GetParam();
      if (cluster.version == Version::v2_4) {
        cluster.cmap["runtime.totem.pg.mrp.srp.mcast_tx"] = std::uint64_t{100};
      }
    });
  }
  static Version daemon() { return std::get<0>(GetParam()); }
  static Version older() { return std::min(daemon(), std::get<1>(GetParam())); }
};

TEST_P(EveryMixTest, FollowsQuorumAndMembers) {
  start();
  run_until_settled();
  EXPECT_EQ(state_.present->membership,
            (Membership{.ring = ring(1, 8), .members = ids({1, 2, 3})}));
  fake_corosync::form({.nodeid = 1, .seq = 12}, {1}, false);
  fake_corosync::form({.nodeid = 3, .seq = 16}, {1, 3}, true);
  ASSERT_TRUE(run_until([&] { return state_.quorum.changes == 2 && !is_syncing(state_); }));
  EXPECT_EQ(state_.present->verdict, (Verdict{.quorate = true, .ring = ring(3, 16)}));
  EXPECT_EQ(state_.membership.changes, 2U);
  const auto& nodes = state_.nodes.map();
  EXPECT_EQ(nodes.at(id(2)).leaves, 1U);
  EXPECT_EQ(nodes.at(id(2)).joins, 0U);
  EXPECT_EQ(nodes.at(id(3)).leaves, 1U);
  EXPECT_EQ(nodes.at(id(3)).joins, 1U);
  EXPECT_EQ(state_.connects, 1U);
}

TEST_P(EveryMixTest, ReadsWhatBothHaveAndGuessesNothing) {
  start();
  run_until_settled();
  const Present& present = *state_.present;
  EXPECT_EQ(present.votes->expected, 21U);
  EXPECT_EQ(state_.local_node, id(1));
  const bool has_statistics = daemon() == Version::v2_4 || older() >= Version::v3_0;
  EXPECT_EQ(present.totem->transmitted.contains(TotemMessage::multicast), has_statistics);
  EXPECT_EQ(present.totem->settings.crypto.has_value(), has_statistics);
  EXPECT_EQ(state_.scheduling.has_value(), has_statistics && daemon() >= Version::v3_1_0);
  EXPECT_EQ(present.link_statistics.size(), older() == Version::v3_1_7 ? 2U : 0U);
}

std::string name_of_mix(const ::testing::TestParamInfo<EveryMixTest::ParamType>& row) {
  const auto name = [](Version version) {
    const std::array names{"2_2", "2_3", "2_4", "3_0", "3_1_0", "3_1_7"};
    return std::string{names.at(static_cast<std::size_t>(version))};
  };
  return "corosync_" + name(std::get<0>(row.param)) + "_libraries_" + name(std::get<1>(row.param));
}

constexpr std::array watched_versions{Version::v2_4, Version::v3_0, Version::v3_1_0,
                                      Version::v3_1_7};

INSTANTIATE_TEST_SUITE_P(Versions, EveryMixTest,
                         ::testing::Combine(::testing::ValuesIn(watched_versions),
                                            ::testing::ValuesIn(watched_versions)),
                         name_of_mix);

}  // namespace
}  // namespace corosync_exporter::watch
