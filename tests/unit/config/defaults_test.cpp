// SPDX-License-Identifier: Apache-2.0
// A wrong default gives a false finding if somebody writes the right one out.
#include "config/defaults.h"

#include <gtest/gtest.h>

#include <sstream>
#include <string>

namespace corosync_exporter::config {
namespace {

// `settings` has keys and their values, between spaces.
void expect_defaults(const Keys& keys, Dialect dialect, const std::string& settings) {
  std::istringstream words{settings};
  for (std::string key, value; words >> key >> value;) {
    EXPECT_EQ(default_of(keys, key, dialect), value) << key;
  }
}

// From corosync.conf(5), and from corosync-cmapctl where that page is out of date or silent.
TEST(DefaultsTest, OfTotem) {
  expect_defaults({}, Dialect::v3, R"(
      totem.block_unlisted_ips yes        totem.cancel_token_hold_on_retransmit no
      totem.clear_node_high_bit no        totem.consensus 3600
      totem.crypto_cipher none            totem.crypto_hash none
      totem.crypto_model nss              totem.downcheck 1000
      totem.fail_recv_const 2500          totem.heartbeat_failures_allowed 0
      totem.hold 561                      totem.ip_version ipv6-4
      totem.join 50                       totem.knet_compression_level 0
      totem.knet_compression_model none   totem.knet_compression_threshold 0
      totem.knet_mtu 0                    totem.knet_pmtud_interval 30
      totem.link_mode passive             totem.max_messages 17
      totem.max_network_delay 50          totem.merge 200
      totem.miss_count_const 5            totem.netmtu 65536
      totem.secauth off                   totem.send_join 0
      totem.seqno_unchanged_const 30      totem.token 3000
      totem.token_coefficient 650         totem.token_retransmit 714
      totem.token_warning 75              totem.token_retransmits_before_loss_const 4
      totem.transport knet                totem.window_size 50)");
  expect_defaults({{"totem.transport", "udp"}}, Dialect::v3,
                  "totem.ip_version ipv4  totem.netmtu 1500");
}

TEST(DefaultsTest, OfALink) {
  expect_defaults({}, Dialect::v3, R"(
      totem.interface.1.broadcast no               totem.interface.1.knet_link_priority 1
      totem.interface.1.knet_ping_interval 750     totem.interface.1.knet_ping_timeout 1500
      totem.interface.1.knet_ping_precision 2048   totem.interface.1.knet_pong_count 2
      totem.interface.1.knet_transport udp         totem.interface.1.mcastport 5406
      totem.interface.1.ttl 1)");
}

TEST(DefaultsTest, OfCorosync2) {
  expect_defaults({}, Dialect::v2, R"(
      totem.crypto_cipher aes256              totem.crypto_hash sha1
      totem.interface.1.mcastport 5405        totem.ip_version ipv4
      totem.rrp_mode none                     totem.rrp_autorecovery_check_timeout 1000
      totem.rrp_problem_count_threshold 10    totem.rrp_problem_count_timeout 2000
      totem.secauth on                        totem.token 1000
      totem.transport udp)");
}

// From votequorum(5).
TEST(DefaultsTest, OfVotequorum) {
  expect_defaults({}, Dialect::v3, R"(
      nodelist.node.0.quorum_votes 1      quorum.allow_downscale 0
      quorum.auto_tie_breaker 0           quorum.auto_tie_breaker_node lowest
      quorum.expected_votes_tracking 0    quorum.last_man_standing 0
      quorum.two_node 0                   quorum.last_man_standing_window 10000
      quorum.votes 1                      quorum.wait_for_all 0)");
  expect_defaults({{"quorum.two_node", "1"}}, Dialect::v3, "quorum.wait_for_all 1");
}

// From corosync-qdevice(8).
TEST(DefaultsTest, OfTheQuorumDevice) {
  expect_defaults({}, Dialect::v3, R"(
      quorum.device.heuristics.mode off   quorum.device.net.algorithm ffsplit
      quorum.device.net.port 5403         quorum.device.net.tie_breaker lowest
      quorum.device.net.tls on            quorum.device.sync_timeout 30000
      quorum.device.timeout 10000)");
}

}  // namespace
}  // namespace corosync_exporter::config
