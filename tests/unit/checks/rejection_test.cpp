// SPDX-License-Identifier: Apache-2.0
// Edits of corosync.conf on the fake, before and after corosync has rejected a reload.
// tests/cluster/test_member_entries.py has a real rejection.
#include <gmock/gmock.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <format>
#include <map>
#include <memory>
#include <random>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "checks/review.h"
#include "config/keys.h"
#include "stories.h"
#include "watch/readings.h"
#include "watch_test.h"

namespace corosync_exporter::checks::rejections {
namespace {

using namespace model;
using config::Keys;
using ::testing::ContainsRegex;
using ::testing::Not;
using ::testing::StartsWith;

struct Shape {
  std::uint32_t nodes = 0;
  std::uint32_t members = 0;  // the first nodes; if they are too few, their quorum was forced
  bool is_cut_off = false;    // or else they have none
  std::uint32_t links = 0;
  bool has_dead_link = false;  // link 0, to all nodes
};

std::string key_of(std::uint32_t node, const std::string& field) {
  return config::node_prefix(node - 1) + field;
}

std::string address_of(std::uint32_t node, std::uint32_t link) {
  return std::format("10.0.{}.{}", link, node);
}

void add_node(Keys& file, std::uint32_t node, std::uint32_t links) {
  file[key_of(node, "nodeid")] = std::to_string(node);
  file[key_of(node, "name")] = std::format("node{}", node);
  for (std::uint32_t link = 0; link < links; ++link) {
    file[key_of(node, std::format("ring{}_addr", link))] = address_of(node, link);
  }
}

Keys file_of(const Shape& shape) {
  Keys file{{"totem.version", "2"},
            {"totem.cluster_name", "lab"},
            {"totem.crypto_cipher", "none"},
            {"totem.crypto_hash", "sha256"},
            {"quorum.provider", "corosync_votequorum"}};
  if (shape.nodes == 2) {
    file["quorum.two_node"] = "1";
  }
  for (std::uint32_t node = 1; node <= shape.nodes; ++node) {
    add_node(file, node, shape.links);
  }
  return file;
}

void erase_keys_with(Keys& file, const std::string& part) {
  std::erase_if(file, [&](const auto& line) { return line.first.contains(part); });
}

using Edit = void (*)(Keys&, const Shape&);
constexpr auto edits = std::to_array<Edit>({
    [](Keys& file, const Shape&) { file["totem.token"] = "5000"; },
    [](Keys& file, const Shape&) { file["totem.crypto_cipher"] = "aes256"; },
    [](Keys& file, const Shape&) { erase_keys_with(file, "ring0_addr"); },
    [](Keys& file, const Shape&) { erase_keys_with(file, "ring1_addr"); },
    [](Keys& file, const Shape& shape) {
      for (std::uint32_t node = 1; node <= shape.nodes; ++node) {
        file.erase(key_of(node, std::format("ring{}_addr", shape.links - 1)));
        file[key_of(node, "ring2_addr")] = address_of(node, shape.links - 1);
      }
    },
    [](Keys& file, const Shape&) {
      file.erase("quorum.two_node");
      file.insert({{"quorum.device.model", "net"},
                   {"quorum.device.votes", "1"},
                   {"quorum.device.net.host", "192.0.2.1"}});
    },
    [](Keys& file, const Shape&) { file.erase("quorum.two_node"); },
    [](Keys& file, const Shape& shape) { add_node(file, shape.nodes + 1, shape.links); },
    [](Keys& file, const Shape& shape) { erase_keys_with(file, key_of(shape.nodes, "")); },
    [](Keys& file, const Shape& shape) { erase_keys_with(file, key_of(shape.nodes, "ring")); },
    [](Keys& file, const Shape&) { file[key_of(2, "nodeid")] = "9"; },
    [](Keys& file, const Shape&) { file[key_of(2, "name")] = "node1"; },
    [](Keys& file, const Shape&) { file[key_of(2, "quorum_votes")] = "3"; },
});

void load(fake_corosync::Cluster& cluster, const Keys& file) {
  cluster.cmap.insert(file.begin(), file.end());
  cluster.cmap["nodelist.local_node_pos"] = std::uint32_t{0};
}

// As message_handler_req_exec_cfg_reload_config in corosync's exec/cfg.c does.
void reject(fake_corosync::Cluster& cluster, const Keys& file) {
  std::erase_if(cluster.cmap, [&](const auto& key) { return !file.contains(key.first); });
  cluster.cmap["config.reload_status"] = std::int32_t{CS_ERR_INVALID_PARAM};
}

fake_corosync::Cluster cluster_of(const Shape& shape) {
  fake_corosync::Cluster cluster{
      .local_node = 1, .ring = {.nodeid = 1, .seq = 8}, .quorate = !shape.is_cut_off};
  const bool is_pair = shape.nodes == 2;
  const std::uint32_t expected =
      is_pair || shape.is_cut_off || 2 * shape.members > shape.nodes ? shape.nodes : shape.members;
  for (std::uint32_t node = 1; node <= shape.nodes; ++node) {
    const bool is_member = node <= shape.members;
    if (is_member) {
      cluster.members.push_back(node);
      votequorum_info& info = cluster.infos[node];
      info.node_id = node;
      info.node_state = VOTEQUORUM_NODESTATE_MEMBER;
      info.node_votes = 1;
      info.node_expected_votes = info.highest_expected = expected;
      info.total_votes = shape.members;
      info.quorum = is_pair ? 1 : (expected / 2) + 1;
      info.flags = is_pair ? VOTEQUORUM_INFO_TWONODE | VOTEQUORUM_INFO_WAIT_FOR_ALL : 0;
    }
    corosync_cfg_node_status_v1& status = cluster.statuses[node];
    status.nodeid = node;
    status.reachable = is_member ? 1 : 0;
    for (std::uint32_t link = 0; link < shape.links; ++link) {
      auto& state = std::span{status.link_status}[link];
      state.enabled = 1;
      state.connected = is_member && (link != 0 || !shape.has_dead_link) ? 1 : 0;
      std::ranges::copy(address_of(1, link), std::begin(state.src_ipaddr));
      std::ranges::copy(address_of(node, link), std::begin(state.dst_ipaddr));
    }
  }
  load(cluster, file_of(shape));
  return cluster;
}

// The readings of an exporter, without its threads.
class Exporter {
 public:
  explicit Exporter(const Shape& shape) {
    for (std::uint32_t node = 1; node <= shape.members; ++node) {
      request_.voters.push_back(id(node));
    }
    form(story_.connect(), ring(1, 8), !shape.is_cut_off, request_.voters);
  }

  Review review_with(const Keys& keys) {
    config::File file{.path = usual_corosync_conf, .parsed = {.keys = keys}};
    for (const auto& [key, value] : keys) {
      if (key.ends_with("_addr")) {
        file.hosts[value] = {value};
      }
    }
    request_.file = std::make_shared<const config::File>(std::move(file));
    readings_.read(request_, current_moment().steady,
                   [&](const Event& event) { story_.then(event); });
    story_.pass_tokens();
    return review_of(View{story_.state(), story_.now().steady}, {}).value();
  }

 private:
  watch::Calls calls_{watch::Timing{.call_limit = std::chrono::hours{1}}};
  watch::Drain drain_;
  watch::Readings readings_{calls_, drain_, {.totem = false, .client_queues = false}, {}};
  watch::Request request_{.has_provider = true, .urgent = true};
  Story story_;
};

std::string advice_in(const Review& review) {
  std::string all;
  for (const Finding& finding : review.findings) {
    all += std::format("{}: {}\n", finding.check, finding.advice);
  }
  return all;
}

enum class Reload : std::uint8_t { withheld, cautioned, plain };

Reload reload_in(const Review& review) {
  if (!advice_in(review).contains("corosync-cfgtool -R")) {
    return Reload::withheld;
  }
  return review.caution.empty() ? Reload::plain : Reload::cautioned;
}

void expect_that_it_cannot_judge(const Review& review) {
  const auto says_so = StartsWith("Corosync has rejected the last reload, so this card cannot");
  EXPECT_THAT(review.caution, says_so);
  for (const Finding& finding : review.findings) {
    EXPECT_THAT(finding.advice, says_so);
    EXPECT_THAT(finding.advice, Not(ContainsRegex("cfgtool|(and|Next,|Then) reload")));
  }
}

class Seeded {
 public:
  explicit Seeded(std::uint32_t seed) : random_{seed} {}

  Shape shape() {
    Shape shape{.nodes = 2 + below(3), .links = 1 + below(2)};
    shape.members = below(2) == 0 ? shape.nodes : 1 + below(shape.nodes);
    shape.has_dead_link = shape.links == 2 && below(2) == 0;
    return shape;
  }

  Keys edited_file(const Shape& shape) {
    Keys file = file_of(shape);
    for (std::uint32_t left = 1 + below(2); left > 0; --left) {
      edits.at(below(edits.size()))(file, shape);
    }
    return file;
  }

 private:
  std::uint32_t below(std::uint32_t limit) { return static_cast<std::uint32_t>(random_() % limit); }

  std::mt19937 random_;
};

using RejectionTest = watch::WatchTest;

TEST_F(RejectionTest, NoEditGetsAReloadUntilOneHasSucceeded) {
  std::map<Reload, int> counts;
  for (std::uint32_t seed = 1; seed <= 60 && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    Seeded seeded{seed};
    const Shape shape = seeded.shape();
    const Keys file = seeded.edited_file(shape);
    const Keys rejected = seed % 2 == 0 ? seeded.edited_file(shape) : file_of(shape);
    fake_corosync::reset(cluster_of(shape));

    Exporter exporter{shape};
    const Review before = exporter.review_with(file);
    ++counts[reload_in(before)];

    fake_corosync::change([&](auto& cluster) { reject(cluster, rejected); });
    expect_that_it_cannot_judge(exporter.review_with(file));
    expect_that_it_cannot_judge(Exporter{shape}.review_with(file));

    fake_corosync::change([&](auto& cluster) {
      load(cluster, file_of(shape));
      cluster.cmap["config.reload_status"] = std::int32_t{CS_OK};
    });
    const Review after = exporter.review_with(file);
    EXPECT_EQ(after.caution, before.caution);
    EXPECT_EQ(reload_in(after), reload_in(before));
  }
  for (const Reload kind : {Reload::withheld, Reload::cautioned, Reload::plain}) {
    EXPECT_GE(counts[kind], 3) << "too few edits of the kind " << static_cast<int>(kind);
  }
}

// Expects the caution before all that could be taken for a step, or nowhere.
void expect_caution_about_forcing(const Review& review, bool is_due) {
  if (!is_due) {
    EXPECT_THAT(review.caution + advice_in(review), Not(ContainsRegex("no quorum\\.|Forcing")));
    return;
  }
  const auto finding = std::ranges::find(review.findings, "restart_changes", &Finding::check);
  ASSERT_NE(finding, review.findings.end());
  const std::string after_rejection = review.is_complete ? "" : review.caution + " ";
  EXPECT_THAT(finding->advice, AllOf(StartsWith(after_rejection + "This node has no quorum."),
                                     ContainsRegex("\"Starts\".*\"Forcing\".*or apply it")));
}

TEST_F(RejectionTest, OnlyANodeWithoutQuorumIsWarnedOfAFileThatCanForceOne) {
  const Shape cut_off{.nodes = 3, .members = 1, .is_cut_off = true, .links = 1};
  const Keys unedited = file_of(cut_off);
  const auto with = [&](const std::string& key, const std::string& value) {
    Keys file = unedited;
    file[key] = value;
    return file;
  };
  Keys alone = unedited;
  erase_keys_with(alone, key_of(2, ""));
  erase_keys_with(alone, key_of(3, ""));
  const std::vector<std::pair<Keys, bool>> files{{alone, true},
                                                 {with(key_of(1, "quorum_votes"), "3"), true},
                                                 {with("totem.token", "5000"), false},
                                                 {unedited, false}};
  for (const Shape& shape :
       {cut_off, Shape{.nodes = 3, .members = 1, .links = 1},
        Shape{.nodes = 3, .members = 2, .links = 1}, Shape{.nodes = 3, .members = 3, .links = 1}}) {
    // The rejection of the second file has deleted the other nodes from cmap.
    for (const Keys& rejected : {unedited, alone}) {
      fake_corosync::reset(cluster_of(shape));
      Exporter exporter{shape};
      for (const bool is_rejected : {false, true}) {
        int number = 0;
        for (const auto& [file, can_force] : files) {
          SCOPED_TRACE(std::format("file {}, {} members, cut off: {}, rejected: {}", ++number,
                                   shape.members, shape.is_cut_off, is_rejected));
          const Review review = exporter.review_with(file);
          EXPECT_EQ(review.is_complete, !is_rejected);
          expect_caution_about_forcing(review, can_force && shape.is_cut_off);
        }
        fake_corosync::change([&](auto& cluster) { reject(cluster, rejected); });
      }
    }
  }
}

}  // namespace
}  // namespace corosync_exporter::checks::rejections
