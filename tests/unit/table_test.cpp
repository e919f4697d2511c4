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
#include "stories.h"
#include "story.h"

namespace corosync_exporter::exposition {

using namespace model;

namespace {

// ---- Lifetimes ---------------------------------------------------------------------------------

std::vector<std::string> families(const Story& story) {
  const auto state = std::make_shared<const ClusterState>(story.state());
  return read_page(Renderer{Build{}}.text(state, story.now().steady, {}, {})).families;
}

// The families on the pages of random states, before and after their values become unknown.
struct Met {
  std::set<std::string> while_read;
  std::set<std::string> while_readings_fail;
  std::set<std::string> while_not_up;

  void look_at(const Story& story) {
    Story read = Story{story}.pass_tokens();
    for (const Source source : all_sources) {
      read.then(SourceRead{source});
    }
    Story failed = read;
    for (const Source source : all_sources) {
      failed.then(ReadingFailed{.source = source});
    }
    add(while_read, read);
    add(while_readings_fail, failed);
    add(while_not_up, Story{read}.disconnect());
    add(while_not_up, Story{read}.wait(read.state().stale_after + std::chrono::seconds{1}));
  }

  static void add(std::set<std::string>& met, const Story& story) {
    for (std::string& family : families(story)) {
      met.insert(std::move(family));
    }
  }
};

TEST(TableTest, FamiliesHaveTheLifetimeInTheTable) {
  Met met;
  for (std::uint32_t seed = 1; seed <= 100; ++seed) {
    RandomEvents random{seed};
    // Random events seldom make a whole cluster, or both readings of a link.
    Story story = quorate()
                      .then(random.event_of_kind<ReachabilityRead>())
                      .then(random.event_of_kind<LinkStatisticsRead>());
    for (int i = 1; i <= 16; ++i) {
      story.wait(random.pause()).then(random.event());
      if (i % 5 == 1) {
        met.look_at(story);
      }
    }
  }
  for (const Section& section : sections) {
    for (const Description& family : section.rows) {
      if (family.lifetime == Lifetime::kept) {
        continue;
      }
      const std::string name{family.name};
      EXPECT_TRUE(met.while_read.contains(name))
          << name << " has no value from random_events.h or watch/totem_statistics.h";
      EXPECT_EQ(met.while_readings_fail.contains(name), family.lifetime == Lifetime::present)
          << name;
      EXPECT_FALSE(met.while_not_up.contains(name)) << name;
    }
  }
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
