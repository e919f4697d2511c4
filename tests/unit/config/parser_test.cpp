// SPDX-License-Identifier: Apache-2.0
// tests/cluster/test_conf_file.py compares the parser with a real corosync.
#include "config/parser.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <string>

namespace corosync_exporter::config {
namespace {

std::optional<std::size_t> refused_at(const std::string& text, Dialect dialect = Dialect::v3) {
  const auto error = parse(text, dialect).error;
  return error ? std::optional{error->line} : std::nullopt;
}

TEST(ParserTest, NamesTheKeysAsCmapDoes) {
  const Parsed parsed = parse(
      "totem {\r\n\ttoken : +0500 \r\n  # token: 1\r\n interface {\nmcastport: 7\nlinknumber: "
      "1\n}\n}\n"
      "logging {\ndebug: on\n}\nnodelist {\nnode {\nname: a:b\n}\nnode {\nname: c\n}\n}\n"
      "totem: {\ncluster_name: x # y\n}",
      Dialect::v3);
  EXPECT_EQ(parsed.error, std::nullopt);
  EXPECT_EQ(parsed.keys, (Keys{{"totem.token", "500"},
                               {"totem.interface.1.mcastport", "7"},
                               {"nodelist.node.0.name", "a:b"},
                               {"nodelist.node.1.name", "c"},
                               {"totem.cluster_name", "x # y"}}));
  EXPECT_EQ(parsed.lines.at("totem.interface.1.mcastport"), 5U);
}

TEST(ParserTest, KnowsTheLineOfEachKey) {
  const Parsed parsed = parse("# mine\ntotem {\nversion: 2\n\ntoken: 3000\n}\n", Dialect::v3);
  EXPECT_EQ(line_of(parsed, "totem.version"), 3U);
  EXPECT_EQ(line_of(parsed, "totem.token"), 5U);
  EXPECT_EQ(line_of(parsed, "totem.consensus"), 0U);
}

TEST(ParserTest, Corosync2ForgivesMore) {
  for (const std::string& line :
       {std::string{"words"}, "a: " + std::string(600, 'b'), std::string{"a b: c"}}) {
    EXPECT_EQ(refused_at("totem {\n" + line + "\n}\n"), 2U) << line;
    EXPECT_EQ(refused_at("totem {\n" + line + "\n}\n", Dialect::v2), std::nullopt) << line;
  }
  EXPECT_EQ(refused_at("totem {\n} # end\n"), 2U);
  EXPECT_EQ(refused_at("totem {\n} # end\n", Dialect::v2), std::nullopt);
  EXPECT_EQ(refused_at("nodelist {\nnode {\n}\n}\n", Dialect::v2), 3U);
}

TEST(ParserTest, TheOrderOfMembersIsLost) {
  const auto keys = [](const std::string& one, const std::string& other) {
    const std::string begin = "member {\nmemberaddr: ";
    return parse("totem {\ninterface {\n" + begin + one + "\n}\n" + begin + other + "\n}\n}\n}",
                 Dialect::v2)
        .keys;
  };
  EXPECT_EQ(keys("a", "b"), keys("b", "a"));
  EXPECT_NE(keys("a", "b"), keys("a", "c"));
}

TEST(ParserTest, AnOpenSectionIsReportedWhereItBegins) {
  EXPECT_EQ(refused_at("quorum {\n}\ntotem {\nversion: 2\n"), 3U);
}

TEST(ParserTest, AnEntryWithoutItsBraceTakesThatOfTheNodeList) {
  for (const char* const entries :
       {"node {\nnodeid: 1\nnode {\nnodeid: 2\n}\n", "node {\nnodeid: 1\n}\nnode {\nnodeid: 2\n"}) {
    EXPECT_EQ(parse("totem {\n}\nnodelist {\n" + std::string{entries} + "}\n", Dialect::v3).error,
              (model::FileError{.line = 3,
                                .reason = "this section, or one inside it, has no closing brace"}));
  }
}

TEST(ParserTest, EndsAtTheFirstNodeThatCorosyncHasNoRoomFor) {
  const auto list = [](int nodes) {
    std::string text = "nodelist {\nnode {\n}\n";
    for (int node = 1; node <= nodes; ++node) {
      text += "node {\nnodeid: " + std::to_string(node) + "\n}\n";
    }
    return text + "}\n";
  };
  EXPECT_EQ(parse(list(384) + list(384), Dialect::v3).error, std::nullopt);
  const Parsed parsed = parse(list(6000), Dialect::v3);
  EXPECT_EQ(parsed.error.value().reason, "corosync supports at most 384 nodes");
  EXPECT_EQ(parsed.keys.size(), 385);
}

// FileWatch's thread is detached, so it may parse while the process exits.
TEST(ParserTest, WorksAfterTheStaticObjectsAreGone) {
  GTEST_FLAG_SET(death_test_style, "threadsafe");  // a new process, which has not parsed yet
  static constexpr auto works = [] {
    return parse("totem.token_coefficient: 5", Dialect::v3).keys.begin()->second == "5";
  };
  const auto parse_and_exit = [] {
    if (std::atexit([] { std::_Exit(works() ? 0 : 1); }) == 0 && works()) {
      std::exit(1);  // NOLINT(concurrency-mt-unsafe): that is the case
    }
  };
  EXPECT_EXIT(parse_and_exit(), ::testing::ExitedWithCode(0), "");
}

TEST(ParserTest, KeepsNoSecret) {
  EXPECT_EQ(parse("totem {\nkey: hunter\n}", Dialect::v3).keys.at("totem.key").find("hunter"),
            std::string::npos);
  EXPECT_EQ(parse("totem {\ntoken: hunter\n}", Dialect::v3).error.value().reason.find("hunter"),
            std::string::npos);
}

}  // namespace
}  // namespace corosync_exporter::config
