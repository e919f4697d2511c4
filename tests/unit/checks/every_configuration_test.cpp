// SPDX-License-Identifier: Apache-2.0
// The findings about every small configuration, held against cluster_model.h. The tests read the
// sentences as an operator would, and fail at one that they do not understand.
//
// They take a seeded sample. With EVERY_CLUSTER=1, they take all.
#include <gtest/gtest.h>

#include <array>
#include <cstdint>
#include <cstdlib>
#include <functional>
#include <map>
#include <random>
#include <regex>
#include <set>
#include <span>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "checks/advice_parts.h"
#include "checks/cluster_model.h"
#include "checks/review.h"
#include "golden.h"
#include "stories_configured.h"

namespace corosync_exporter::checks::simulated {
namespace {

// A cluster that has loaded `file`, at its start or with a reload.
struct Cluster {
  File file;
  Daemon daemon;
  File first{};  // the file with which it started
};

std::string json_of(const File& file) {
  std::string text = "\"votes\": [";
  for (const std::uint32_t votes : file.votes) {
    text += (text.back() == '[' ? "" : ", ") + std::to_string(votes);
  }
  text += "], \"quorum\": {";
  const auto line = [&](const std::string& key, bool is_there, const std::string& value = "1") {
    text += !is_there ? "" : (text.back() == '{' ? "\"" : ", \"") + key + "\": \"" + value + "\"";
  };
  line("expected_votes", file.expected_votes != 0, std::to_string(file.expected_votes));
  line("two_node", file.two_node);
  line("wait_for_all", file.wait_for_all.has_value(), file.wait_for_all == true ? "1" : "0");
  line("last_man_standing", file.last_man_standing);
  line("auto_tie_breaker", file.auto_tie_breaker);
  line("auto_tie_breaker_node", file.tie_breaker_node != "lowest", file.tie_breaker_node);
  line("allow_downscale", file.allow_downscale);
  line("expected_votes_tracking", file.tracking);
  text += "}, \"device\": {";
  line("algorithm", !file.algorithm.empty(), file.algorithm);
  line("votes", !file.algorithm.empty() && file.device_votes,
       std::to_string(file.device_votes.value_or(0)));
  return text + "}";
}

std::string text_of(const Cluster& cluster) {
  return json_of(cluster.file) +
         (cluster.file == cluster.first ? "" : "\n  started with: " + json_of(cluster.first));
}

// Replaces each file with its variations.
template <class Value>
void vary(std::vector<File>& files, Value File::*option, const std::vector<Value>& values) {
  std::vector<File> varied;
  for (const File& file : files) {
    for (const Value& value : values) {
      varied.push_back(file);
      varied.back().*option = value;
    }
  }
  files = std::move(varied);
}

std::vector<File> all_files() {
  std::vector<File> all;
  for (const std::vector<std::uint32_t>& votes :
       std::vector<std::vector<std::uint32_t>>{{1, 1},
                                               {1, 1, 1},
                                               {1, 1, 1, 1},
                                               {1, 1, 1, 1, 1},
                                               {1, 1, 1, 1, 1, 1},
                                               {1, 2},
                                               {2, 1, 1},
                                               {1, 1, 3},
                                               {2, 2, 2},
                                               {1, 2, 1, 1},
                                               {2, 1},
                                               {1, 1, 0},
                                               {2, 1, 1, 1, 1, 1}}) {
    std::vector<File> files{{.votes = votes}};
    const std::uint32_t listed = files[0].votes_of(files[0].all());
    std::vector<std::uint32_t> expected(listed + 3);
    std::ranges::iota(expected, 0U);
    vary(files, &File::expected_votes, expected);
    vary(files, &File::wait_for_all, {std::nullopt, false, true});
    for (const auto option : {&File::two_node, &File::last_man_standing, &File::auto_tie_breaker,
                              &File::allow_downscale, &File::tracking}) {
      vary(files, option, {false, true});
    }
    vary(files, &File::tie_breaker_node, {"lowest", "highest", "2 1", "invalid"});
    vary(files, &File::algorithm, {"", "ffsplit", "lms"});
    vary(files, &File::device_votes, {std::nullopt, 1, listed});
    std::ranges::copy_if(files, std::back_inserter(all), [](const File& file) {
      const auto conflicts =
          std::ranges::count(std::array{file.two_node, file.last_man_standing,
                                        file.auto_tie_breaker, file.allow_downscale},
                             true);
      return (file.algorithm.empty() ? !file.device_votes : conflicts <= 1) &&
             !(file.tracking && file.allow_downscale) &&
             (file.auto_tie_breaker || file.tie_breaker_node == "lowest" ||
              (file.tie_breaker_node == "2 1" && file.algorithm.empty())) &&
             (file.two_node || file.wait_for_all != false);
    });
  }
  return all;
}

// Each file after a start with it, after a reload that adds its options, and after reloads that
// remove one that stays in force.
std::vector<Cluster> all_clusters() {
  std::vector<Cluster> clusters;
  for (const File& file : all_files()) {
    std::vector<File> firsts{file, {.votes = file.votes, .tracking = file.tracking}};
    if (file.algorithm.empty() && file.expected_votes == 0 && file.tie_breaker_node == "lowest") {
      for (const auto option : {&File::last_man_standing, &File::auto_tie_breaker}) {
        firsts.push_back(file);
        firsts.back().*option = true;
      }
    }
    for (const File& first : std::set(firsts.begin(), firsts.end())) {
      if (const auto daemon = start(first)) {
        clusters.push_back({file, reload(*daemon, file), first});
      }
    }
  }
  return clusters;
}

// The same with every standard library.
template <class Item>
std::vector<Item> sample_of(std::vector<Item> items, std::size_t size) {
  std::mt19937 random{1};  // the sample must stay the same
  size = std::min(size, items.size());
  for (std::size_t i = 0; i < size; ++i) {
    std::swap(items[i], items[i + random() % (items.size() - i)]);
  }
  items.resize(size);
  return items;
}

constexpr std::size_t sample_size = 500;

// In a random order.
const std::vector<Cluster>& clusters() {
  static const auto chosen =
      sample_of(all_clusters(), std::getenv("EVERY_CLUSTER") != nullptr ? SIZE_MAX : sample_size);
  return chosen;
}

Review review_about(const Cluster& cluster, const std::optional<model::Remainder>& left = {}) {
  const File& file = cluster.file;
  const Daemon& daemon = cluster.daemon;
  const std::map<std::string, std::vector<std::size_t>> breakers{
      {"lowest", {0}}, {"highest", {file.votes.size() - 1}}, {"2 1", {1, 0}}, {"invalid", {}}};
  model::Configured configured{
      .quorum = {.node_votes = file.votes,
                 .lists_this_node = true,
                 .expected_votes =
                     file.expected_votes != 0 ? std::optional{file.expected_votes} : std::nullopt,
                 .expected_votes_tracking = file.tracking,
                 .two_node = file.two_node,
                 .wait_for_all = file.wait_for_all,
                 .last_man_standing = file.last_man_standing,
                 .auto_tie_breaker = file.auto_tie_breaker,
                 .has_invalid_tie_breaker_node = file.tie_breaker_node == "invalid",
                 .lists_tie_breakers = file.tie_breaker_node == "2 1",
                 .tie_breakers = breakers.at(file.tie_breaker_node),
                 .allow_downscale = file.allow_downscale},
      .in_force = model::Votes{.two_node = daemon.two_node,
                               .wait_for_all = *daemon.wait_for_all,
                               .last_man_standing = daemon.last_man_standing,
                               .auto_tie_breaker = daemon.auto_tie_breaker,
                               .allow_downscale = daemon.allow_downscale}};
  for (std::uint32_t i = 1; i <= file.votes.size(); ++i) {
    configured.running.nodes.push_back({.id = model::id(i)});
  }
  if (!file.algorithm.empty()) {
    configured.with_device(file.algorithm, file.device_votes);
  }
  using Kind = model::TieBreaker::Kind;
  if (daemon.tie_breaker_node != "lowest") {
    configured.tie_breaker =
        daemon.tie_breaker_node == "highest"
            ? model::TieBreaker{.kind = Kind::highest}
            : model::TieBreaker{.kind = Kind::list, .list = model::ids({2, 1})};
  }
  if (daemon.tracking) {
    configured.tracked_expected = daemon.expected_votes;
  }
  configured.remainder = left;
  const model::Story story = configured.story();
  return review_of(model::View{story.state(), story.now().steady}, {}).value_or(Review{});
}

// All nodes are members. Most tests ask about the same clusters.
const std::vector<Finding>& findings_about(const Cluster& cluster) {
  static std::map<std::pair<File, Daemon>, std::vector<Finding>> known;
  const auto [entry, is_new] = known.try_emplace({cluster.file, cluster.daemon});
  if (is_new) {
    entry->second = review_about(cluster).findings;
  }
  return entry->second;
}

bool has_split_brain(const Cluster& cluster) {
  static std::map<std::pair<Daemon, Daemon>, bool> known;
  const auto splits = [](const Daemon& running, const Daemon& restarted) {
    const auto [entry, is_new] = known.try_emplace({running, restarted});
    if (is_new) {
      entry->second = can_split(running, restarted);
    }
    return entry->second;
  };
  const auto next = start(cluster.file);
  if (!next) {  // no node comes back, and those that run have seen all votes
    Daemon running = cluster.daemon;
    running.expected_votes = started(running, running.all(), false).expected;
    return splits(running, running);
  }
  // Nodes without quorum that find each other gain it as if they had restarted with their options.
  Daemon waiting = cluster.daemon;
  waiting.expected_votes = started(waiting, waiting.all(), false).expected;
  return splits(*next, *next) || splits(waiting, *next) || splits(waiting, waiting);
}

// two_node with two nodes, of which one that restarts waits for the other.
bool is_meant_to_split(const Cluster& cluster) {
  const auto next = start(cluster.file);
  return cluster.file.votes.size() == 2 && (cluster.daemon.two_node || (next && next->two_node)) &&
         !(next && next->two_node &&
           (started(*next, 1, false).quorate || started(*next, 2, false).quorate));
}

bool says_split_brain(const Finding& finding) {
  return finding.message.contains("can both have quorum") ||
         finding.message.contains("cut off keeps its quorum");
}

TEST(EveryConfigurationTest, AFindingNamesEachSplitBrain) {
  int unsafe = 0;
  for (const Cluster& cluster : clusters()) {
    if (has_split_brain(cluster) && !is_meant_to_split(cluster)) {
      ++unsafe;
      EXPECT_TRUE(std::ranges::any_of(findings_about(cluster), says_split_brain))
          << text_of(cluster);
    }
  }
  std::cout << unsafe << " of " << clusters().size() << " clusters can have a split brain\n";
  EXPECT_GT(unsafe, 100);
}

using Claim = std::pair<std::regex, std::function<bool(const Cluster&, const std::smatch&)>>;

Part whole(const Daemon& daemon) { return started(daemon, daemon.all(), true); }

bool is_on(const Daemon& daemon, const std::string& option) {
  return option == "two_node" ? daemon.two_node : daemon.auto_tie_breaker;
}

// Also true if the cluster never has quorum.
bool each_keeps_quorum_alone(const Daemon& daemon) {
  return !whole(daemon).quorate || shrunk(daemon, whole(daemon), 1, false).quorate;
}

const std::vector<Claim>& claims() {
  static const std::vector<Claim> all{
      {std::regex{"will not start again"},
       [](const Cluster& cluster, const auto&) { return !start(cluster.file); }},
      {std::regex{"the quorum does not return"},
       [](const Cluster& cluster, const auto&) {
         return !whole(start(cluster.file).value()).quorate;
       }},
      {std::regex{"Corosync (?:turns|has turned) (two_node|auto_tie_breaker) off"},
       [](const Cluster& cluster, const auto& found) { return !is_on(cluster.daemon, found[1]); }},
      {std::regex{"orosync turns (two_node|auto_tie_breaker) off"},
       [](const Cluster& cluster, const auto& found) {
         return !is_on(start(cluster.file).value(), found[1]);
       }},
      {std::regex{"can both have quorum"},
       [](const Cluster& cluster, const auto&) { return has_split_brain(cluster); }},
      {std::regex{"With that option, a node that is cut off keeps"},
       [](const Cluster& cluster, const auto&) {
         return cluster.daemon.two_node && each_keeps_quorum_alone(cluster.daemon);
       }},
      {std::regex{"starts with that option, a node that is cut off keeps"},
       [](const Cluster& cluster, const auto&) {
         return each_keeps_quorum_alone(start(cluster.file).value());
       }},
      {std::regex{"gain quorum with (\\d+) of them"},
       [](const Cluster& cluster, const auto& found) {
         const Daemon next = start(cluster.file).value();
         bool holds = true;
         each_part_of(next.all(), [&](Nodes nodes) {
           const Part part = started(next, nodes, true);
           const std::uint32_t votes =
               next.votes_of(nodes) + (part.has_vote ? *next.device_votes : 0);
           holds = holds && (part.quorate || votes != std::stoul(found[1]) ||
                             (!next.algorithm.empty() && !part.has_vote));
         });
         return holds;
       }},
      {std::regex{"The crash of (.*) costs the quorum.*: (\\d+) of (\\d+) votes"},
       [](const Cluster& cluster, const auto& found) {
         const Daemon& daemon = cluster.daemon;
         bool holds = whole(daemon).expected == std::stoul(found[3]) &&
                      (daemon.two_node || whole(daemon).quorum == std::stoul(found[2]));
         for (std::size_t i = 0; i < daemon.votes.size(); ++i) {
           const bool is_named = found[1].str().contains(" node")
                                     ? !found[1].str().contains(" or ") ||
                                           found[1].str().contains(std::to_string(i + 1))
                                     : found[1].str().contains(std::to_string(i + 1));
           holds =
               holds && !(is_named &&
                          shrunk(daemon, whole(daemon), daemon.all() & ~(1U << i), true).quorate);
         }
         return holds;
       }},
      {std::regex{"splits into (\\d+) and \\d+, neither half has quorum"},
       [](const Cluster& cluster, const auto& found) {
         const Daemon& daemon = cluster.daemon;
         bool holds = true;
         each_part_of(daemon.all(), [&](Nodes nodes) {
           holds = holds && !(daemon.votes_of(nodes) == std::stoul(found[1]) &&
                              shrunk(daemon, whole(daemon), nodes, true).quorate);
         });
         return holds;
       }},
      // These quote a manual, and foretell nothing.
      {std::regex{"only if|is meant for|needs one vote less|calls essential"},
       [](const Cluster&, const auto&) { return true; }},
  };
  return all;
}

TEST(EveryConfigurationTest, NoFindingClaimsWhatDoesNotHappen) {
  for (const Cluster& cluster : clusters()) {
    for (const Finding& finding : findings_about(cluster)) {
      const std::string& message = finding.message;
      bool is_understood = false;
      for (const auto& [words, holds] : claims()) {
        for (std::sregex_iterator found{message.begin(), message.end(), words};
             found != std::sregex_iterator{}; ++found) {
          is_understood = true;
          EXPECT_TRUE(holds(cluster, *found))
              << found->str() << "\n  " << text_of(cluster) << "\n  " << message;
        }
      }
      EXPECT_TRUE(is_understood) << message;
    }
  }
}

TEST(EveryConfigurationTest, AFindingNamesEachFileThatExpectsTooMuchForAQuorum) {
  int too_high = 0;
  for (const Cluster& cluster : clusters()) {
    const auto next = start(cluster.file);
    const bool is_too_high =
        next && !whole(*next).quorate &&
        next->expected_votes > next->votes_of(next->all()) + *next->device_votes;
    too_high += is_too_high ? 1 : 0;
    EXPECT_EQ(
        std::ranges::count(findings_about(cluster), "expected_votes_too_high", &Finding::check),
        is_too_high ? 1 : 0)
        << text_of(cluster);
  }
  EXPECT_GT(too_high, 10);
}

std::vector<std::string> split(const std::string& text, const std::regex& at) {
  return {std::sregex_token_iterator{text.begin(), text.end(), at, -1},
          std::sregex_token_iterator{}};
}

void do_as_told(File& file, std::string words) {
  static const std::map<std::string, void (*)(File&, std::uint32_t)> edits{
      {"add a node", [](File& to, std::uint32_t) { to.votes.push_back(1); }},
      {"add a quorum device",
       [](File& to, std::uint32_t) { to.algorithm = "ffsplit", to.device_votes = 1; }},
      {"give each node one vote", [](File& to, std::uint32_t) { std::ranges::fill(to.votes, 1); }},
      {"remove allow_downscale", [](File& to, std::uint32_t) { to.allow_downscale = false; }},
      {"remove auto_tie_breaker", [](File& to, std::uint32_t) { to.auto_tie_breaker = false; }},
      {"remove expected_votes", [](File& to, std::uint32_t) { to.expected_votes = 0; }},
      {"remove expected_votes_tracking", [](File& to, std::uint32_t) { to.tracking = false; }},
      {"remove last_man_standing", [](File& to, std::uint32_t) { to.last_man_standing = false; }},
      {"remove the device",
       [](File& to, std::uint32_t) { to.algorithm.clear(), to.device_votes.reset(); }},
      {"remove two_node", [](File& to, std::uint32_t) { to.two_node = false; }},
      {"set auto_tie_breaker", [](File& to, std::uint32_t) { to.auto_tie_breaker = true; }},
      {"set auto_tie_breaker_node to lowest",
       [](File& to, std::uint32_t) { to.tie_breaker_node = "lowest"; }},
      {"set expected_votes: N", [](File& to, std::uint32_t votes) { to.expected_votes = votes; }},
      {"set votes: N for the device",
       [](File& to, std::uint32_t votes) { to.device_votes = votes; }},
      {"set wait_for_all: N", [](File& to, std::uint32_t waits) { to.wait_for_all = waits != 0; }}};
  words[0] = static_cast<char>(std::tolower(words[0]));
  std::uint32_t number = 0;
  if (const auto digits = words.find_first_of("0123456789"); digits != std::string::npos) {
    std::size_t length = 0;
    number = static_cast<std::uint32_t>(std::stoul(words.substr(digits), &length));
    words.replace(digits, length, "N");
  }
  ASSERT_TRUE(edits.contains(words)) << words;
  edits.at(words)(file, number);
}

auto options_of(const Daemon& daemon) {
  return std::array{*daemon.wait_for_all, daemon.last_man_standing, daemon.auto_tie_breaker,
                    daemon.allow_downscale, daemon.tracking};
}

// The cluster after each choice that the advice leaves, and a reload or the restart that it asks
// for. While corosync would not start, no finding says how to apply a change; restart_changes does
// that afterwards, and asks for a restart if a reload leaves other options in force.
std::vector<Cluster> following(const Cluster& cluster, const std::string& said) {
  const std::string advice = parts_of(said).rest;
  static const std::regex form{
      R"((?:(?!Test|First)([^.]*)\. ?)?(?:(?:To be safe, also|Also) ([^.]*)\. ?)?(?:With diskless sbd[^.]*\. ?)?((?:That|Test|First|Until) .*)?)"};
  static const std::regex either{", (or )?"};
  static const std::regex both{",? and "};
  std::smatch found;
  EXPECT_TRUE(std::regex_match(advice, found, form)) << advice;
  EXPECT_EQ(advice.contains("dd a quorum device") || advice.contains("emove the device"),
            advice.contains("With diskless sbd"))
      << advice;
  std::vector<Cluster> results;
  for (const std::string& choice :
       found[1].matched ? split(found[1], either) : std::vector<std::string>{""}) {
    const std::string all = choice + (found[2].matched ? " and " + found[2].str() : "");
    File file = cluster.file;
    for (const std::string& words : all.empty() ? std::vector<std::string>{} : split(all, both)) {
      do_as_told(file, words);
    }
    const auto fresh = start(file);
    const bool restarts =
        start(cluster.file)
            ? found[3].str().contains("restart the whole cluster")
            : fresh && options_of(*fresh) != options_of(reload(cluster.daemon, file));
    const auto next = restarts ? fresh : std::nullopt;
    results.push_back(
        {file, reload(next.value_or(cluster.daemon), file), next ? file : cluster.first});
  }
  return results;
}

bool is_unsafe(const Cluster& cluster) {
  return has_split_brain(cluster) && !is_meant_to_split(cluster);
}

TEST(EveryConfigurationTest, NoAdviceMakesASplitBrainPossibleOrAStartImpossible) {
  for (const Cluster& cluster : clusters()) {
    for (const Finding& finding : findings_about(cluster)) {
      for (const Cluster& result : following(cluster, finding.advice)) {
        const std::string story =
            text_of(cluster) + "\n  " + finding.advice + "\n  " + text_of(result);
        EXPECT_TRUE(is_unsafe(cluster) || !is_unsafe(result)) << story;
        EXPECT_TRUE(!start(cluster.file) || start(result.file)) << story;
      }
    }
  }
}

TEST(EveryConfigurationTest, FollowingTheAdviceEndsEachSplitBrain) {
  for (const Cluster& first : clusters()) {
    Cluster cluster = first;
    for (int round = 0; round < 6 && is_unsafe(cluster); ++round) {
      const auto& findings = findings_about(cluster);
      const auto finding =
          start(cluster.file) ? std::ranges::find_if(findings, says_split_brain) : findings.begin();
      if (finding != findings.end()) {
        cluster = following(cluster, finding->advice).at(0);
      }
    }
    EXPECT_FALSE(is_unsafe(cluster)) << text_of(first) << "\n  " << text_of(cluster);
  }
}

bool survives_each_crash(const Daemon& daemon) {
  bool survives = true;
  for (std::size_t i = 0; i < daemon.votes.size(); ++i) {
    survives = survives && shrunk(daemon, whole(daemon), daemon.all() & ~(1U << i), true).quorate;
  }
  return survives;
}

TEST(EveryConfigurationTest, EachAdviceEndsItsFindingAndKeepsTheQuorum) {
  for (const Cluster& cluster : clusters()) {
    for (const Finding& finding : findings_about(cluster)) {
      for (const Cluster& result : following(cluster, finding.advice)) {
        const std::string story =
            text_of(cluster) + "\n  " + finding.advice + "\n  " + text_of(result);
        for (const Finding& left : findings_about(result)) {
          // After a mere restart, the same check may have something to say about the file.
          EXPECT_TRUE(left.check != finding.check ||
                      (result.file == cluster.file && left.message != finding.message))
              << story;
        }
        EXPECT_TRUE(whole(result.daemon).quorate || !whole(cluster.daemon).quorate) << story;
        EXPECT_TRUE(finding.check != "no_fault_tolerance" || survives_each_crash(result.daemon))
            << story;
      }
    }
  }
}

// Nodes that have quorum, while the others are off.
struct Remains {
  Part part;
  Nodes previous = 0;
  auto operator<=>(const Remains&) const =
      default;  // NOLINT(modernize-use-nullptr,readability-implicit-bool-conversion)
};

// The others have left at once, or one by one, or the quorum was forced after that.
std::set<Remains> ways_to(const Daemon& daemon, Nodes nodes) {
  if (!whole(daemon).quorate) {
    return {};
  }
  Remains slowly{whole(daemon), daemon.all()};
  for (Nodes node = std::bit_floor(daemon.all()); node != 0; node >>= 1U) {
    if (const Nodes before = slowly.part.members; (nodes & node) == 0) {
      slowly = {daemon.algorithm.empty() ? settled(daemon, slowly.part, before & ~node)
                                         : shrunk(daemon, slowly.part, before & ~node, true),
                before};
    }
  }
  std::set<Remains> ways{slowly,
                         {shrunk(daemon, whole(daemon), nodes, true), daemon.all()},
                         {shrunk(daemon, whole(daemon), nodes, false), daemon.all()}};
  for (const Remains& way : std::set{ways}) {
    ways.insert({forced(daemon, way.part, way.previous), way.previous});
  }
  std::erase_if(ways, [](const Remains& way) { return !way.part.quorate; });
  return ways;
}

model::Remainder remainder_of(const Part& part) {
  model::Remainder left{
      .expected = part.expected, .required = part.quorum, .has_device_vote = part.has_vote};
  for (std::uint32_t i = 0; part.members >> i != 0; ++i) {
    if ((part.members >> i & 1U) != 0) {
      left.members.push_back(model::id(i + 1));
    }
  }
  return left;
}

// For how many of the files the model loses the quorum.
struct Losses {
  std::size_t for_a_moment = 0;
  std::size_t at_reload = 0;
  std::size_t at_restart = 0;

  Losses(const Cluster& cluster, const Remains& left, const std::vector<File>& files) {
    for (const File& file : files) {
      const auto [on_the_way, at_last] =
          verdicts_of_reload(cluster.daemon, left.part, left.previous, file);
      for_a_moment += !on_the_way && at_last ? 1 : 0;
      at_reload += at_last ? 0 : 1;
      const auto next = start(file);
      const Nodes starting = left.part.members | (file.all() & ~cluster.file.all());
      const bool has_vote = left.part.has_vote || cluster.file.algorithm.empty();
      at_restart += next && !started(*next, starting, has_vote).quorate ? 1 : 0;
    }
  }
};

void expect_remedies_to_help(const Cluster& cluster, const Remains& left,
                             const std::vector<File>& files, bool restarts,
                             const std::string& caution) {
  static const std::regex either{", or "};
  for (const std::string& remedy : split(caution.substr(caution.find("First")), either)) {
    Remains mended = left;
    std::vector<File> edited = files;
    if (remedy.contains("bring the missing nodes back") || remedy.contains("restore the vote")) {
      mended.part = shrunk(cluster.daemon, left.part,
                           remedy.contains("nodes back") ? cluster.daemon.all() : left.part.members,
                           left.part.has_vote || remedy.contains("restore the vote"));
    }
    for (File& file : edited) {
      file.expected_votes = remedy.contains("delete expected_votes") ? 0 : file.expected_votes;
    }
    const Losses losses{cluster, mended, edited};
    EXPECT_TRUE(remedy.contains("runbook") ||
                losses.at_reload + (restarts ? losses.at_restart : 0) == 0)
        << remedy;
  }
}

void expect_right_caution(const Cluster& cluster, const Remains& left,
                          const std::vector<File>& files, bool restarts,
                          const std::string& caution) {
  const Losses losses{cluster, left, files};
  const bool only_restarts = caution.contains("restart now") && !caution.contains("reload");
  if (losses.at_reload > 0 || (restarts && losses.at_restart > 0)) {
    EXPECT_TRUE(caution.contains("end") && (losses.at_reload == 0 || !only_restarts));
  } else if (losses.for_a_moment > 0) {
    EXPECT_TRUE(restarts || !caution.empty());
  } else {  // the model knows the last membership, and changes all votes at once
    const auto has_other_votes = [&](const File& file) {
      return !std::ranges::equal(std::span{file.votes}.first(cluster.file.votes.size()),
                                 cluster.file.votes);
    };
    const bool may_tie = cluster.daemon.asks_for_tie_breaker || cluster.file.auto_tie_breaker;
    EXPECT_TRUE(caution.empty() || (caution.contains("may end") && may_tie) ||
                std::ranges::any_of(files, has_other_votes));
  }
  if (caution.contains("now ends")) {
    EXPECT_EQ(only_restarts ? losses.at_restart : losses.at_reload, files.size());
  }
  if (!caution.empty()) {
    expect_remedies_to_help(cluster, left, files, restarts, caution);
  }
}

TEST(EveryConfigurationTest, WhileNodesAreOffEachAdviceThatCostsTheQuorumSaysSoFirst) {
  std::mt19937 random{1};  // the sample must stay the same
  std::map<bool, int> cautions;
  for (const Cluster& cluster : clusters()) {
    const auto nodes = static_cast<Nodes>(random() & cluster.file.all()) | 1U;
    for (const Remains& left :
         start(cluster.file) ? ways_to(cluster.daemon, nodes) : std::set<Remains>{}) {
      SCOPED_TRACE(text_of(cluster) + "\n  members " + std::to_string(nodes) + ", expected " +
                   std::to_string(left.part.expected) +
                   (left.part.has_vote ? ", with" : ", without") + " the device");
      const Review review = review_about(cluster, remainder_of(left.part));
      expect_right_caution(cluster, left, {cluster.file}, false, review.caution);
      for (const Finding& finding : review.findings) {
        SCOPED_TRACE(finding.advice);
        std::vector<File> files;
        std::ranges::transform(following(cluster, finding.advice), std::back_inserter(files),
                               &Cluster::file);
        const auto [caution, rest] = parts_of(finding.advice);
        expect_right_caution(cluster, left, files, rest.contains("restart the whole cluster"),
                             caution);
        ++cautions[!caution.empty()];
      }
    }
  }
  EXPECT_GT(cautions[true], 100);
  EXPECT_GT(cautions[false], 100);
}

// The tests above prove the advice. Nothing would prove a recipe in docs/checks.md.
TEST(EveryConfigurationTest, TheManualSendsTheReaderToTheAdviceAndNamesNoOption) {
  static const std::regex option{"`[a-z]*(_|votes)"};
  std::set<std::string_view> found;
  for (const Cluster& cluster : std::span{clusters()}.first(sample_size)) {
    std::ranges::transform(findings_about(cluster), std::inserter(found, found.end()),
                           &Finding::check);
  }
  EXPECT_GT(found.size(), 10U);
  for (const Check& check : all_checks()) {
    const std::string remedy{check.remedy};
    EXPECT_TRUE(!found.contains(check.name) ||
                (remedy.contains("as the finding advises") && !std::regex_search(remedy, option)))
        << remedy;
  }
}

std::string messages_about(const Cluster& cluster) {
  std::string text;
  for (const Finding& finding : findings_about(cluster)) {
    text += (text.empty() ? "\"" : ", \"") + finding.message + "\"";
  }
  return "[" + text + "]";
}

TEST(EveryConfigurationTest, WritingADefaultChangesNoFinding) {
  for (const Cluster& cluster : clusters()) {
    File file = cluster.file;
    file.wait_for_all = file.wait_for_all.value_or(file.two_node);
    if (file.expected_votes == 0 && file.algorithm.empty()) {
      file.expected_votes = file.votes_of(file.all());
    }
    EXPECT_EQ(messages_about({file, cluster.daemon}), messages_about(cluster)) << text_of(cluster);
  }
}

// What the model expects if the cluster splits into `one` and the others, and all then restart.
struct Trial {
  Part whole{};
  std::array<bool, 2> after_split{};
  std::optional<std::array<bool, 2>> after_restart{};  // empty if corosync refuses to start
  bool gets_vote = false;                              // the device then votes for `one`

  Trial(const Cluster& cluster, Nodes one) {
    const Daemon& daemon = cluster.daemon;
    const Nodes others = daemon.all() & ~one;
    whole = started(start(cluster.first).value(), daemon.all(), false);
    whole.expected = daemon.expected_votes;
    whole.quorum = 0;
    whole.waiting = whole.waiting && *daemon.wait_for_all;
    whole = recalculated(daemon, whole, daemon.all());
    after_split = {shrunk(daemon, whole, one, false).quorate,
                   shrunk(daemon, whole, others, false).quorate};
    if (const auto next = start(cluster.file)) {
      gets_vote = may_get_vote(*next, one);
      after_restart = {started(*next, one, true).quorate, started(*next, others, false).quorate};
    }
  }

  [[nodiscard]] bool shows_split_brain() const {
    const auto restarted = after_restart.value_or(std::array{false, false});
    return (after_split[0] || restarted[0]) && (after_split[1] || restarted[1]);
  }
};

// With a split that shows a split brain, if there is one.
std::string json_of_trial(const Cluster& cluster) {
  Nodes one = 1;
  each_part_of(cluster.file.all(), [&](Nodes nodes) {
    one = Trial{cluster, nodes}.shows_split_brain() ? nodes : one;
  });
  const Trial trial{cluster, one};
  const Daemon& daemon = cluster.daemon;
  std::ostringstream json;
  json << std::boolalpha << R"({"first": {)" << json_of(cluster.first) << R"(}, "file": {)"
       << json_of(cluster.file) << R"(}, "messages": )" << messages_about(cluster)
       << R"(, "whole": [)" << trial.whole.quorate << ", " << trial.whole.expected << ", "
       << trial.whole.quorum << R"(], "flags": [)" << daemon.two_node << ", "
       << *daemon.wait_for_all << ", " << daemon.last_man_standing << ", "
       << daemon.auto_tie_breaker << ", " << daemon.allow_downscale << R"(], "side": )" << one
       << R"(, "after_split": [)" << trial.after_split[0] << ", " << trial.after_split[1]
       << R"(], "gets_vote": )" << trial.gets_vote;
  if (trial.after_restart) {
    json << R"(, "after_restart": [)" << trial.after_restart->at(0) << ", "
         << trial.after_restart->at(1) << "]";
  }
  return json.str() + "}\n";
}

// For tests/cluster/test_checks_in_splits.py: for each check, two clusters of up to four nodes in
// which it finds something and two in which it names a split brain; and each first one after its
// advice.
TEST(EveryConfigurationTest, TheSampleForCorosyncIsCurrent) {
  std::map<std::pair<std::string_view, bool>, int> taken;
  std::string lines;
  for (const Cluster& cluster : std::span{clusters()}.first(sample_size)) {
    for (const Finding& finding :
         cluster.file.votes.size() <= 4 ? findings_about(cluster) : std::vector<Finding>{}) {
      if (int& number = taken[{finding.check, says_split_brain(finding)}]; number < 2) {
        lines += json_of_trial(cluster);
        lines += number++ == 0 ? json_of_trial(following(cluster, finding.advice).at(0)) : "";
        break;
      }
    }
  }
  expect_golden(lines, "splits.jsonl");
}

}  // namespace
}  // namespace corosync_exporter::checks::simulated
