// SPDX-License-Identifier: Apache-2.0
#include "config/next_start.h"

#include <gmock/gmock.h>

#include <cstddef>
#include <format>
#include <string>
#include <vector>

#include "config/key_values.h"

namespace corosync_exporter::config {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class NextStartTest : public ::testing::Test {
 protected:
  static std::string text(const std::string& totem = "", const std::string& after_first = "") {
    return "totem {\nversion: 2\n" + totem +
           "\n}\nquorum {\nprovider: corosync_votequorum\n}\nnodelist {\n"
           "node {\nnodeid: 1\nring0_addr: 10.0.0.1\n}\n" +
           after_first + "node {\nnodeid: 2\nring0_addr: beta\n}\n}\n";
  }
  static File file(const std::string& content, Origin origin = Origin::unknown) {
    return {.origin = origin,
            .parsed = parse(content, Dialect::v3),
            .hosts = {{"10.0.0.1", {"10.0.0.1"}}, {"beta", {"10.0.0.2"}}}};
  }
  static Keys keys(const std::string& content) {
    Keys keys = parse(content, Dialect::v3).keys;
    keys["nodelist.local_node_pos"] = "0";
    return keys;
  }
  void start(const std::string& content) {
    state = after_loading({.reloads_crypto = true, .has_seen_start = true}, keys(content));
  }
  void reload(const std::string& content) {
    state.was_reloaded = true;
    state = after_loading(state, keys(content));
  }
  // The error and the changes.
  [[nodiscard]] std::string found(const File& next) const {
    const model::NextStart result = next_start_of(next, &state, nodes);
    return (result.error ? result.error->reason : "") + changes_of(result);
  }

  void SetUp() override { start(text()); }

  InForce state;
  const Nodes nodes{.self = model::NodeId{1}, .addresses = {{{model::NodeId{2}, 0}, "10.0.0.2"}}};
};

TEST_F(NextStartTest, TheFileOfTheStartHasNoFindingWhateverItSeemsToSay) {
  for (const char* const line :
       {"crypto_cipher: future", "token = 5", "netmtu: 1200\ntoken: 5000", "version: 3",
        "}\nquorum {\ntwo_node: 1\ndevice {\nmodel: a\n}\nwait_for_all: 0\nallow_downscale: 1"}) {
    EXPECT_NE(found(file(text(line))), "") << line;
    const model::NextStart next = next_start_of(file(text(line), Origin::same_file), &state, nodes);
    EXPECT_EQ(next.error, std::nullopt) << line;
    EXPECT_EQ(next.quorum, std::nullopt) << line;
    EXPECT_EQ(changes_of(next), "") << line;
  }
}

TEST_F(NextStartTest, ButItsNamesCountAndWhatAToolHasSet) {
  File same = file(text(), Origin::same_file);
  same.hosts["beta"] = {"10.0.0.9"};
  EXPECT_THAT(found(same), HasSubstr(R"*(to "beta (10.0.0.9)")*"));
  same.hosts["beta"] = {"10.0.0.2", "fd00::2"};
  EXPECT_THAT(found(same), HasSubstr("link 0 mixes IPv4 and IPv6: 10.0.0.1, and beta has fd00::2"));
  same.hosts["beta"] = {};
  EXPECT_EQ(found(same), "the name beta does not resolve");
  start(text("token: 5000"));
  EXPECT_EQ(found(file(text(), Origin::same_file)), R"(totem.token from "5000" to "3000")");
}

TEST_F(NextStartTest, TheTextOfTheStartIsComparedAfterAReload) {
  const File same = file(text("netmtu: 1200"), Origin::same_text);
  EXPECT_EQ(found(same), "");
  reload(text());
  EXPECT_EQ(found(same), R"(totem.netmtu from "65536" to "1200")");
}

TEST_F(NextStartTest, ALineThatCorosyncDoesNotKnowIsNotStored) {
  const Parsed plain = parse(text(), Dialect::v3);
  const Parsed more =
      parse(text() +
                "totem {\ntokn: 1\ninterface {\nnovel: 1\n}\n}\n"
                "runtime.config.totem.token: 5\n"
                "nodelist {\nnovel: 1\nnode {\nipmi: a\n}\n}\n"
                "quorum {\nnovel: 1\ndevice {\nheuristics {\nsk_live:@host\n}\n}\n}\n",
            Dialect::v3);
  EXPECT_EQ(more, plain);
}

TEST_F(NextStartTest, TheTimeoutsOfTheFileFollowTheDefaultOfThisCorosync) {
  using namespace std::chrono_literals;
  state.loaded["runtime.config.totem.token"] = "1000";
  const auto next =
      next_start_of(file(text("", "node {\nnodeid: 3\nring0_addr: 10.0.0.3\n}\n")), &state, nodes);
  EXPECT_EQ(next.configured_token, 1000ms);
  EXPECT_EQ(next.token_timeout, 1650ms);
  EXPECT_EQ(next.consensus_timeout, 1980ms);
}

TEST_F(NextStartTest, ANameWithTheAddressOfAnotherEntryListsItTwice) {
  File next = file(text());
  EXPECT_EQ(next_start_of(next, &state, nodes).listed_twice, std::nullopt);
  next.hosts["beta"] = {"10.0.0.1"};
  EXPECT_EQ(next_start_of(next, &state, nodes).listed_twice.value().value, "10.0.0.1");
}

TEST_F(NextStartTest, ACipherThatCorosyncHasLoadedIsNoError) {
  EXPECT_THAT(found(file(text("crypto_cipher: future"))), HasSubstr("must be one of"));
  reload(text("crypto_cipher: future"));
  EXPECT_EQ(found(file(text("crypto_cipher: future"))), "");
  reload(text("crypto_cipher: future\ncrypto_hash: sha256"));
  EXPECT_THAT(found(file(text("crypto_cipher: aes256"))), HasSubstr("needs a crypto_hash"));
}

TEST_F(NextStartTest, WhatCorosyncRefusesOnlyAfterItsTestIsAnError) {
  const auto with_priority = [](const std::string& value) {
    return file(text() + "system {\npriority: " + value + "\n}\n");
  };
  for (const char* const right : {"max", "min", "-5", "+05", ""}) {
    EXPECT_EQ(found(with_priority(right)), "") << right;
  }
  for (const char* const wrong : {"high", "5 # nice", "2147483648"}) {
    EXPECT_EQ(found(with_priority(wrong)), "system.priority must be max, min or a number") << wrong;
  }
  EXPECT_THAT(found(file(text() + "quorum {\nprovider: votequorum\n}\n")),
              HasSubstr("quorum.provider must be one of"));
}

TEST_F(NextStartTest, AValueInLoggingMustBeOneOfItsChoices) {
  const auto error = [&](const std::string& lines) {
    const auto next = next_start_of(file(text() + "logging {\n" + lines + "\n}\n"), &state, nodes);
    return next.error ? next.error->reason : "";
  };
  for (const char* const right :
       {"to_syslog: yes", "syslog_priority: Warning", "syslog_facility: local3", "debug: trace",
        "timestamp: hires", "blackbox: off", "logfile: /any"}) {
    EXPECT_EQ(error(right), "") << right;
  }
  for (const char* const wrong :
       {"to_syslog: true", "syslog_priority: loud", "syslog_facility: local8", "debug: yes",
        "timestamp: yes", "blackbox: no", "logger_subsys {\nsubsys: QUORUM\ndebug: yes\n}"}) {
    EXPECT_THAT(error(wrong), HasSubstr("must be one of")) << wrong;
  }
}

TEST_F(NextStartTest, WithoutTheFileWhatIsLoadedIsCompared) {
  const File unreadable{.unreadable = "Permission denied"};
  EXPECT_EQ(found(unreadable), "");
  reload(text("interface {\nmcastport: 7\n}"));
  EXPECT_EQ(found(unreadable), R"(totem.interface.0.mcastport from "5405" to "7")");
  reload(text());
  EXPECT_EQ(found(unreadable), "");
}

// If the line returns, a reload does not put it back into cmap.
TEST_F(NextStartTest, WithoutTheFileALostLineThatNoReloadSetsIsNoChange) {
  start(text("cluster_name: lab"));
  reload(text());
  EXPECT_EQ(found({.unreadable = "Permission denied"}), "");
  EXPECT_THAT(next_start_of({.unreadable = "Permission denied"}, &state, nodes).unproven_lines,
              ElementsAre("totem.cluster_name: lab"));
}

TEST_F(NextStartTest, OnlyTheMemoryOrTheFileOfTheStartProvesALineAfterAReload) {
  const std::string content = text("link_mode: rr");
  start(content);
  reload(content);
  const InForce late = without_memory(state);
  const model::NextStart guessed = next_start_of(file(content), &late, nodes);
  EXPECT_THAT(guessed.unproven_lines, ElementsAre("totem.link_mode: rr"));
  EXPECT_THAT(guessed.proven_lines, IsEmpty());
  EXPECT_EQ(changes_of(guessed), "");
  for (const model::NextStart& known :
       {next_start_of(file(content), &state, nodes),
        next_start_of(file(content, Origin::same_file), &late, nodes)}) {
    EXPECT_THAT(known.unproven_lines, IsEmpty());
    EXPECT_THAT(known.proven_lines, ElementsAre("totem.link_mode: rr"));
  }
}

TEST_F(NextStartTest, AnUnprovenSecretIsNamedWithoutItsValue) {
  const std::string content = text("key: hunter");
  state = after_loading(
      {.was_reloaded = true, .may_have_lost_lines = true, .first_file = keys(content)},
      keys(text()));
  state = with_lines_put_back(state, keys(content));
  EXPECT_THAT(next_start_of(file(content), &state, nodes).unproven_lines, ElementsAre("totem.key"));
}

TEST_F(NextStartTest, AnEntryWithoutAnIdKeepsTheOneThatCorosyncHasMadeFromItsAddress) {
  const auto udpu = [](const std::string& first, const std::string& second) {
    return "totem {\nversion: 2\ntransport: udpu\n}\nquorum {\nprovider: corosync_votequorum\n}\n"
           "nodelist {\nnode {\n" +
           first + "\n}\nnode {\n" + second + "\n}\n}\n";
  };
  const auto next = [&](const std::string& first, const std::string& second) {
    return next_start_of(file(udpu(first, second)), &state, {});
  };
  const std::string one = "ring0_addr: 10.0.0.1";
  const std::string beta = "ring0_addr: beta";
  start(udpu(one + "\nnodeid: 167772161", beta + "\nnodeid: 167772162"));
  const auto loaded_nodes = [&] {
    auto listed = listed_nodes(state.loaded, Dialect::v3);
    listed.at(0).links.at(0).resolved = "10.0.0.1";
    listed.at(1).links.at(0).resolved = "10.0.0.2";
    return listed;
  };
  const auto loaded = loaded_nodes();
  EXPECT_EQ(next(one, beta).nodes, loaded);
  EXPECT_EQ(next(one, beta).quorum, quorum_options(state.loaded, loaded));
  EXPECT_EQ(next(beta, one).nodes.at(0).id, loaded.at(1).id);
  EXPECT_EQ(changes_of(next(one, beta)), "");
  EXPECT_EQ(next(one, "ring0_addr: 10.0.0.3").nodes.at(1).id, model::NodeId{167772163});
  EXPECT_EQ(next(one, beta + "\nnodeid: 2").nodes.at(1).id, model::NodeId{2});

  start(udpu(one, beta));
  EXPECT_EQ(next(one, beta).nodes, loaded_nodes()) << "before 3.1.5";

  start(udpu(one + "\nnodeid: 1", beta + "\nnodeid: 1084771581"));
  const model::NextStart lost = next(one + "\nnodeid: 1", beta);
  EXPECT_EQ(changes_of(lost), R"(nodeid of beta from "1084771581" to "167772162")");
  EXPECT_TRUE(lost.changes.at(0).needs_restart);
}

TEST_F(NextStartTest, WritingTheIdThatCorosync2HasMadeIsNoChange) {
  const auto parsed = [](const std::string& id) {
    return parse("totem {\nclear_node_high_bit: yes\n}\nnodelist {\nnode {\n" + id +
                     "\nring0_addr: 128.0.0.7\n}\n}\n",
                 Dialect::v2);
  };
  const auto changes = [&](const std::string& from, const std::string& to) {
    state = after_loading({.dialect = Dialect::v2, .has_seen_start = true}, parsed(from).keys);
    return changes_of(next_start_of({.dialect = Dialect::v2, .parsed = parsed(to)}, &state, {}));
  };
  EXPECT_EQ(changes("", "nodeid: 7"), "");
  EXPECT_EQ(changes("nodeid: 7", ""), "");
  EXPECT_EQ(changes("", "nodeid: 1"), R"(nodeid of 128.0.0.7 from "7" to "1")");
}

TEST_F(NextStartTest, Corosync2NeedsAModeForASecondRingAndAnIdForIPv6) {
  std::string own_host = "a";
  const auto error = [&](const std::string& totem, const std::string& own,
                         const std::string& other = "") {
    const Parsed parsed =
        parse("totem {\nversion: 2\n" + totem + "\n}\nnodelist {\nnode {\n" + own +
                  "\nring0_addr: a\n}\nnode {\n" + other + "\nring0_addr: b\n}\n}",
              Dialect::v2);
    state = after_loading({.dialect = Dialect::v2}, {{"nodelist.local_node_pos", "0"},
                                                     {"nodelist.node.0.ring0_addr", own_host}});
    const auto next = next_start_of({.dialect = Dialect::v2, .parsed = parsed}, &state, {});
    return next.error.value_or(model::FileError{}).reason;
  };
  EXPECT_EQ(error("", "ring1_addr: c"), "nodelist.node.0.ring1_addr needs totem.rrp_mode");
  EXPECT_THAT(error("interface {\nringnumber: 1\nbindnetaddr: c\n}", ""), HasSubstr("rrp_mode"));
  EXPECT_EQ(error("rrp_mode: passive", "ring1_addr: c"), "");
  EXPECT_EQ(error("", "", "ring1_addr: c"), "");
  EXPECT_THAT(error("ip_version: ipv6", ""), HasSubstr("needs a nodeid"));
  EXPECT_EQ(error("ip_version: ipv6", "nodeid: 1"), "");
  own_host = "elsewhere";
  EXPECT_THAT(error("ip_version: ipv6", "nodeid: 1"), HasSubstr("node.1.ring0_addr has no IPv4"));
}

TEST_F(NextStartTest, NoNumberUnderADottedNameEndsTheExporter) {
  for (const char* const number : {"3689348814741910323", "18446744073709551615", "4294967295"}) {
    for (const char* const name : {"token", "token_retransmits_before_loss_const", "hold",
                                   "token_coefficient", "interface.0.knet_pong_count"}) {
      const std::string content = text("consensus: 9000") + "totem." + name + ": " + number;
      start(text());
      EXPECT_THAT(found(file(content)), HasSubstr(number)) << name;
      start(content);
      EXPECT_THAT(found(file(text())), HasSubstr(number)) << name;
    }
  }
}

TEST_F(NextStartTest, AnEmptyEntryTakesAPositionButIsNoNode) {
  const model::NextStart next = next_start_of(file(text("", "node {\n}\n")), &state, nodes);
  EXPECT_EQ(next.error, std::nullopt);
  EXPECT_EQ(changes_of(next), "");
  EXPECT_EQ(next.quorum.value().node_votes.size(), 2U);
}

// For each link, a bit for each of three nodes that has an address on it.
File file_with_links(const std::vector<unsigned>& links) {
  File file;
  std::string text = "totem {\nversion: 2\n}\nnodelist {\n";
  for (unsigned node = 1; node <= 3; ++node) {
    text += std::format("node {{\nnodeid: {0}\nname: node{0}\n", node);
    for (std::size_t link = 0; link < links.size(); ++link) {
      const std::string address = std::format("10.0.{}.{}", link, node);
      file.hosts[address] = {address};
      if ((links[link] >> (node - 1) & 1U) != 0) {
        text += std::format("ring{}_addr: {}\n", link, address);
      }
    }
    text += "}\n";
  }
  file.parsed = parse(text + "}\n", Dialect::v3);
  return file;
}

TEST_F(NextStartTest, OnlyALinkThatANodeLacksIsBlamed) {
  constexpr unsigned all = 0b111;
  const auto error = [&](const std::vector<unsigned>& links) {
    return next_start_of(file_with_links(links), &state, nodes).error.value_or({}).reason;
  };
  const auto blames = [](const std::string& links) {
    return ::testing::MatchesRegex("nodelist.node.[0-2].ring[" + links +
                                   "]_addr is of a link that another node lacks");
  };
  EXPECT_EQ(error({all, all}), "");
  EXPECT_EQ(error({all, all, all}), "");
  for (unsigned some = 1; some < all; ++some) {
    SCOPED_TRACE(some);
    EXPECT_THAT(error({all, some}), blames("1"));
    EXPECT_THAT(error({some, all}), blames("0"));
    EXPECT_THAT(error({all, all, some}), blames("2"));
    EXPECT_THAT(error({all, some, all}), blames("1"));
    EXPECT_THAT(error({some, all, all}), blames("0"));
    for (unsigned others = 1; others < all; ++others) {
      EXPECT_THAT(error({all, some, others}), blames("12")) << others;
    }
  }
}

TEST_F(NextStartTest, ANameWithABlankIsWholeOnlyIfItIsInForce) {
  const auto with = [](const std::string& name) {
    return "node {\nnodeid: 3\nring0_addr: 10.0.0.3\nname: rack a\n}\n"
           "node {\nnodeid: 4\nring0_addr: 10.0.0.4\nname: " +
           name + "\n}\n";
  };
  start(text("", with("rack b")));
  const model::NextStart next = next_start_of(file(text("", with("rack c"))), &state, nodes);
  EXPECT_EQ(next.nodes.at(1).name, "rack a");
  EXPECT_EQ(next.nodes.at(2).name, "rack …");
  EXPECT_EQ(next_start_of(file(text("", with("rack a"))), &state, nodes).listed_twice.value().value,
            "rack a");
}

TEST_F(NextStartTest, KnowsTheVotesOfThisNodeForAFileWithoutANodeList) {
  const auto own_votes = [&](const std::string& line) {
    return next_start_of(file(text() + "quorum {\n" + line + "\n}\n"), &state, nodes).own_votes;
  };
  EXPECT_EQ(own_votes(""), 1U);
  EXPECT_EQ(own_votes("votes: 2"), 2U);
}

}  // namespace
}  // namespace corosync_exporter::config
