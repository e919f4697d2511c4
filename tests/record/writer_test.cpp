// SPDX-License-Identifier: Apache-2.0
#include "record/writer.h"

#include <gmock/gmock.h>
#include <sys/types.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <span>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "entries.h"
#include "file_size_limit.h"
#include "model/history.h"
#include "temporary.h"

namespace {
// NOLINTNEXTLINE(cppcoreguidelines-avoid-non-const-global-variables): the call has no context
thread_local int next_error_of_fallocate = 0;
}  // namespace

// Only root could make a real file system that is full. The linker's --wrap needs these names.
// NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp,readability-identifier-naming)
extern "C" int __real_fallocate(int file, int mode, off_t offset, off_t bytes);
extern "C" int __wrap_fallocate(int file, int mode, off_t offset, off_t bytes) {
  if (next_error_of_fallocate == 0) {
    return __real_fallocate(file, mode, offset, bytes);
  }
  errno = std::exchange(next_error_of_fallocate, 0);
  return -1;
}
// NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp,readability-identifier-naming)

namespace corosync_exporter::record {
namespace {

class WriterTest : public ::testing::Test {
 protected:
  static constexpr Limits limits{
      .segment_bytes = 4096, .total_bytes = 40960, .bytes_before_reset = 4096, .resets = 2};

  static void append_all(Writer& writer, std::span<const RecordEntry> entries) {
    while (!entries.empty()) {
      // As in the recorder, a reset is the first of its entries.
      const auto reset = std::find_if(entries.begin() + 1, entries.end(), [](const auto& entry) {
        return std::holds_alternative<ResetFound>(entry.what);
      });
      entries = entries.subspan(writer.append({entries.begin(), reset}));
    }
  }
  void write(const std::vector<RecordEntry>& entries) {
    Writer writer{path, limits};
    append_all(writer, entries);
  }
  static Script& flap(Script& script, int times) {
    for (int i = 0; i < times; ++i) {
      script.tell({.kind = ChangeKind::links_flapped, .links = {{id(2), 0}}, .times = 1},
                  {std::string(90, 'n')});
    }
    return script;
  }
  [[nodiscard]] std::uintmax_t bytes() const {
    std::uintmax_t total = 0;
    for (const auto& file : std::filesystem::directory_iterator{path}) {
      total += file.file_size();
    }
    return total;
  }
  [[nodiscard]] std::vector<std::string> names() const {
    std::vector<std::string> found;
    for (const Segment segment : segments_in(path)) {
      found.push_back(name_of(segment));
    }
    return found;
  }

  const TemporaryDirectory directory{};
  const std::filesystem::path path = directory.path() / "new" / "record";
  const std::filesystem::path first = path / "record-00000001.jsonl";
};

TEST_F(WriterTest, RunsShareAFile) {
  const Script script = Script{}.start().stop().start();
  for (const RecordEntry& entry : script.entries()) {
    write({entry});
  }
  EXPECT_EQ(content_of(first), text_of(script.entries()));
}

TEST_F(WriterTest, ATornLineStaysAndTheNextEntryGetsItsOwn) {
  const std::vector<RecordEntry> start = Script{}.start().entries();
  write(start);
  std::ofstream{first, std::ios::app} << R"({"v":1,"at)";
  write(start);
  EXPECT_EQ(content_of(first), text_of(start) + "{\"v\":1,\"at\n" + text_of(start));
}

TEST_F(WriterTest, TheOldestFilesGoFirst) {
  Script script;
  write(flap(script.start(), 400).entries());
  EXPECT_LE(bytes(), limits.total_bytes);
  EXPECT_GT(bytes(), limits.total_bytes / 2);
  const std::vector<RecordEntry> kept = found_in(path).entries;
  EXPECT_TRUE(std::equal(kept.rbegin(), kept.rend(), script.entries().rbegin()));
}

TEST_F(WriterTest, AFlappingLinkDoesNotPushOutTheTimeBeforeTheNewestResets) {
  Script script;
  script.start().add(model::Setup{.node_id = id(1), .node = "node1"});
  for (std::uint64_t reset = 1; reset <= 3; ++reset) {
    flap(script, 60).tell({.kind = ChangeKind::token_lost, .times = reset});
    flap(script, 12).reset("boot" + std::to_string(reset));
  }
  write(flap(script, 400).entries());
  EXPECT_LE(bytes(), limits.total_bytes);

  Replay replay;
  std::vector<std::uint64_t> tokens;
  const Found found = found_in(path);
  for (const RecordEntry& entry : found.entries) {
    replay.take(entry);
    if (const Change* const change = change_in(entry);
        change != nullptr && change->kind == ChangeKind::token_lost) {
      tokens.push_back(*change->times);
    }
  }
  EXPECT_THAT(tokens, ::testing::ElementsAre(2, 3));
  // The script stores no incident, so that must equal what follows from all entries.
  EXPECT_EQ(replay.resets().incident, replayed(script).resets().incident);
  EXPECT_EQ(replay.resets().incident.value().resets, 3);
  EXPECT_EQ(replay.resets().counts, script.resets().counts);
  EXPECT_EQ(replay.resets().newest, script.resets().newest);
  EXPECT_EQ(found.entries.back(), script.entries().back());
  EXPECT_THAT(content_of(path / name_of(segments_in(path).back())),
              ::testing::HasSubstr(R"("node":"node1")"));
}

TEST_F(WriterTest, EachOfTwoResetsInARowBeginsAFile) {
  write(Script{}.start().reset("b").reset("c").entries());
  EXPECT_THAT(names(),
              ::testing::ElementsAre("record-00000001.jsonl", "record-00000002-after-reset.jsonl",
                                     "record-00000003-after-reset.jsonl"));
}

TEST_F(WriterTest, AResetTakesTheEmptyFileOfAFailedAttemptOnlyIfThatWasForAReset) {
  const std::vector<RecordEntry> entries = Script{}.start().reset("b").entries();
  const std::span from_reset = std::span{entries}.last(2);
  Writer writer{path, limits};
  {
    const FileSizeLimit full{0};
    EXPECT_THROW(append_all(writer, entries), std::system_error);
    EXPECT_THROW(append_all(writer, from_reset), std::system_error);
  }
  append_all(writer, from_reset);
  EXPECT_THAT(names(),
              ::testing::ElementsAre("record-00000001.jsonl", "record-00000002-after-reset.jsonl"));
}

TEST(LimitsTest, ARecordTakesLessThan4MbAndResetsAtMostHalfOfIt) {
  constexpr Limits limits;
  EXPECT_LT(limits.total_bytes + 4096, 4'000'000);
  EXPECT_LE(limits.resets * (limits.bytes_before_reset + 2 * limits.segment_bytes),
            limits.total_bytes / 2);
}

TEST_F(WriterTest, OtherFilesAndThoseOfALaterVersionStayAsTheyAre) {
  const std::string later = "{\"v\":2}\n";
  std::filesystem::create_directories(path);
  std::ofstream{first} << later;
  std::ofstream{path / "record-2.jsonl"} << "a copy";
  Writer writer{path, limits};
  writer.leave_alone({.number = 1});
  Script script;
  append_all(writer, flap(script, 400).entries());
  EXPECT_EQ(content_of(first), later);
  EXPECT_EQ(content_of(path / "record-2.jsonl"), "a copy");
}

TEST_F(WriterTest, AWriteThatFailedHalfWayLeavesNoTrace) {
  const std::vector<RecordEntry> entries = Script{}.start().stop().start().entries();
  Writer writer{path, limits};
  {
    const FileSizeLimit full{150};
    EXPECT_THROW(append_all(writer, entries), std::system_error);
  }
  append_all(writer, entries);
  EXPECT_EQ(content_of(first), text_of(entries));
}

TEST_F(WriterTest, NoFileBeginsWithoutItsSpaceUnlessTheFileSystemCannotReserveAny) {
  const std::vector<RecordEntry> entries = Script{}.start().entries();
  Writer writer{path, limits};
  for (const int full : {ENOSPC, EDQUOT}) {
    next_error_of_fallocate = full;
    EXPECT_THROW(append_all(writer, entries), std::system_error);
    EXPECT_THAT(names(), ::testing::IsEmpty());
  }
  next_error_of_fallocate = EOPNOTSUPP;
  append_all(writer, entries);
  EXPECT_EQ(content_of(first), text_of(entries));
}

TEST_F(WriterTest, GoesOnIfSomebodyRemovesTheDirectory) {
  const std::vector<RecordEntry> start = Script{}.start().entries();
  Writer writer{path, limits};
  append_all(writer, start);
  std::filesystem::remove_all(path);
  append_all(writer, start);
  EXPECT_EQ(found_in(path).entries, start);
  EXPECT_THROW((Writer{path, limits}), std::runtime_error) << "it holds the lock again";
}

// Somebody moves the directory away while a writer uses it.
class MovedRecordTest : public WriterTest {
 protected:
  void SetUp() override {
    append_all(writer, start);
    std::filesystem::rename(path, moved);
  }
  void expect_to_go_on(const std::vector<RecordEntry>& at_path) {
    append_all(writer, start);
    EXPECT_EQ(found_in(path).entries, at_path);
    EXPECT_THROW((Writer{path, limits}), std::runtime_error) << "it holds the lock there";
    EXPECT_NO_THROW((Writer{moved, limits})) << "and not on the old directory";
  }
  [[nodiscard]] std::string moved_text() const { return content_of(moved / first.filename()); }

  const std::vector<RecordEntry> start = Script{}.start().entries();
  const std::vector<RecordEntry> twice{start.at(0), start.at(0)};
  const std::filesystem::path moved = directory.path() / "record.old";
  Writer writer{path, limits};
};

TEST_F(MovedRecordTest, GoesOnInANewDirectory) {
  std::filesystem::create_directory(path);
  expect_to_go_on(start);
  EXPECT_EQ(moved_text(), text_of(start));
}

TEST_F(MovedRecordTest, CreatesTheDirectoryAgain) {
  expect_to_go_on(start);
  EXPECT_EQ(moved_text(), text_of(start));
}

TEST_F(MovedRecordTest, GoesOnBehindACopy) {
  std::filesystem::copy(moved, path);
  expect_to_go_on(twice);
  EXPECT_EQ(moved_text(), text_of(start));
}

TEST_F(MovedRecordTest, GoesOnInItsFileIfThatComesBack) {
  std::filesystem::create_directory(path);
  std::filesystem::rename(moved / first.filename(), first);
  expect_to_go_on(twice);
  EXPECT_EQ(content_of(first), text_of(twice));
}

TEST_F(MovedRecordTest, FailsWhileThePathCannotBeUsed) {
  std::ofstream{path} << "no directory";
  EXPECT_THROW(append_all(writer, start), std::system_error);
  writer.append_to_reserve(start);
  std::filesystem::remove(path);
  expect_to_go_on(start);
  EXPECT_EQ(moved_text(), text_of(start));
}

TEST_F(WriterTest, GoesOnIfSomebodyMovesTheFile) {
  const std::vector<RecordEntry> start = Script{}.start().entries();
  const std::filesystem::path moved = path / "for-the-ticket.jsonl";
  Writer writer{path, limits};
  append_all(writer, start);
  std::filesystem::rename(first, moved);
  append_all(writer, start);
  EXPECT_EQ(found_in(path).entries, start);
  EXPECT_EQ(content_of(moved), text_of(start));
}

}  // namespace
}  // namespace corosync_exporter::record
