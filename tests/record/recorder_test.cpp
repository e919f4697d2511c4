// SPDX-License-Identifier: Apache-2.0
// The recorder with its thread and real files. tests/cluster/test_record.py has disks that stall
// and lose what was not synced.
#include "record/recorder.h"

#include <gmock/gmock.h>

#include <cerrno>
#include <filesystem>
#include <fstream>
#include <functional>
#include <memory>
#include <string>
#include <system_error>
#include <thread>
#include <vector>

#include "base/clock.h"
#include "entries.h"
#include "file_size_limit.h"
#include "model/incident.h"
#include "record/boot_status.h"
#include "record/directory.h"
#include "temporary.h"

namespace corosync_exporter::record {
namespace {

class RecorderTest : public ::testing::Test {
 protected:
  [[nodiscard]] std::unique_ptr<Recorder> started(const std::string& boot) const {
    auto recorder = std::make_unique<Recorder>(Recorder::Settings{.directory = path,
                                                                  .boot = boot,
                                                                  .watchdogs = watchdogs,
                                                                  .retry_after = 10ms,
                                                                  .read_patience = 1min},
                                               log);
    recorder->start(current_moment());
    return recorder;
  }

  static Storage once(const Recorder& recorder, const std::function<bool(const Storage&)>& is) {
    const SteadyTime until = current_moment().steady + 1min;
    Storage storage;
    while (!is(storage = recorder.storage(current_moment().steady + 1s)) &&
           current_moment().steady < until) {
      std::this_thread::sleep_for(2ms);
    }
    EXPECT_TRUE(is(storage)) << storage.problem;
    return storage;
  }
  static Storage synced(const Recorder& recorder) {
    return once(recorder, [](const Storage& now) { return now.up == true && now.unsynced == 0s; });
  }
  static Storage failing(const Recorder& recorder) {
    return once(recorder, [](const Storage& now) { return now.up == false; });
  }
  static void finish(Recorder& recorder) {
    recorder.finish({.at = current_moment().system});
    EXPECT_TRUE(recorder.wait(current_moment().steady + 1min));
  }

  [[nodiscard]] std::size_t logged(const std::string& words) const {
    const std::string text = log_file.text();
    std::size_t count = 0;
    for (std::size_t at = 0; (at = text.find(words, at)) != std::string::npos; ++at) {
      ++count;
    }
    return count;
  }

  void load_watchdog(const std::string& name, const std::string& status) const {
    std::filesystem::create_directories(watchdogs / name);
    std::ofstream{watchdogs / name / "bootstatus"} << status << '\n';
  }
  static bool is_by_watchdog(const Storage& storage) {
    return storage.history && storage.history->resets.newest.value().by_watchdog;
  }

  const TemporaryDirectory directory{};
  const std::filesystem::path watchdogs = directory.path() / "watchdog";
  const std::filesystem::path path = directory.path() / "record";
  const std::filesystem::path first = path / "record-00000001.jsonl";
  const LogFile log_file{};
  const Logger log{LogLevel::info, LogFormat::logfmt, log_file.descriptor()};
  const std::vector<RecordEntry> loss =
      Script{}.quorum(QuorumState::lost).tell(ChangeKind::quorum_lost).entries();
};

TEST_F(RecorderTest, FindsAResetOnceAndKeepsIt) {
  started("a")->add(loss);  // and no clean end
  const Resets found = synced(*started("b")).history->resets;
  EXPECT_EQ(count_of(found, QuorumState::lost), 1);
  ASSERT_TRUE(found.newest);
  EXPECT_EQ(found.newest->last_entry, loss[0].stamp);

  finish(*started("b"));
  EXPECT_EQ(synced(*started("c")).history->resets, found);
  EXPECT_EQ(logged("stopped without a shutdown"), 1);
}

TEST_F(RecorderTest, OnlyTheBitOfAResetCountsAsTheWordOfAWatchdog) {
  EXPECT_FALSE(has_watchdog_fired(watchdogs));
  for (const char* const status : {"0", "1", "31", "64", "", "yes", "-1", "4294967295"}) {
    load_watchdog("watchdog0", status);
    EXPECT_FALSE(has_watchdog_fired(watchdogs)) << status;
  }
  load_watchdog("watchdog1", "33");
  EXPECT_TRUE(has_watchdog_fired(watchdogs));
}

TEST_F(RecorderTest, AWatchdogSpeaksOnlyOfTheResetThatLedToThisBoot) {
  started("a")->add(loss);
  finish(*started("b"));
  load_watchdog("watchdog0", "32");
  finish(*started("c"));
  EXPECT_FALSE(is_by_watchdog(synced(*started("c"))));
  EXPECT_TRUE(is_by_watchdog(synced(*started("d"))));
  load_watchdog("watchdog0", "0");
  EXPECT_FALSE(is_by_watchdog(synced(*started("e"))));
}

TEST_F(RecorderTest, AWatchdogWhoseDriverComesLateIsRecorded) {
  started("a")->add(loss);
  finish(*started("b"));
  auto recorder = started("b");
  EXPECT_FALSE(is_by_watchdog(synced(*recorder)));
  load_watchdog("watchdog0", "32");
  once(*recorder, is_by_watchdog);
  finish(*recorder);
  recorder.reset();

  std::filesystem::remove_all(watchdogs);
  const Storage later = synced(*started("c"));
  EXPECT_TRUE(is_by_watchdog(later));
  EXPECT_EQ(total_of(later.history->resets), 1);
}

TEST_F(RecorderTest, AnIncidentOutlivesItsFiles) {
  for (const char* const boot : {"a", "b", "c"}) {
    synced(*started(boot));
  }
  const Resets found = synced(*started("d")).history->resets;
  EXPECT_EQ(in_a_row(found), 3);
  started("d")->add(std::vector<RecordEntry>(Backlog::most_entries, loss[0]));
  started("d")->add(std::vector<RecordEntry>(Backlog::most_entries, loss[0]));
  const std::vector<Segment> segments = segments_in(path);
  ASSERT_FALSE(segments.back().after_reset);
  for (std::size_t i = 0; i + 1 < segments.size(); ++i) {
    std::filesystem::remove(path / name_of(segments[i]));
  }
  EXPECT_EQ(synced(*started("d")).history->resets, found);
  EXPECT_EQ(in_a_row(synced(*started("e")).history->resets), 4);
}

TEST_F(RecorderTest, AStepOfTheClockCorrectsTheResetAtOnceAndOutlivesItsFile) {
  started("a")->add(loss);
  auto recorder = started("b");
  const SystemTime found = synced(*recorder).history->resets.newest.value().detected;
  recorder->add(
      {entry_of({.kind = ChangeKind::clock_put_forward, .lasted = 1h}, {.at = found + 1h})});
  EXPECT_EQ(recorder->storage({}).history->resets.newest.value().detected, found + 1h);
  for (int i = 0; i < 2; ++i) {
    synced(*recorder);
    recorder->add(std::vector<RecordEntry>(Backlog::most_entries, loss[0]));
  }
  recorder.reset();
  std::filesystem::remove(path / "record-00000002-after-reset.jsonl");
  EXPECT_EQ(synced(*started("b")).history->resets.newest.value().detected, found + 1h);
}

TEST_F(RecorderTest, ASecondExporterWaitsForTheFirst) {
  auto one = started("a");
  synced(*one);
  const auto other = started("a");
  other->add(loss);
  const Storage refused = failing(*other);
  EXPECT_EQ(refused.problem, "another exporter uses " + path.string());
  EXPECT_GE(refused.unsynced, 1s);
  EXPECT_EQ(refused.history, nullptr);
  EXPECT_FALSE(other->storage(current_moment().steady + 1h).disk_fails());

  finish(*one);
  one.reset();
  synced(*other);
  EXPECT_THAT(kinds_in(found_in(path).entries),
              ::testing::ElementsAre("exporter_started", "exporter_stopped", "exporter_started",
                                     "quorum_lost"));
  EXPECT_EQ(logged("cannot write the record"), 1);
}

TEST(StorageTest, OnlySomeErrorsAreThoseOfTheDisk) {
  for (const int code : {EROFS, ENOSPC, EDQUOT, EIO, EUCLEAN, EBADMSG}) {
    EXPECT_TRUE(is_of_the_disk(std::system_error{code, std::generic_category()})) << code;
  }
  for (const int code : {EACCES, EPERM, ENOENT, ENOTDIR, EMFILE, ENOMEM, EFBIG}) {
    EXPECT_FALSE(is_of_the_disk(std::system_error{code, std::generic_category()})) << code;
  }
}

TEST(StorageTest, AWriteThatTakesTenSecondsIsAFailingDisk) {
  EXPECT_FALSE((Storage{.up = true, .unsynced = 9s}.disk_fails()));
  EXPECT_TRUE((Storage{.up = true, .unsynced = 10s}.disk_fails()));
  EXPECT_TRUE(Storage{.unsynced = 10s}.disk_fails()) << "the first write";
}

TEST_F(RecorderTest, EntriesThatDoNotFitIntoTheQueueAreCountedAndMarked) {
  std::ofstream{path} << "no directory";
  const auto recorder = started("a");
  EXPECT_THAT(failing(*recorder).problem, ::testing::HasSubstr(path.string()));
  recorder->add(loss);
  recorder->add(std::vector<RecordEntry>(Backlog::most_entries + 6, {.what = Sample{}}));
  EXPECT_EQ(recorder->storage({}).dropped, 7);

  std::filesystem::remove(path);
  synced(*recorder);
  const std::vector<RecordEntry> entries = found_in(path).entries;
  ASSERT_THAT(kinds_in(entries),
              ::testing::ElementsAre("exporter_started", "entries_dropped", "quorum_lost"));
  EXPECT_EQ(change_in(entries[1])->times, 7);
  EXPECT_EQ(entries.size(), 2 + Backlog::most_entries);
}

TEST(BacklogTest, WithoutSamplesTheOldestEntriesGo) {
  Backlog backlog;
  for (std::uint64_t i = 0; i < Backlog::most_entries + 2; ++i) {
    backlog.add(entry_of({.kind = ChangeKind::token_lost, .times = i}, {}),
                beginning.steady + i * 1s);
  }
  EXPECT_EQ(backlog.since(), beginning.steady);
  const std::vector<RecordEntry> entries = backlog.take();
  EXPECT_EQ(change_in(entries[0])->kind, ChangeKind::entries_dropped);
  EXPECT_EQ(change_in(entries[1])->times, 2);
  EXPECT_EQ(backlog.since(), std::nullopt);
  EXPECT_THAT(backlog.take(), ::testing::IsEmpty());
}

TEST_F(RecorderTest, AFullDiskStillGetsTheCleanEnd) {
  auto recorder = started("a");
  synced(*recorder);
  {
    const FileSizeLimit full{std::filesystem::file_size(first) + 400};
    recorder->add(std::vector<RecordEntry>(20, loss[0]));
    failing(*recorder);
    finish(*recorder);
  }
  recorder.reset();
  const Found found = found_in(path);
  ASSERT_THAT(kinds_in(found.entries),
              ::testing::ElementsAre("exporter_started", "entries_dropped", "exporter_stopped"));
  EXPECT_EQ(change_in(found.entries[1])->times, 20);
  EXPECT_THAT(found.unreadable, ::testing::IsEmpty());
  EXPECT_EQ(total_of(synced(*started("b")).history->resets), 0);
}

TEST_F(RecorderTest, AResetThatCannotBeWrittenIsShownAndFoundAgain) {
  started("a")->add(loss);
  {
    const FileSizeLimit full{0};
    const auto recorder = started("b");
    EXPECT_EQ(total_of(failing(*recorder).history->resets), 1);
    finish(*recorder);
  }
  EXPECT_EQ(total_of(synced(*started("c")).history->resets), 1);
}

TEST_F(RecorderTest, DamageAndLaterVersionsAreLoggedOnceAndStay) {
  finish(*started("a"));
  std::ofstream{first, std::ios::app} << "damage\n";
  const std::string damaged = content_of(first);
  std::ofstream{path / "record-00000002.jsonl"} << "{\"v\":2}\n";
  finish(*started("a"));
  finish(*started("a"));
  EXPECT_EQ(logged("has damaged lines"), 1);
  EXPECT_EQ(logged("a later version"), 1);
  EXPECT_EQ(content_of(first), damaged);
  EXPECT_EQ(content_of(path / "record-00000002.jsonl"), "{\"v\":2}\n");
}

TEST_F(RecorderTest, AnotherThreadReadsWhatIsOnTheDisk) {
  started("a")->add(loss);
  const auto recorder = started("b");
  synced(*recorder);
  Found found;
  recorder->read(found.visitor());
  EXPECT_EQ(found.entries.size(), 4);
  EXPECT_EQ(found.entries, found_in(path).entries);

  std::filesystem::remove_all(path);
  EXPECT_THROW(recorder->read(found.visitor()), std::system_error);
}

}  // namespace
}  // namespace corosync_exporter::record
