// SPDX-License-Identifier: Apache-2.0
// Compares the table of families with the pages, and with the document that is generated from it.
#include "exposition/table.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <memory>
#include <set>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "exposition/renderer.h"
#include "page_text.h"
#include "random_events.h"
#include "story.h"

namespace corosync_exporter::exposition {

using namespace model;

namespace {

// ---- Lifetimes ---------------------------------------------------------------------------------

std::vector<std::string> families(const ClusterState& state, SteadyTime now) {
  return read_page(Renderer{Build{}}.text(std::make_shared<const ClusterState>(state), now, {}, {}))
      .families;
}

Lifetime lifetime_of(const std::string& name) {
  for (const Section& section : sections) {
    for (const Description& family : section.rows) {
      if (family.name == name) {
        return family.lifetime;
      }
    }
  }
  ADD_FAILURE() << "the table does not have " << name;
  return {};
}

TEST(TableTest, FamiliesHaveTheLifetimeInTheTable) {
  std::set<Lifetime> seen;
  for (std::uint32_t seed = 1; seed <= 100; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    RandomEvents random{seed};
    Story story;
    for (int i = 0; i < 20; ++i) {
      story.wait(random.pause()).then(random.event());
      Story failed = story;
      for (const Source source : {Source::votequorum, Source::cmap, Source::cfg}) {
        failed.then(ReadingFailed{.source = source});
      }
      Story gone = story;
      gone.disconnect();
      for (const auto& family : families(story.state(), story.now().steady)) {
        seen.insert(lifetime_of(family));
      }
      for (const auto& family : families(failed.state(), failed.now().steady)) {
        ASSERT_NE(lifetime_of(family), Lifetime::reading) << family;
      }
      for (const auto& family : families(gone.state(), gone.now().steady)) {
        ASSERT_EQ(lifetime_of(family), Lifetime::kept) << family;
      }
    }
  }
  EXPECT_EQ(seen.size(), 3) << "the test must see all of them";
}

// ---- The document ------------------------------------------------------------------------------

std::string_view name_of(Lifetime lifetime) {
  switch (lifetime) {
    case Lifetime::present:
      return "present";
    case Lifetime::reading:
      return "reading";
    case Lifetime::kept:
      return "kept";
  }
  return "";
}

std::string row_of(const Description& family) {
  std::string labels{family.labels};
  std::ranges::replace(labels, ' ', ',');
  std::string row = "| `" + std::string{family.name};
  row += labels.empty() ? "" : "{" + labels + "}";
  row += "` | " + std::string{name_of(family.lifetime)} + " | " + std::string{family.help};
  row += family.more.empty() ? "" : " " + std::string{family.more};
  row += family.key.empty() ? "" : " (`" + std::string{family.key} + "`)";
  return row + " |\n";
}

std::string table_of(const Section& section) {
  std::string text = "| family | lifetime | meaning |\n| --- | --- | --- |\n";
  for (const Description& family : section.rows) {
    text += row_of(family);
  }
  return text;
}

// `document` with a new table in each section; it replaces the first one below the heading.
std::string with_tables(const std::string& document) {
  std::string text;
  const Section* section = nullptr;  // the section whose table comes next
  bool replacing = false;
  std::istringstream lines{document};
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("## ")) {
      for (const Section& each : sections) {
        section = line.substr(3) == each.heading ? &each : section;
      }
    }
    if (line.starts_with("| family |") && section != nullptr) {
      text += table_of(*section);
      section = nullptr;
      replacing = true;
    }
    replacing = replacing && line.starts_with('|');
    text += replacing ? "" : line + "\n";
  }
  return text;
}

TEST(TableTest, IsTheSameInTheDocument) {
  std::ostringstream document;
  document << std::ifstream{METRICS_DOCUMENT}.rdbuf();
  const std::string made = with_tables(document.str());
  if (std::getenv("UPDATE_GOLDEN") != nullptr) {
    std::ofstream{METRICS_DOCUMENT} << made;
    GTEST_SKIP() << "written: " << METRICS_DOCUMENT;
  }
  EXPECT_TRUE(document.str() == made) << "UPDATE_GOLDEN=1 updates the document's tables";
  for (const Section& section : sections) {
    EXPECT_NE(made.find(table_of(section)), std::string::npos) << section.heading;
  }
}

}  // namespace
}  // namespace corosync_exporter::exposition
