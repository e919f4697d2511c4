// SPDX-License-Identifier: Apache-2.0
#include "config/configuration_checksum.h"

#include <gtest/gtest.h>

#include <ostream>

namespace corosync_exporter::config {
namespace {

using Values = Keys;

std::uint64_t sum(const Values& values) { return checksum_of(values, Dialect::v3); }

Values two_nodes() {
  return {{"totem.version", "2"},
          {"totem.cluster_name", "production"},
          {"totem.token", "1000"},
          {"runtime.config.totem.token", "1000"},
          {"runtime.config.totem.join", "50"},
          {"quorum.provider", "corosync_votequorum"},
          {"nodelist.node.0.nodeid", "1"},
          {"nodelist.node.0.ring0_addr", "10.0.0.1"},
          {"nodelist.node.1.nodeid", "2"},
          {"nodelist.node.1.ring0_addr", "10.0.0.2"}};
}

Values with(Values values, const Values& changes) {
  for (const auto& [key, value] : changes) {
    values[key] = value;
  }
  return values;
}

struct ChecksumCase {
  std::string name;
  Values values;
};
void PrintTo(const ChecksumCase& row, std::ostream* out) { *out << row.name; }

class SameChecksumTest : public ::testing::TestWithParam<ChecksumCase> {};

TEST_P(SameChecksumTest, IgnoresDifferencesWithoutEffect) {
  EXPECT_EQ(sum(GetParam().values), sum(two_nodes()));
}

INSTANTIATE_TEST_SUITE_P(
    Configurations, SameChecksumTest,
    ::testing::Values(ChecksumCase{"nodes_in_another_order",
                                   with(two_nodes(), {{"nodelist.node.0.nodeid", "2"},
                                                      {"nodelist.node.0.ring0_addr", "10.0.0.2"},
                                                      {"nodelist.node.1.nodeid", "1"},
                                                      {"nodelist.node.1.ring0_addr", "10.0.0.1"}})},
                      ChecksumCase{"defaults_spelled_out",
                                   with(two_nodes(), {{"totem.transport", "knet"},
                                                      {"totem.crypto_cipher", "none"},
                                                      {"totem.interface.0.knet_transport", "udp"},
                                                      {"nodelist.node.1.quorum_votes", "1"},
                                                      {"quorum.two_node", "0"}})},
                      ChecksumCase{"settings_that_corosync_does_not_know",
                                   with(two_nodes(), {{"totem.novel", "1"},
                                                      {"totem.interface.0.novel", "1"},
                                                      {"totem.interface.0.member.novel", "1"},
                                                      {"runtime.config.totem.novel", "1"}})},
                      ChecksumCase{"a_value_in_force_spelled_out",
                                   with(two_nodes(), {{"totem.join", "50"}})}),
    [](const auto& row) { return row.param.name; });

class OtherChecksumTest : public ::testing::TestWithParam<ChecksumCase> {};

TEST_P(OtherChecksumTest, ShowsDifferencesWithAnEffect) {
  EXPECT_NE(sum(GetParam().values), sum(two_nodes()));
}

INSTANTIATE_TEST_SUITE_P(
    Configurations, OtherChecksumTest,
    ::testing::Values(
        ChecksumCase{"timeout", with(two_nodes(), {{"runtime.config.totem.token", "2000"}})},
        ChecksumCase{"name", with(two_nodes(), {{"totem.cluster_name", "productio"}})},
        ChecksumCase{"addresses_swapped",
                     with(two_nodes(), {{"nodelist.node.0.ring0_addr", "10.0.0.2"},
                                        {"nodelist.node.1.ring0_addr", "10.0.0.1"}})},
        ChecksumCase{"votes", with(two_nodes(), {{"nodelist.node.1.quorum_votes", "2"}})},
        ChecksumCase{"port", with(two_nodes(), {{"totem.interface.0.mcastport", "5415"}})},
        ChecksumCase{"uuid", with(two_nodes(), {{"totem.cluster_uuid", "8a1c"}})},
        ChecksumCase{"member", with(two_nodes(), {{"totem.interface.1.member.0", "10.1.0.1"}})},
        ChecksumCase{"flag", with(two_nodes(), {{"quorum.two_node", "1"}})}),
    [](const auto& row) { return row.param.name; });

TEST(ConfigurationChecksumTest, KeysThatCorosyncSetsForUdpAreIgnored) {
  const Values udp = with(two_nodes(), {{"totem.transport", "udp"}});
  EXPECT_EQ(sum(udp), sum(with(udp, {{"totem.interface.0.mcastport", "5405"},
                                     {"totem.interface.0.mcastaddr", "239.192.82.76"}})));
}

TEST(ConfigurationChecksumTest, NodeIdsThatCorosyncMayHaveGeneratedAreIgnored) {
  for (const char* transport : {"udp", "udpu"}) {
    const Values made = with(two_nodes(), {{"totem.transport", transport}});
    Values without = made;
    std::erase_if(without, [](const auto& entry) { return entry.first.ends_with(".nodeid"); });
    EXPECT_EQ(sum(made), sum(without)) << transport;
  }
}

TEST(ConfigurationChecksumTest, FitsADoubleAndIsTheSameEverywhere) {
  EXPECT_EQ(sum({{"quorum.provider", "x"}}), 75404459819366U);
  EXPECT_LT(sum(two_nodes()), std::uint64_t{1} << 48);
}

TEST(ConfigurationChecksumTest, TheLinkModeCountsOnlyIfItIsNotTheDefault) {
  const Values proxmox = with(two_nodes(), {{"totem.ip_version", "ipv4-6"}});
  EXPECT_EQ(sum(with(proxmox, {{"totem.link_mode", "passive"}})), sum(proxmox));
  EXPECT_NE(sum(with(proxmox, {{"totem.link_mode", "active"}})), sum(proxmox));
}

// A change would fire CorosyncConfigsDiffer while the exporters of a cluster are upgraded.
TEST(ConfigurationChecksumTest, TheFilesOfPcsAndProxmoxKeepTheirChecksums) {
  EXPECT_EQ(sum(with(two_nodes(), {{"totem.transport", "knet"},
                                   {"totem.crypto_cipher", "aes256"},
                                   {"totem.crypto_hash", "sha256"}})),
            129748765147299U);
  EXPECT_EQ(sum(with(two_nodes(), {{"totem.secauth", "on"},
                                   {"totem.ip_version", "ipv4-6"},
                                   {"totem.link_mode", "passive"}})),
            18065464348407U);
}

TEST(ConfigurationChecksumTest, KeysThatAreSecretOrDifferPerNodeAreIgnored) {
  for (const char* key :
       {"totem.nodeid", "totem.key", "totem.keyfile", "totem.interface.0.bindnetaddr",
        "runtime.config.totem.interface.0.knet_ping_timeout", "runtime.config.totem.knet_mtu"}) {
    EXPECT_FALSE(is_compared(key)) << key;
  }
  for (const char* key : {"nodelist.node.0.nodeid", "totem.token", "runtime.config.totem.token",
                          "totem.interface.0.mcastport"}) {
    EXPECT_TRUE(is_compared(key)) << key;
  }
}

}  // namespace
}  // namespace corosync_exporter::config
