// SPDX-License-Identifier: Apache-2.0
#include "model/qnetd_host.h"

#include <gtest/gtest.h>

#include <optional>
#include <string>

#include "stories.h"

namespace corosync_exporter::model {
namespace {

TEST(QnetdHostTest, AHostHasManySpellings) {
  EXPECT_TRUE(is_same_host("10.0.0.1", "10.0.0.1"));
  EXPECT_TRUE(is_same_host("Node1", "node1"));
  EXPECT_TRUE(is_same_host("node1.example.org", "node1"));
  EXPECT_TRUE(is_same_host("node1", "node1.example.org."));
  EXPECT_TRUE(is_same_host("FD00:0:0:0:0:0:0:01", "fd00::1"));
  EXPECT_TRUE(is_same_host("fe80::1%eth0", "fe80::1"));
}

TEST(QnetdHostTest, SimilarHostsDiffer) {
  EXPECT_FALSE(is_same_host("10.0.0.1", "10.0.0.10"));
  EXPECT_FALSE(is_same_host("10", "10.0.0.1"));
  EXPECT_FALSE(is_same_host("node1", "node10.example.org"));
  EXPECT_FALSE(is_same_host("node1.east.example.org", "node1.west.example.org"));
  EXPECT_FALSE(is_same_host("fd00::1", "fd00:1::"));
  EXPECT_FALSE(is_same_host("1:2:3:4:5:6:7:8::9", "1:2:3:4:5:6:7:9"));
  EXPECT_FALSE(is_same_host("", ""));
}

std::optional<NodeId> node_with_qnetd(const DeviceConfiguration& device) {
  ConfigurationRead reading = configuration(three_nodes());
  reading.nodes.at(id(3)).addresses = {"10.0.0.3", "backup3.example.org"};
  reading.device = device;
  Story story = quorate();
  story.read(reading)
      .read(LocalNodeRead{id(1)})
      .read(ReachabilityRead{
          {{id(2), {.links = {{0, link_status(true, 1397, "10.0.0.1", "10.0.0.2")}}}}}});
  return qnetd_node(View{story.state(), story.now().steady});
}

TEST(QnetdHostTest, ANodeIsFoundByItsNameAndByEachAddress) {
  const auto node_at = [](const std::string& host) {
    return node_with_qnetd({.model = "net", .host = host});
  };
  EXPECT_EQ(node_at("node2.example.org"), id(2));
  EXPECT_EQ(node_at("10.0.0.3"), id(3));
  EXPECT_EQ(node_at("backup3"), id(3));
  EXPECT_EQ(node_at("10.0.0.2"), id(2)) << "the other end of a link";
  EXPECT_EQ(node_at("10.0.0.1"), id(1)) << "this end of a link";
  EXPECT_EQ(node_at("10.0.0.4"), std::nullopt);
  EXPECT_EQ(node_with_qnetd({.model = "net", .host = "192.0.2.1", .is_this_machine = true}), id(1));
  EXPECT_EQ(node_with_qnetd({.model = "disk", .host = "node2"}), std::nullopt);
}

TEST(QnetdHostTest, ANameThatResolvesIsJudgedByItsAddresses) {
  const auto node_at = [](const std::string& host, const std::string& address) {
    return node_with_qnetd({.model = "net", .host = host, .addresses = {"192.0.2.9", address}});
  };
  EXPECT_EQ(node_at("node2.site-b.example", "192.0.2.1"), std::nullopt);
  EXPECT_EQ(node_at("backup3", "192.0.2.1"), std::nullopt);
  EXPECT_EQ(node_at("arbiter", "10.0.0.3"), id(3));
  EXPECT_EQ(node_at("node2.example.org", "10.0.0.2"), id(2));
  EXPECT_EQ(node_at("NODE2", "192.0.2.1"), id(2)) << "corosync's own name for it";
}

}  // namespace
}  // namespace corosync_exporter::model
