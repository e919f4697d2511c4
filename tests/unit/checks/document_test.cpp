// SPDX-License-Identifier: Apache-2.0
// Compares the table of checks with the part of docs/checks.md that is made from it.
#include <gtest/gtest.h>

#include <cstddef>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <string>
#include <string_view>

#include "checks/check.h"

namespace corosync_exporter::checks {
namespace {

std::string paragraph(const std::string& text) {
  constexpr std::size_t columns = 140;
  std::string lines;
  std::string line;
  std::istringstream words{text};
  for (std::string word; words >> word;) {
    if (line.size() + 1 + word.size() > columns) {
      lines += line + "\n";
      line.clear();
    }
    line += (line.empty() ? "" : " ") + word;
  }
  return "\n" + lines + line + "\n";
}

std::string sections(Severity severity) {
  std::string text;
  for (const Check& check : all_checks()) {
    if (check.severity == severity) {
      text += "\n### " + std::string{check.name} + "\n" + paragraph(std::string{check.finds});
      text += paragraph("**What to change:** " + std::string{check.remedy});
      text += paragraph("Source: " + std::string{check.source} + ".");
    }
  }
  return text;
}

TEST(ChecksDocumentTest, HasTheChecksOfTheTable) {
  constexpr std::string_view heading = "## Warnings\n";
  std::ostringstream file;
  file << std::ifstream{CHECKS_DOCUMENT}.rdbuf();
  const std::string document = file.str();
  const std::size_t begin = document.find(heading);
  const std::size_t end = document.find("\n## Special cases\n", begin);
  ASSERT_NE(end, std::string::npos);
  const std::string made = document.substr(0, begin + heading.size()) +
                           sections(Severity::warning) + "\n## Advice\n" +
                           sections(Severity::info) + document.substr(end);
  if (std::getenv("UPDATE_GOLDEN") != nullptr) {
    std::ofstream{CHECKS_DOCUMENT} << made;
    GTEST_SKIP() << "written: " << CHECKS_DOCUMENT;
  }
  EXPECT_TRUE(document == made) << "UPDATE_GOLDEN=1 updates the document";
}

}  // namespace
}  // namespace corosync_exporter::checks
