// SPDX-License-Identifier: Apache-2.0
// Each test also fails at any request that the played version lacks (WatchTest).
#include "watch/generation.h"

#include <gtest/gtest.h>

#include <cstdint>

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

TEST_F(GenerationTest, ACorosyncThatIsTooOldIsDownAndRarelyAsked) {
  play(Version::v2_2);
  Timing timing = quick();
  timing.refused_retry = never;
  start(timing);
  run_until_disconnected();
  run_rounds(30);
  EXPECT_EQ(state_.disconnected_by->error, "CS_ERR_VERSION");
  EXPECT_EQ(log_lines("the exporter needs corosync"), 1U);
  EXPECT_EQ(fake_corosync::calls("cmap_initialize"), 1U);
  EXPECT_EQ(fake_corosync::open_handles(), 0U);
}

TEST_F(GenerationTest, IsFoundAgainAfterADowngrade) {
  start();
  run_until_settled();
  for (const Version version : {Version::v3_0, Version::v2_4}) {
    fake_corosync::kill();
    run_until_disconnected();
    play(version);
    fake_corosync::start();
    ASSERT_TRUE(run_until([&] { return state_.disconnected_by->error == "CS_ERR_VERSION"; }));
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

}  // namespace
}  // namespace corosync_exporter::watch
