// SPDX-License-Identifier: Apache-2.0
// Compares the status of each story byte by byte, as JSON and as a page. With UPDATE_GOLDEN=1 in
// the environment, it writes the files instead, and git shows the changes.

#include <gtest/gtest.h>
#include <pthread.h>
#include <unistd.h>

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <iterator>
#include <optional>
#include <ostream>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "golden.h"
#include "print_model.h"
#include "status/json.h"
#include "status/page.h"
#include "stories.h"
#include "stories_configured.h"

namespace corosync_exporter::status {

using namespace model;

namespace {

// UDP unicast: there are no links, and nodes have no names.
Story udpu() {
  Story story = Story{}.connect();
  form(story, ring(1, 8), true, ids({1, 2, 3}));
  ConfigurationRead reading =
      configuration({{id(1), {.name = "10.77.0.1", .configured = true, .votes = 1}},
                     {id(2), {.name = "10.77.0.2", .configured = true, .votes = 1}},
                     {id(3), {.name = "10.77.0.3", .configured = true, .votes = 1}}});
  reading.info.transport = "udpu";
  return story.read(VotesRead{votes(3, ids({1, 2, 3}))})
      .read(reading)
      .read(LocalNodeRead{id(1)})
      .wait(1s);
}

// A large cluster with many missing nodes.
Story many_nodes(std::uint32_t count) {
  Story story = Story{}.connect();
  std::map<NodeId, NodeConfiguration> nodes;
  std::vector<NodeId> everybody;
  std::vector<NodeId> some;
  Votes of_all{.expected = count,
               .highest_expected = count,
               .present = count * 3 / 4,
               .required = count / 2 + 1};
  for (std::uint32_t i = 1; i <= count; ++i) {
    everybody.push_back(id(i));
    if (i % 4 != 0) {
      some.push_back(id(i));
    }
    nodes[id(i)] = {.name = "node" + std::to_string(i), .configured = true, .votes = 1};
    of_all.nodes[id(i)] = {.votes = 1, .qdevice = std::nullopt};
  }
  form(story, ring(1, 8), true, everybody).read(configuration(nodes)).wait(2s);
  std::vector<NodeId> left;
  std::ranges::set_difference(everybody, some, std::back_inserter(left));
  form(story, ring(1, 12), true, some, {}, left).read(VotesRead{of_all});
  return story.read(configuration(nodes)).read(LocalNodeRead{id(1)}).wait(1s);
}

// The kinds of changes that the other stories lack: with and without names, for one node or more.
Story everything_happened() {
  Story story = qdevice();
  const auto reads_device = [&](bool votes, std::uint32_t expected) {
    Votes read{.expected = expected,
               .highest_expected = expected,
               .present = votes ? 3U : 2U,
               .required = 3,
               .qdevice = 1};
    for (const NodeId node : ids({1, 2})) {
      read.nodes[node] = {
          .votes = 1,
          .qdevice = Qdevice{.registered = true, .alive = votes, .casting_vote = votes}};
    }
    story.wait(1s).read(VotesRead{read});
  };
  reads_device(true, 4);
  reads_device(false, 4);
  reads_device(true, 5);

  const auto reads_links = [&](bool first, bool second, std::uint32_t mtu_bytes = 1397) {
    const auto link = [&](bool connected) {
      return link_status(connected, mtu_bytes, "10.0.0.1", "10.0.0.2");
    };
    story.wait(1s).read(ReachabilityRead{
        {{id(2), {.reachable = first || second, .links = {{0, link(first)}, {1, link(second)}}}}}});
  };
  reads_links(true, true);
  reads_links(true, false);
  reads_links(false, false);
  reads_links(true, true);
  reads_links(true, true, 945);
  reads_links(true, true);

  story.wait(1s).then(ReadingFailed{
      .source = Source::cfg, .failure = failure("corosync_cfg_local_get", "CS_ERR_TRY_AGAIN")});
  story.wait(1s).read(LocalNodeRead{id(1)});
  Totem troubled = totem();
  story.read(TotemRead{troubled}).wait(1s);
  troubled.retransmits.value() += 500;
  troubled.network_fault = true;
  troubled.settings.last_reload_succeeded = false;
  troubled.settings.crypto = Crypto{.model = "none", .cipher = "none", .hash = "none"};
  troubled.pauses = {{.at = story.now().system, .lasted = 1345678us}};
  story.then(ClientsSeen{{.stuck = {{4711, 4s}}, .behind = {{4712, 2624}}}});
  return story.read(TotemRead{troubled}).wait(1s);
}

// Corosync on this node ends and restarts repeatedly.
Story crash_loop() {
  Story story = quorate();
  for (std::uint64_t round = 0; round < 5; ++round) {
    story.wait(10s).disconnect().wait(250ms).then(ConnectFailed{not_running()});
    story.wait(2s).connect();
    form(story, ring(1, 20 + 8 * round), false, ids({1}));
    form(story.wait(3s), ring(1, 24 + 8 * round), true, ids({1, 2, 3}), ids({2, 3}));
    read(story, votes(3, ids({1, 2, 3})));
  }
  return story.wait(1s);
}

// 64 nodes with eight links to each. `changes_a_poll` links change at each poll; without a value,
// it is half of them.
Story flapping_links(std::optional<std::uint32_t> changes_a_poll) {
  constexpr std::uint32_t all = 63 * 8;
  Story story = Story{}.connect();
  std::map<NodeId, NodeConfiguration> nodes;
  std::vector<NodeId> everybody;
  for (std::uint32_t i = 1; i <= 64; ++i) {
    everybody.push_back(id(i));
    nodes[id(i)] = {.name = "node" + std::to_string(i) + ".example.org", .configured = true};
  }
  form(story, ring(1, 8), true, everybody).read(configuration(nodes)).read(LocalNodeRead{id(1)});
  std::vector<bool> connected(all);
  std::mt19937 engine{1};
  const auto link_of = [](std::uint32_t i) {
    return LinkId{id(2 + i / 8), static_cast<LinkNumber>(i % 8)};
  };
  for (int poll = 0; poll < 260; ++poll) {
    for (std::uint32_t i = 0; i < changes_a_poll.value_or(all / 2); ++i) {
      connected[engine() % all].flip();
    }
    ReachabilityRead links;
    for (std::uint32_t i = 0; i < all; ++i) {
      const auto& [node, number] = link_of(i);
      links.nodes[node].links[number] = {
          .enabled = true, .connected = connected[i], .mtu_bytes = 1397};
    }
    story.wait(5s).read(links);
  }
  LinkStatisticsRead statistics;
  for (std::uint32_t i = 0; i < all; ++i) {
    statistics.links[link_of(i)] = {
        .latency = 12345us, .latency_max = 123456us, .downs = 500, .ups = 500};
  }
  return story.read(statistics);
}

Story failed_votes() {
  return quorate()
      .then(ReadingFailed{.source = Source::votequorum,
                          .failure = failure("votequorum_getinfo", "CS_ERR_TRY_AGAIN")})
      .wait(1s);
}

Story busy_from_the_start() {
  Story story = Story{}.connect();
  form(story, ring(1, 8), true, ids({1, 2, 3}));
  for (const Source source : {Source::votequorum, Source::cmap, Source::cfg}) {
    story.then(ReadingInterrupted{.source = source});
  }
  return story.wait(1s);
}

Story hostile_page() {
  Story story = Story{}.connect();
  story.node_list({.ring = ring(1, 8), .members = ids({1, 2, 3})}).verdict(true, ring(1, 8));
  ConfigurationRead reading = configuration({
      {id(1), {.name = "<img src=x onerror=alert(1)>", .configured = true}},
      {id(2), {.name = "</main><script>alert(2)</script>\" onload='alert(3)", .configured = true}},
      {id(3), {.name = "{{nonce}}&lt;" + std::string(300, 'x'), .configured = true}},
      {id(4), {.name = "not \xff UTF-8", .configured = true}},
  });
  reading.info = {.cluster_name = "</title><b>", .transport = "<i>", .provider = "a&b"};
  story.read(reading).read(LocalNodeRead{id(1)});
  return story.node_list({.ring = ring(1, 12), .members = ids({1}), .left = ids({2, 3})})
      .then(ReadingFailed{.source = Source::cfg,
                          .failure = {.call = "<u>", .error = "\"<s>\"", .detail = "'<q>'"}})
      .wait(1s);
}

// Node 1 is cut off, and somebody has run `corosync-quorumtool -e 1` on it.
Story forced() {
  Story story = Story{}.connect();
  form(story, ring(1, 12), true, ids({1}));
  Votes alone = votes(1, ids({1}));
  alone.expected = alone.highest_expected = alone.required = 1;
  return read(story, alone, configuration(three_nodes())).wait(1s);
}

// A fourth node was added, but this node has missed the new corosync.conf.
Story unknown_member() {
  Story story = Story{}.connect();
  form(story, ring(1, 12), true, ids({1, 2, 3, 4}));
  Votes four = votes(4, ids({1, 2, 3, 4}));
  four.expected = four.highest_expected = 4;
  four.required = 3;
  auto nodes = three_nodes();
  nodes[id(4)] = {.name = "10.0.0.4"};
  return read(story, four, configuration(nodes)).wait(1s);
}

struct GoldenStatus {
  std::string name;
  Story story;
};
void PrintTo(const GoldenStatus& row, std::ostream* out) { *out << row.name; }

Status shown(const Story& story) {
  return status_of({.state = story.state(),
                    .timeline = std::make_shared<const Timeline>(story.timeline()),
                    .generation = 29},
                   story.now());
}

std::string json(const Story& story) { return status_json(shown(story), "1.2.3", "abc1234"); }

std::string page(const Story& story) {
  return status_page(shown(story),
                     {.nonce = "0123", .version = "1.2.3", .metrics_path = "/metrics"});
}

// The part that differs between pages; the frame is in status.html.
std::string content(const Story& story) {
  const std::string text = page(story);
  std::string main = text.substr(text.find("<main"), text.find("</main>") - text.find("<main"));
  for (const char* block : {"<section", "<tr", "<li", "</tr", "</ol", "<dl", "<rect"}) {
    for (std::size_t at = 0; (at = main.find(block, at)) != std::string::npos; at += 2) {
      main.insert(at, "\n");
    }
  }
  return main + "\n";
}

class GoldenStatusTest : public ::testing::TestWithParam<GoldenStatus> {};

TEST_P(GoldenStatusTest, TheJsonHasTheSameBytes) {
  expect_golden(json(GetParam().story), GetParam().name + ".json");
}

TEST_P(GoldenStatusTest, ThePageHasTheSameBytes) {
  expect_golden(content(GetParam().story), GetParam().name + ".html");
}

INSTANTIATE_TEST_SUITE_P(
    Statuses, GoldenStatusTest,
    ::testing::Values(
        GoldenStatus{"never_connected", never_connected()},
        GoldenStatus{"refused", Story{}.then(ConnectFailed{refused})},
        GoldenStatus{"quorate", quorate()}, GoldenStatus{"links_and_totem", links_and_totem()},
        GoldenStatus{"not_quorate", not_quorate()},
        GoldenStatus{"sync_in_progress", sync_in_progress()},
        GoldenStatus{"unsettled", unsettled()}, GoldenStatus{"no_provider", no_provider()},
        GoldenStatus{"udpu", udpu()}, GoldenStatus{"ring_faulty", ring_faulty()},
        GoldenStatus{"qdevice", qdevice()}, GoldenStatus{"device_absent", device_absent()},
        GoldenStatus{"device_stopped", device_stopped()},
        GoldenStatus{"waiting_for_all", waiting_for_all()},
        GoldenStatus{"tie_breaker", tie_breaker()},
        GoldenStatus{"cut_off_with_wait_for_all", cut_off_with_wait_for_all()},
        GoldenStatus{"misconfigured", misconfigured()}, GoldenStatus{"shrunk", shrunk()},
        GoldenStatus{"forced", forced()}, GoldenStatus{"unknown_member", unknown_member()},
        GoldenStatus{"clock_stepped", clock_stepped()},
        GoldenStatus{"no_cluster_name", no_cluster_name()},
        GoldenStatus{"mtu_fallen", mtu_fallen()}, GoldenStatus{"stale", stale()},
        GoldenStatus{"busy", busy(20s)}, GoldenStatus{"busy_for_a_moment", busy(5s)},
        GoldenStatus{"busy_from_the_start", busy_from_the_start()},
        GoldenStatus{"disconnected", disconnected()},
        GoldenStatus{"failed_reading", failed_reading()},
        GoldenStatus{"failed_votes", failed_votes()},
        GoldenStatus{"everything_happened", everything_happened()},
        GoldenStatus{"crash_loop", crash_loop()}, GoldenStatus{"many_nodes", many_nodes(80)},
        GoldenStatus{"hostile_page", hostile_page()}),
    [](const auto& row) { return row.param.name; });

// ---- What golden files cannot show -------------------------------------------------------------

TEST(StatusPageTest, NamesCannotAddMarkup) {
  const std::string text = page(hostile_page());
  for (const char* markup : {"<img", "<script>", "</main><", "</title><b", "<i>", "<u>", "<s>",
                             "<q>", "onload='", "<for", "' onload"}) {
    EXPECT_EQ(text.find(markup), std::string::npos) << markup;
  }
  EXPECT_NE(text.find("&lt;img src=x onerror=alert(1)&gt;"), std::string::npos);
  EXPECT_NE(text.find("{{nonce}}&amp;lt;xxx"), std::string::npos) << "a name is no placeholder";
}

TEST(StatusPageTest, FoldsAllButThreeWarningsOfAKind) {
  Story story = Story{}.connect();
  form(story, ring(1, 8), true, ids({1, 2, 3, 4, 5, 6}));
  ReachabilityRead reading;  // a switch is down
  for (const NodeId node : ids({2, 3, 4, 5, 6})) {
    reading.nodes[node] = {.reachable = true,
                           .links = {{0, {.enabled = true, .connected = true}},
                                     {1, {.enabled = true, .connected = false}}}};
  }
  story.read(LocalNodeRead{id(1)}).read(reading).wait(1s);
  ASSERT_EQ(shown(story).warnings.size(), 10U);
  const std::string html = page(story);
  EXPECT_NE(html.find("<details><summary>4 more</summary>"), std::string::npos) << html;
}

TEST(StatusPageTest, AllPlaceholdersAreReplaced) {
  EXPECT_EQ(page(quorate()).find("{{"), std::string::npos);
}

// In a split cluster, people must look at the other side before they act.
TEST(StatusPageTest, SaysIfTheMissingNodesMayHaveQuorum) {
  const auto says = [](bool is_quorate, const std::vector<NodeId>& members, Votes votes,
                       const std::string& hint) {
    Story story = Story{}.connect();
    form(story, ring(1, 12), is_quorate, members);
    story.read(VotesRead{std::move(votes)}).read(configuration(three_nodes()));
    return page(story).find(hint) != std::string::npos;
  };
  const Votes two_node{.expected = 2, .present = 1, .required = 1, .two_node = true};
  EXPECT_TRUE(says(true, ids({1, 2}), two_node, "It may have quorum, too"));
  Votes half{.expected = 4, .present = 2, .required = 3, .auto_tie_breaker = true};
  EXPECT_TRUE(says(false, ids({1, 2}), half, "It may have quorum: look at its page"));
  half.auto_tie_breaker = false;
  EXPECT_FALSE(says(false, ids({1, 2}), half, "It may have quorum"));
}

// The first `here` nodes have no quorum, and miss the others.
bool points_to_the_missing(Configured cluster, std::uint32_t here, std::uint32_t expected,
                           bool has_device_vote = false) {
  Remainder left{.expected = expected,
                 .required = expected / 2 + 1,
                 .has_device_vote = has_device_vote,
                 .quorate = false};
  for (std::uint32_t node = 1; node <= here; ++node) {
    left.members.push_back(id(node));
  }
  return page(cluster.left_with(std::move(left)).story()).contains("may have quorum: look at");
}

// After a start, votequorum adds the votes of the device only to those of the nodes that it sees.
TEST(StatusPageTest, TheMissingNodesMayHaveTheDeviceEvenIfThisNodeHasNeverSeenThem) {
  for (std::uint32_t nodes = 2; nodes <= 9; ++nodes) {
    for (std::uint32_t here = 1; here < nodes; ++here) {
      SCOPED_TRACE(testing::Message{} << here << " of " << nodes);
      const Configured plain = Configured{}.nodes(std::vector<std::uint32_t>(nodes, 1));
      const Configured ffsplit = Configured{plain}.with_device("ffsplit", 1);
      const Configured lms = Configured{plain}.with_device("lms", nodes - 1);
      EXPECT_EQ(points_to_the_missing(plain, here, nodes), 2 * here < nodes);
      for (const std::uint32_t expected : {nodes, nodes + 1}) {
        EXPECT_EQ(points_to_the_missing(ffsplit, here, expected), 2 * here <= nodes) << expected;
        if (2 * here >= nodes) {
          EXPECT_FALSE(points_to_the_missing(ffsplit, here, expected, true)) << expected;
        }
      }
      for (const std::uint32_t expected : {here + nodes - 1, 2 * nodes - 1}) {
        EXPECT_TRUE(points_to_the_missing(lms, here, expected)) << expected;
        EXPECT_FALSE(points_to_the_missing(lms, here, expected, true)) << expected;
      }
    }
  }
}

TEST(StatusPageTest, TheJsonOf64NodesWithEightFlappingLinksIsNoLargerThan256KiB) {
  const auto size = [](std::optional<std::uint32_t> changes_a_poll) {
    const Story story = flapping_links(changes_a_poll);
    EXPECT_GE(story.timeline().entries().size(), 32);
    return json(story).size();
  };
  for (const std::uint32_t changes : {1U, 4U, 16U}) {
    EXPECT_LT(size(changes), 256 * 1024) << changes;
  }
  EXPECT_LT(size(std::nullopt), 256 * 1024);
}

// The threads of Debian's civetweb have no larger stack.
TEST(StatusPageTest, AStackOf100KiBIsEnough) {
  struct Work {
    Story story = many_nodes(200);
    std::string page;
    std::string json;
  } work;
  for (std::uint32_t i = 0; i < Timeline::most_entries; ++i) {
    work.story.then(VotesRead{{.expected = i}});
  }
  ASSERT_EQ(work.story.timeline().entries().size(), Timeline::most_entries);

  pthread_attr_t attributes;
  pthread_attr_init(&attributes);
  const auto size = static_cast<std::size_t>(
      std::max(102400L, sysconf(_SC_THREAD_STACK_MIN)));  // the minimum on arm64 is 128 KiB
  ASSERT_EQ(pthread_attr_setstacksize(&attributes, size), 0);
  pthread_t thread{};
  const auto write = [](void* raw) -> void* {
    auto& at_work = *static_cast<Work*>(raw);
    at_work.page = page(at_work.story);
    at_work.json = json(at_work.story);
    return nullptr;
  };
  ASSERT_EQ(pthread_create(&thread, &attributes, write, &work), 0);
  pthread_join(thread, nullptr);
  pthread_attr_destroy(&attributes);
  EXPECT_NE(work.page.find("</html>"), std::string::npos);
  EXPECT_TRUE(work.json.ends_with("}\n"));
}

TEST(StatusPageTest, TheEntityTagIsTheSameWhileOnlyAgesGrow) {
  const auto tag = [](const Story& story) { return entity_tag(page(story)); };
  Story story = quorate();
  const std::string before = tag(story);
  EXPECT_EQ(tag(story.wait(5s)), before);
  EXPECT_NE(page(story), page(quorate())) << "the page itself must show new ages";
  EXPECT_EQ(tag(story.read(LocalNodeRead{id(1)})), before) << "a reading without changes";

  EXPECT_NE(tag(Story{story}.set_clock(1h)), before) << "all displayed times change";
  EXPECT_NE(tag(Story{story}.verdict(false, ring(1, 8))), before);
  EXPECT_NE(tag(Story{story}.wait(20s)), before) << "corosync is silent, which changes the page";
}

TEST(StatusPageTest, StyleAndScriptHaveTheNonceOfThePolicy) {
  const std::string text = page(quorate());
  EXPECT_NE(text.find("<style nonce=\"0123\">"), std::string::npos);
  EXPECT_NE(text.find("<script nonce=\"0123\">"), std::string::npos);
  EXPECT_NE(content_security_policy("0123").find("script-src 'nonce-0123'"), std::string::npos);
  EXPECT_EQ(text.find(" style="), std::string::npos) << "the policy would refuse it";
}

}  // namespace
}  // namespace corosync_exporter::status
