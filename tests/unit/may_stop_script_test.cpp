// SPDX-License-Identifier: Apache-2.0
// deploy/may-stop acts on words of the program. If the two disagree, a refusal can become a yes.
#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <regex>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "status/may_stop.h"

namespace corosync_exporter::status::script {
namespace {

using model::Cause;
using model::NextStart;
using Names = std::set<std::string>;

std::vector<std::string> lines() {
  std::ifstream file{MAY_STOP_SCRIPT};
  std::vector<std::string> all;
  for (std::string line; std::getline(file, line);) {
    all.push_back(line);
  }
  return all;
}

// The script's constants SAYS_NAME, by NAME.
std::map<std::string, std::regex> read_phrases() {
  const std::regex constant{"readonly SAYS_(\\w+)='(.*)'"};
  std::map<std::string, std::regex> all;
  for (const std::string& line : lines()) {
    if (std::smatch found; std::regex_match(line, found, constant)) {
      all.try_emplace(found[1], found.str(2), std::regex::extended);
    }
  }
  return all;
}

class MayStopScriptTest : public ::testing::Test {
 protected:
  [[nodiscard]] Names recognised_in(const std::string& text) const {
    Names names;
    for (const auto& [name, pattern] : phrases_) {
      if (std::regex_search(text, pattern)) {
        names.insert(name);
      }
    }
    return names;
  }

  [[nodiscard]] std::string taken_from(const std::string& text, const std::string& name) const {
    std::smatch found;
    return std::regex_search(text, found, phrases_.at(name)) ? found.str(1) : "";
  }

 private:
  std::map<std::string, std::regex> phrases_ = read_phrases();
};

std::string yes_with(NextStart next) {
  if (next.file.empty()) {
    next.file = model::usual_corosync_conf;
  }
  return answer_line({}, {.outlook = model::Outlook::quorate, .cause = Cause::votes},
                     {.next_start = std::move(next)});
}

TEST_F(MayStopScriptTest, RecognisesEachPhraseWhereTheProgramMeansItAndNowhereElse) {
  const std::string code{notes_of({.may_reload_have_failed = true}).at(0).code};
  std::vector<std::pair<std::string, Names>> texts{
      {yes_with({}), {"ANSWER"}},
      {yes_with({.file = "/srv/other.conf"}), {"ANSWER", "OTHER_FILE"}},
      {yes_with({.changes = {{}}}), {"ANSWER", "NOTE"}},
      {yes_with({.unproven_lines = {"totem.netmtu: 1400"}}), {"ANSWER", "NOTE", "UNPROVEN"}},
      {yes_with({.not_compared = "slow", .is_pending = true}), {"ANSWER", "NOTE", "NOT_COMPARED"}},
      {yes_with({.not_compared = "Permission denied"}), {"ANSWER", "NOT_COMPARED"}},
      {yes_with({.not_compared = model::file_is_missing}), {"ANSWER", "NOT_COMPARED", "NO_FILE"}},
      {yes_with({.not_compared = model::file_must_be_named}),
       {"ANSWER", "NOT_COMPARED", "NAME_THE_FILE"}},
      {model::file_was_replaced, {"REPLACED"}},
      {model::hosts_were_replaced, {"REPLACED"}},
      {'"' + code + '"', {"ONLY_RELOAD_UNKNOWN"}},
      {'"' + code + R"(","will_not_start")", {}}};
  const std::set unread{Cause::not_connected, Cause::not_read, Cause::busy, Cause::forming};
  for (int number = 0; number <= static_cast<int>(Cause::several); ++number) {
    const auto cause = static_cast<Cause>(number);
    texts.emplace_back(answer_line({}, {.cause = cause}, {}),
                       unread.contains(cause) ? Names{"ANSWER", "UNREAD"} : Names{"ANSWER"});
    texts.emplace_back(name_of(cause), cause == Cause::device ? Names{"DEVICE"} : Names{});
  }
  Names tested;
  for (const auto& [text, names] : texts) {
    EXPECT_EQ(recognised_in(text), names) << text;
    tested.insert(names.begin(), names.end());
  }
  EXPECT_EQ(tested.size(), read_phrases().size()) << "each phrase of the script needs a text here";
}

TEST_F(MayStopScriptTest, TakesTheFileAndTheLineFromAnAnswer) {
  const std::string said =
      yes_with({.file = "/srv/my cluster.conf", .unproven_lines = {"totem.link_mode: active"}});
  EXPECT_EQ(taken_from(said, "OTHER_FILE"), "/srv/my cluster.conf");
  EXPECT_EQ(taken_from(said, "UNPROVEN"), "\"totem.link_mode: active\"");
}

TEST_F(MayStopScriptTest, ComparesAnswersOnlyWithItsNamedPhrases) {
  const std::regex literal{
      R"(\$(root_says|noted|notes|reason) (==|!=|=~) (?!\$SAYS_)|\$1 [=!]= \*")"};
  const auto script = lines();
  ASSERT_FALSE(script.empty());
  for (const std::string& line : script) {
    EXPECT_FALSE(std::regex_search(line, literal)) << line;
  }
}

}  // namespace
}  // namespace corosync_exporter::status::script
