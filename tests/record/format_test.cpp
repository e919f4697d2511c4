// SPDX-License-Identifier: Apache-2.0
#include "record/format.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <fstream>
#include <iterator>
#include <set>
#include <string>
#include <variant>

#include "entries.h"

namespace corosync_exporter::record {
namespace {

std::string line_with(const std::string& fields) {
  return R"({"v":1,"at":"2026-03-12T03:12:01.500Z","quorum":"held",)" + fields + "}";
}

TEST(FormatTest, ARecordOfVersion1OpensWhole) {
  const Found found = found_in(VERSION_1_DIRECTORY);
  EXPECT_EQ(found.entries, entries_of_version_1());
  EXPECT_THAT(found.unreadable, ::testing::IsEmpty());
  EXPECT_EQ(found.gaps, 0);
}

// The first release with a record wrote it on a real cluster: a reboot, a sync that got stuck, a
// cut and a reset.
TEST(FormatTest, ARealRecordOfVersion1LosesNothing) {
  const std::filesystem::path directory{VERSION_1_CLUSTER_DIRECTORY};
  const Found found = found_in(directory);
  EXPECT_EQ(text_of(found.entries),
            content_of(directory / "record-00000001.jsonl") +
                content_of(directory / "record-00000002-after-reset.jsonl"));
  EXPECT_THAT(kinds_in(found.entries), ::testing::Contains("sync_stuck"));
}

TEST(FormatTest, EachKindIsReadAsItWasWritten) {
  std::vector<RecordEntry> entries = entries_of_version_1();
  std::ranges::copy(entries_of_added_kinds(), std::back_inserter(entries));
  EXPECT_EQ(found_in_text(text_of(entries)).entries, entries);
  const auto kinds = kinds_in(entries);
  // Except the two ends of a run that only a reader finds.
  EXPECT_EQ(std::set(kinds.begin(), kinds.end()).size(),
            static_cast<std::size_t>(ChangeKind::entries_dropped) + 1 - 2);
}

TEST(FormatTest, EachKindOfChangeIsDocumented) {
  const auto text_in = [](const char* name) {
    std::ifstream file{std::string{PROJECT_DIRECTORY} + name};
    return std::string{std::istreambuf_iterator<char>{file}, {}};
  };
  const std::string schema = text_in("/deploy/status.schema.json");
  const std::string document = text_in("/docs/record-format.md");
  for (int number = 0; number <= static_cast<int>(ChangeKind::entries_dropped); ++number) {
    const auto kind = static_cast<ChangeKind>(number);
    const std::string name{name_of(kind)};
    const bool is_stored = kind != ChangeKind::exporter_killed && kind != ChangeKind::host_reset;
    EXPECT_NE(schema.find('"' + name + '"'), std::string::npos) << name;
    EXPECT_EQ(document.contains('`' + name + '`'), is_stored) << name;
  }
}

TEST(FormatTest, AddedFieldsAreReadAsTheyWereWritten) {
  Script script;
  script.start(12500ms).add(model::Setup{.names = {{id(1), "node1"}, {id(7), "node7"}}});
  script.tell({.kind = ChangeKind::fell_silent, .lasted = 15s, .is_at_least = true});
  const Reset first{
      .last_entry = {.at = time_after(1s)}, .detected = time_after(2s), .by_watchdog = true};
  script.add(Resets{.newest = Reset{}, .incident = Incident{.resets = 3, .first = first}});
  EXPECT_EQ(found_in_text(text_of(script.entries())).entries, script.entries());
}

TEST(FormatTest, NamesStayInOneLineOfPrintableAscii) {
  const std::string name = "a\n\x1b[2J\x7f\u009b{\"v\":1}\\";
  Script script;
  script.tell({.kind = ChangeKind::nodes_left, .nodes = ids({2})}, {name});
  const std::string line = text_of(script.entries());
  EXPECT_TRUE(
      std::all_of(line.begin(), line.end() - 1, [](char c) { return c >= ' ' && c <= '~'; }));
  EXPECT_EQ(line.rfind(line_beginning), 0);
  EXPECT_EQ(found_in_text(line).entries, script.entries());
}

TEST(FormatTest, ACalmSampleIsSmall) {
  Script script;
  script.boot(std::string(32, 'f')).quorum(QuorumState::held).add(Sample{});
  EXPECT_LT(text_of(script.entries()).size(), 128);
}

TEST(FormatTest, KindsAndFieldsOfALaterReleaseAreNoDamage) {
  const Found found = found_in_text(line_with(R"("kind":"unheard_of","x":[1])") + "\n" +
                                    line_with(R"("kind":"reloaded","y":{})") + "\n");
  ASSERT_EQ(found.entries.size(), 2);
  EXPECT_EQ(std::get<UnknownKind>(found.entries[0].what).kind, "unheard_of");
  EXPECT_THAT(kinds_in(found.entries), ::testing::ElementsAre("reloaded"));
  EXPECT_THAT(found.unreadable, ::testing::IsEmpty());
}

TEST(FormatTest, AnEntryWithoutWhatItsKindNeedsIsDamaged) {
  for (const char* const fields :
       {R"("kind":"nodes_left")", R"("kind":"nodes_left","nodes":[{"id":-1}])",
        R"("kind":"links_down","links":[{"id":1,"link":256}])", R"("kind":"disconnected")",
        R"("kind":"slow_sync","seconds":-1)", R"("kind":"slow_sync","seconds":1e300)",
        R"("kind":"source_recovered","source":"x")", R"("kind":7)", R"("boot":"a")",
        R"("kind":"reset_found","resets":{"lost":1,"held":0,"unknown":0})"}) {
    EXPECT_TRUE(std::holds_alternative<Damaged>(decode(line_with(fields)))) << fields;
  }
}

TEST(FormatTest, OnlyRealTimesAreRead) {
  EXPECT_EQ(from_rfc3339("2023-11-14T22:13:20.123Z"), beginning.system + 123ms);
  for (const char* const text :
       {"", "2023-11-14T22:13:20Z", "2023-02-29T00:00:00.000Z", "2023-11-14T24:00:00.000Z",
        "1969-12-31T23:59:59.999Z", "9999-01-01T00:00:00.000Z", "2023-11-14T22:13:20.123Z "}) {
    EXPECT_EQ(from_rfc3339(text), std::nullopt) << text;
  }
}

}  // namespace
}  // namespace corosync_exporter::record
