// SPDX-License-Identifier: Apache-2.0
// Damage costs only the lines that it has hit.
#include <gmock/gmock.h>

#include <algorithm>
#include <random>
#include <string>
#include <vector>

#include "entries.h"
#include "status/report.h"

namespace corosync_exporter::record {
namespace {

class DamageTest : public ::testing::Test {
 protected:
  // The entries whose lines, without their newlines, lie wholly outside of [begin, end).
  [[nodiscard]] std::vector<RecordEntry> untouched(std::size_t begin, std::size_t end) const {
    std::vector<RecordEntry> kept;
    std::size_t at = 0;
    for (const RecordEntry& entry : entries) {
      const std::size_t next = text.find('\n', at) + 1;
      if (next - 1 <= begin || at >= end) {
        kept.push_back(entry);
      }
      at = next;
    }
    return kept;
  }

  const std::vector<RecordEntry> entries = entries_of_version_1();
  const std::string text = text_of(entries);
};

bool contains_in_order(const std::vector<RecordEntry>& all, const std::vector<RecordEntry>& some) {
  auto next = some.begin();
  for (const RecordEntry& entry : all) {
    next += next != some.end() && *next == entry ? 1 : 0;
  }
  return next == some.end();
}

TEST_F(DamageTest, ATornLastLineCostsThatLine) {
  const Found found = found_in_text(text.substr(0, text.size() - 10));
  EXPECT_EQ(found.entries, std::vector(entries.begin(), entries.end() - 1));
  EXPECT_THAT(found.unreadable,
              ::testing::ElementsAre(Unreadable{.file = "record-00000001.jsonl", .lines = 1}));
}

TEST_F(DamageTest, ZeroesAtTheEndCostNothing) {
  const Found found = found_in_text(text + std::string(4096, '\0'));
  EXPECT_EQ(found.entries, entries);
  EXPECT_EQ(found.unreadable.size(), 1);
}

TEST_F(DamageTest, AFileFromAWindowsEditorIsWhole) {
  std::string edited;
  for (const char c : text) {
    edited += c == '\n' ? "\r\n\r\n" : std::string(1, c);
  }
  const Found found = found_in_text(edited);
  EXPECT_EQ(found.entries, entries);
  EXPECT_THAT(found.unreadable, ::testing::IsEmpty());
}

TEST_F(DamageTest, AFileOfALaterVersionIsAGapAndNoDamage) {
  const Found found = found_in_text("{\"v\":2,\"kind\":\"sample\"}\nanything\n");
  EXPECT_THAT(found.entries, ::testing::IsEmpty());
  EXPECT_THAT(found.unreadable,
              ::testing::ElementsAre(Unreadable{.file = "record-00000001.jsonl", .version = 2}));
  EXPECT_EQ(found.gaps, 1);
}

TEST_F(DamageTest, DeepNestingIsOnlyDamage) {
  const Found found = found_in_text("{\"v\":" + std::string(20000, '[') + "}\n" + text);
  EXPECT_EQ(found.entries, entries);
}

TEST_F(DamageTest, RandomCutsAndDamageCostOnlyTheLinesThatTheyHit) {
  for (std::uint32_t seed = 1; seed <= 150; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    std::mt19937 random{seed};
    const std::size_t begin = random() % text.size();
    std::size_t end = std::min(text.size(), begin + 1 + random() % (1U << (random() % 10)));
    std::string damaged = text;
    const auto way = seed % 3;
    if (way == 0) {
      damaged.resize(begin);
      end = text.size();
    } else {
      std::generate_n(&damaged[begin], end - begin,
                      [&] { return static_cast<char>(way == 1 ? 0 : random()); });
    }
    const Found found = found_in_text(damaged);
    const std::vector<RecordEntry> kept = untouched(begin, end);
    ASSERT_TRUE(contains_in_order(found.entries, kept)) << damaged;
    if (way != 2) {  // random bytes may happen to be valid
      ASSERT_EQ(found.entries, kept);
    }
    if (way == 1) {
      ASSERT_EQ(found.unreadable.size(), 1);
    }
    status::Report report;
    std::ranges::for_each(found.entries, [&](const RecordEntry& entry) { report.take(entry); });
    ASSERT_THAT(report.text(), ::testing::HasSubstr(" resets: "));
  }
}

}  // namespace
}  // namespace corosync_exporter::record
