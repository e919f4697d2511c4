// SPDX-License-Identifier: Apache-2.0
#include "status/runbook.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <memory>
#include <regex>
#include <set>
#include <utility>
#include <vector>

#include "checks/policy.h"
#include "status/page.h"
#include "status/status.h"

namespace corosync_exporter::status {
namespace {

std::string page(const Status& status = {}) {
  return runbook_page(status, {.nonce = "0123", .version = "1.2.3-<x>"});
}

std::set<std::string> all_of(const std::string& text, const std::string& pattern) {
  const std::regex regex{pattern};
  std::set<std::string> found;
  for (std::sregex_iterator it{text.begin(), text.end(), regex}; it != std::sregex_iterator{};
       ++it) {
    found.insert((*it)[1]);
  }
  return found;
}

TEST(RunbookTest, EachSectionHasAnAnchorAndEachLinkLeadsToOne) {
  const std::string text = page();
  const auto anchors = all_of(text, "<h2 id=\"([a-z]+)\">");
  EXPECT_GT(anchors.size(), 20);
  const auto links = all_of(text, "href=\"#([^\"]*)\"");
  EXPECT_TRUE(std::ranges::includes(links, anchors));
  EXPECT_TRUE(std::ranges::includes(all_of(text, " id=\"([a-z_]+)\""), links));
  EXPECT_EQ(all_of(text, "(<h2>)"), std::set<std::string>{}) << "all sections must have an anchor";
}

TEST(RunbookTest, EachCheckHasAnAnchorAndCanBeTurnedOff) {
  const std::string text = page();
  const auto names = checks::check_names();
  EXPECT_EQ(all_of(text, "<h4 id=\"([a-z_]+)\">"),
            std::set<std::string>(names.begin(), names.end()));
  EXPECT_NE(text.find("<a href=\"#single_link\">a second link</a>"), std::string::npos);
  EXPECT_NE(text.find("--config.ignore-check=CHECK"), std::string::npos);
}

TEST(RunbookTest, NamesTheFileOfEachDocumentThatItCannotLink) {
  const auto files = all_of(
      page(), "see <code[^>]*><span[^>]*>/usr/share/doc/prometheus-corosync-exporter/([^<]*)");
  EXPECT_TRUE(files.contains("docs/tested-systems.md"));
  for (const std::string& file : files) {  // the package has them as the source does
    EXPECT_TRUE(std::filesystem::is_regular_file(std::filesystem::path{SOURCE_DIRECTORY} / file))
        << file;
  }
}

TEST(RunbookTest, EachWarningOfTheStatusPageLeadsToASection) {
  const auto anchors = all_of(page(), "<h2 id=\"([a-z]+)\">");
  for (int kind = 0; kind <= static_cast<int>(WarningKind::source_failing); ++kind) {
    const std::string_view alert = alert_of(WarningKind{kind});
    EXPECT_TRUE(anchors.contains(anchor_of(alert))) << name_of(WarningKind{kind});
  }
  for (const char* alert : {"CorosyncQuorumLost", "CorosyncDown"}) {  // they belong to the verdict
    EXPECT_TRUE(anchors.contains(anchor_of(alert))) << alert;
  }
}

TEST(RunbookTest, EachHeadlineButTheGreenOneIsExplainedAndLeadsToASection) {
  const std::string text = page();
  const std::vector<std::pair<Status, std::string>> headlines{
      {{.verdict = Standing::not_quorate, .up = true}, "Not quorate"},
      {{.verdict = Standing::quorate, .up = true}, "Quorate, unconfirmed"},
      {{.verdict = Standing::unknown, .up = true}, "Unknown"},
      {{.verdict = Standing::unknown, .up = false}, "Unknown"},
      {{.verdict = Standing::quorate,
        .up = true,
        .unsettled_for = std::chrono::seconds{20},
        .is_overdue = true},
       "Quorum in doubt"}};
  for (auto [status, headline] : headlines) {
    status.timeline = std::make_shared<const model::Timeline>(SteadyTime{});
    const std::string html = status_page(status, {.nonce = "0123", .version = "1"});
    EXPECT_NE(html.find(">" + headline + "</h1>"), std::string::npos) << headline;
    EXPECT_NE(text.find("<strong>" + headline + "</strong>"), std::string::npos) << headline;
    const auto sections = all_of(html, "href='runbook#([a-z]+)'");
    ASSERT_EQ(sections.size(), 1) << headline;
    EXPECT_NE(text.find("<h2 id=\"" + *sections.begin() + "\">"), std::string::npos) << headline;
  }
}

TEST(RunbookTest, TheWholeNameOfEachAlertIsALink) {
  const std::string text = page();
  EXPECT_NE(text.find("(<a href=\"#corosyncwaitingforall\">CorosyncWaitingForAll</a>)"),
            std::string::npos);
  EXPECT_NE(
      text.find("<li><a href=\"#corosyncquorumlostbriefly\">CorosyncQuorumLostBriefly</a></li>"),
      std::string::npos);
}

TEST(RunbookTest, NamesItsNodeAndCluster) {
  EXPECT_NE(page().find(">Status of this node</a>"), std::string::npos);
  Status status{.info = model::ClusterInfo{.cluster_name = "<east>"},
                .local_node = model::NodeId{1}};
  EXPECT_NE(page(status).find(">Status of 1 in cluster &lt;east&gt;</a>"), std::string::npos);
}

TEST(RunbookTest, HasOnlyLinksToPagesOfTheExporterAndToTheVendorsGuides) {
  const std::regex guide{R"(https://(pve\.proxmox|docs\.redhat|documentation\.suse)\.com/.*)"};
  for (const std::string& link : all_of(page(), "href=[\"']([^\"']*)[\"']")) {
    EXPECT_TRUE(link.starts_with('#') || link == "./" || link == "data:," ||
                std::regex_match(link, guide))
        << link;
  }
}

TEST(RunbookTest, IsACompletePageWithTheNonceOfItsPolicy) {
  const std::string text = page();
  EXPECT_NE(text.find("<style nonce=\"0123\">"), std::string::npos);
  EXPECT_NE(text.find("corosync-exporter 1.2.3-&lt;x&gt;"), std::string::npos);
  EXPECT_EQ(text.find("{{"), std::string::npos);
  EXPECT_EQ(text.find("@COMMON_STYLE@"), std::string::npos);
  EXPECT_EQ(text.find("<script"), std::string::npos);
  EXPECT_TRUE(text.ends_with("</html>\n"));
}

TEST(AnchorTest, IsTheNameInLowerCase) { EXPECT_EQ(anchor_of("CorosyncHung"), "corosynchung"); }

}  // namespace
}  // namespace corosync_exporter::status
