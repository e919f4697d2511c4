// SPDX-License-Identifier: Apache-2.0
// Stories of clusters with a given configuration.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/node_list.h"
#include "stories.h"

namespace corosync_exporter::model {

// What is left of a cluster, with votequorum's numbers.
struct Remainder {
  std::vector<NodeId> members{};
  std::uint32_t expected = 0;
  std::uint32_t required = 0;
  bool has_device_vote = false;
  bool master_wins = false;
  bool quorate = true;
};

// By default, a cluster in which no check finds anything.
struct Configured {
  QuorumOptions quorum{.node_votes = {1, 1, 1}, .lists_this_node = true, .tie_breakers = {0}};
  RunningConfiguration running{
      .links = 2,
      .configured_token = 3000ms,
      .crypto = Crypto{.model = "nss", .cipher = "aes256", .hash = "sha256"},
      .token_timeout = 3650ms,
      .consensus_timeout = 4380ms};
  std::optional<DeviceConfiguration> device{};
  std::optional<Votes> in_force{};  // if empty, the configured options are in force
  TieBreaker tie_breaker{};         // in force
  std::optional<std::uint32_t> tracked_expected{};
  std::optional<NextStart> file{};
  std::optional<Remainder> remainder{};  // if empty, all nodes are members

  Configured& nodes(std::vector<std::uint32_t> node_votes) {
    quorum.node_votes = std::move(node_votes);
    return *this;
  }
  Configured& listing(std::vector<ListedNode> entries) {
    running.nodes = std::move(entries);
    running.listed_twice = find_listed_twice(running.nodes);
    return nodes(std::vector<std::uint32_t>(running.nodes.size(), 1));
  }
  Configured& with(bool QuorumOptions::*option) {
    quorum.*option = true;
    return *this;
  }
  Configured& tie_breakers(std::vector<std::size_t> positions) {
    quorum.tie_breakers = std::move(positions);
    return *this;
  }
  Configured& wait_for_all(bool waits) {
    quorum.wait_for_all = waits;
    return *this;
  }
  Configured& expected(std::uint32_t expected_votes) {
    quorum.expected_votes = expected_votes;
    return *this;
  }
  Configured& with_device(const std::string& algorithm, std::optional<std::uint32_t> device_votes,
                          const std::string& host = "arbiter") {
    quorum.has_device = true;
    quorum.device_votes = device_votes;
    device = DeviceConfiguration{.model = "net", .host = host, .algorithm = algorithm};
    return *this;
  }
  Configured& timeouts(std::optional<std::chrono::milliseconds> configured,
                       std::chrono::milliseconds token, std::chrono::milliseconds consensus) {
    running.configured_token = configured;
    running.token_timeout = token;
    running.consensus_timeout = consensus;
    return *this;
  }
  Configured& links(std::optional<std::uint32_t> count) {
    running.links = count;
    return *this;
  }
  Configured& crypto(std::optional<Crypto> protection) {
    running.crypto = std::move(protection);
    return *this;
  }
  Configured& on_disk(NextStart next) {
    file = std::move(next);
    file->file = "/etc/corosync/corosync.conf";
    return *this;
  }
  Configured& left_with(Remainder left) {
    remainder = std::move(left);
    return *this;
  }
  Configured& still_in_force(const Votes& options) {
    in_force = options;
    return *this;
  }

  [[nodiscard]] ConfigurationRead reading() const {
    ConfigurationRead read = configuration({});
    for (std::uint32_t i = 0; i < quorum.node_votes.size(); ++i) {
      read.nodes[id(i + 1)] = {.name = "node" + std::to_string(i + 1),
                               .configured = true,
                               .votes = quorum.node_votes[i]};
    }
    read.device = device;
    read.rules.tie_breaker = tie_breaker;
    read.rules.tracked_expected = tracked_expected;
    RunningConfiguration all = running;
    all.quorum = quorum;
    read.running = all;
    return read;
  }

  [[nodiscard]] Story story() const {
    Votes all = in_force.value_or(Votes{.two_node = quorum.two_node,
                                        .wait_for_all = waits_for_all(quorum),
                                        .last_man_standing = quorum.last_man_standing,
                                        .auto_tie_breaker = quorum.auto_tie_breaker});
    std::vector<NodeId> members;
    for (std::uint32_t i = 0; i < quorum.node_votes.size(); ++i) {
      members.push_back(id(i + 1));
      all.nodes[id(i + 1)] = {.votes = quorum.node_votes[i], .qdevice = Qdevice{}};
      all.present += quorum.node_votes[i];
    }
    if (quorum.has_device) {
      const bool can_calculate = !quorum.expected_votes && all.present == members.size();
      all.qdevice = quorum.device_votes.value_or(can_calculate ? all.present - 1 : 0);
    }
    all.expected =
        std::max(quorum.expected_votes.value_or(0), all.present + all.qdevice.value_or(0));
    all.highest_expected = all.expected;
    all.required = all.two_node && members.size() <= 2 ? 1 : all.expected / 2 + 1;
    Story told = Story{}.connect();
    form(told, ring(1, 8), true, members);
    if (remainder) {
      form(told, ring(1, 12), remainder->quorate, remainder->members);
      all.expected = all.highest_expected = remainder->expected;
      all.required = remainder->required;
      all.present = remainder->has_device_vote ? all.qdevice.value() : 0;
      for (const NodeId member : remainder->members) {
        all.present += all.nodes[member].votes;
        all.nodes[member].qdevice = Qdevice{.casting_vote = remainder->has_device_vote,
                                            .master_wins = remainder->master_wins};
      }
    }
    if (file) {
      told.then(NextStartRead{*file});
    }
    return read(told, all, reading()).wait(1s);
  }
};

// A quorum device was added beside two_node, and corosync has reloaded.
inline Story misconfigured() {
  return Configured{}
      .nodes({1, 1})
      .with(&QuorumOptions::two_node)
      .with_device("ffsplit", 1)
      .timeouts(3000ms, 3000ms, 3600ms)
      .links(1)
      .still_in_force({.two_node = true})
      .on_disk({.not_compared = "Permission denied"})
      .story();
}

}  // namespace corosync_exporter::model
