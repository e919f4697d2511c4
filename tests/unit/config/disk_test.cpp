// SPDX-License-Identifier: Apache-2.0
#include "config/disk.h"

#include <gtest/gtest.h>
#include <sys/stat.h>

#include <chrono>
#include <fstream>
#include <string>
#include <thread>

#include "temporary.h"

namespace corosync_exporter::config {
namespace {

class DiskTest : public ::testing::Test {
 protected:
  std::string write(const std::string& name, const std::string& text) const {
    const std::filesystem::path path = root / name;
    std::filesystem::create_directories(path.parent_path());
    std::ofstream{path} << text;
    return path;
  }
  [[nodiscard]] std::string found(Dialect dialect = Dialect::v3) const {
    return read_file({.dialect = dialect, .root = root}).path;
  }

  const TemporaryDirectory directory;
  const std::filesystem::path root = directory.path();
};

TEST_F(DiskTest, TakesTheFileThatTheServiceNames) {
  write("lib/systemd/system/corosync.service",
        "[Service]\nEnvironmentFile=-/etc/sysconfig/corosync\n"
        "ExecStart=/usr/sbin/corosync -f $COROSYNC_OPTIONS\n");
  write("etc/sysconfig/corosync", "#COROSYNC_OPTIONS=\"-c /a\"\n");
  EXPECT_EQ(found(), "/etc/corosync/corosync.conf");
  write("etc/sysconfig/corosync",
        "COROSYNC_OPTIONS=\"-c /a\"\nexport COROSYNC_MAIN_CONFIG_FILE='/b'");
  EXPECT_EQ(found(), "/a");
  EXPECT_EQ(found(Dialect::v2), "/b");
  write("etc/systemd/system/corosync.service.d/own.conf",
        "ExecStart=\nExecStart=/sbin/corosync \\\n -fc/c\n");
  EXPECT_EQ(found(), "/c");
  write("etc/systemd/system/corosync.service.d/own.conf", "ExecStart=/sbin/corosync -c %E/d\n");
  EXPECT_EQ(found(), "");
}

// See systemd.unit(5).
TEST_F(DiskTest, UnitsAndDropInsOverrideEachOtherAsInSystemd) {
  const auto name = [&](const std::string& file, const std::string& conf) {
    write(file, "[Service]\nExecStart=\nExecStart=/usr/sbin/corosync -c " + conf + "\n");
  };
  for (const std::string file : {"corosync.service", "corosync.service.d/50.conf"}) {
    for (const std::filesystem::path place : {"lib", "usr/lib", "run", "etc"}) {
      const std::string conf = "/" / place / file;
      name(place / "systemd/system" / file, conf);
      EXPECT_EQ(found(), conf);
    }
  }
  name("etc/systemd/system/corosync.service.d/40.conf", "/earlier");
  name("etc/systemd/system/corosync.service.d/70.conf.bak", "/no-drop-in");
  EXPECT_EQ(found(), "/etc/corosync.service.d/50.conf");
  name("lib/systemd/system/corosync.service.d/60.conf", "/later");
  EXPECT_EQ(found(), "/later") << "among drop-ins, only the name counts";
}

// As in the sandbox of the service, where only systemd shows when corosync has started.
class OriginTest : public DiskTest {
 protected:
  OriginTest() {
    serve(path);
    std::filesystem::create_directories(root / "run/systemd/units");
  }
  void serve(const std::string& file) const {
    write("etc/systemd/system/corosync.service.d/own.conf", "ExecStart=/sbin/corosync -c " + file);
  }
  // The times of files have steps of up to 10 ms.
  void start() const {
    std::this_thread::sleep_for(std::chrono::milliseconds{20});
    std::filesystem::create_symlink("id", root / "run/systemd/units/invocation:corosync.service");
  }
  [[nodiscard]] Origin origin(const std::optional<std::string>& flag = {}) const {
    return read_file({.path = flag, .root = root}).origin;
  }

  const std::string path = write("conf/used", "totem {\n}\n");
  const std::string other = write("conf/other", "totem {\n");
};

TEST_F(OriginTest, AFileIsThatOfTheStartUntilItIsWritten) {
  EXPECT_EQ(origin(), Origin::unknown) << "the time of the start is unknown";
  start();
  write("conf/neighbour", "");
  EXPECT_EQ(origin(), Origin::same_file);
  write("conf/used", "totem {\n}\n");
  EXPECT_EQ(origin(), Origin::unknown);
}

TEST_F(OriginTest, OnlyItsOwnChangeCountsForADropInBelowRun) {
  const std::string drop_in = "run/systemd/system/corosync.service.d/limit.conf";
  write(drop_in, "");
  start();
  for (const std::string busy : {"run", "run/systemd", "run/systemd/system"}) {
    write(busy + "/new", "");
  }
  EXPECT_EQ(origin(), Origin::same_file);
  write(drop_in, "");
  EXPECT_EQ(origin(), Origin::unknown);
}

TEST_F(OriginTest, AnInstallationChangesNothingButALinkInPlaceOfItsDirectoryDoes) {
  serve(write("etc/corosync/corosync.conf", "totem {\n}\n"));
  for (const char* const file : {"etc/default/corosync", "etc/sysconfig/corosync",
                                 "usr/lib/systemd/system/corosync.service", "spare/corosync"}) {
    write(file, "");
  }
  start();
  for (const std::string busy :
       {".", "etc", "etc/default", "etc/sysconfig", "etc/systemd", "etc/systemd/system",
        "usr/lib/systemd", "usr/lib/systemd/system"}) {
    write(busy + "/new", "");
  }
  EXPECT_EQ(origin(), Origin::same_file);
  std::filesystem::remove_all(root / "etc/default");
  std::filesystem::create_directory_symlink("../spare", root / "etc/default");
  EXPECT_EQ(origin(), Origin::unknown);
}

TEST_F(OriginTest, AnotherOldFileIsNotThatOfTheStart) {
  start();
  EXPECT_EQ(origin(other), Origin::unknown);
  serve(other);
  EXPECT_EQ(origin(), Origin::unknown);
}

TEST_F(OriginTest, NorIsOneThatTakesItsPlace) {
  write("spare/used", "totem {\n");
  start();
  std::filesystem::rename(root / "conf", root / "old");
  std::filesystem::rename(root / "spare", root / "conf");
  EXPECT_EQ(origin(), Origin::unknown);
  std::filesystem::remove(path);
  std::filesystem::create_symlink(root / "old/other", path);
  EXPECT_EQ(origin(), Origin::unknown);
}

TEST_F(OriginTest, NorIsOneToWhichALinkOnTheWayLeadsNow) {
  write("old/sub/used", "totem {\n");
  write("new/sub/used", "totem {\n}\n");
  std::filesystem::create_directory_symlink("new", root / "current");
  std::filesystem::create_directory_symlink("../current", root / "conf/link");
  serve(root / "conf/link/sub/used");
  start();
  EXPECT_EQ(origin(), Origin::same_file);
  std::filesystem::remove(root / "current");
  std::filesystem::create_directory_symlink("old", root / "current");
  EXPECT_EQ(origin(), Origin::unknown);
}

TEST_F(OriginTest, NorOneWhoseDirectoryWasMovedThereAndThenGotANewFile) {
  write("spare/used", "totem {\n");
  start();
  std::filesystem::rename(root / "conf", root / "old");
  std::filesystem::rename(root / "spare", root / "conf");
  write("conf/neighbour", "");
  EXPECT_EQ(origin(), Origin::unknown);
}

TEST(FirstTextTest, KnowsTheTextAgainAndTrustsNoTimeAfterAChange) {
  FirstText first;
  EXPECT_EQ(first.origin_of({.digest = 1, .origin = Origin::same_file}), Origin::same_file);
  EXPECT_EQ(first.origin_of({.digest = 2, .origin = Origin::same_file}), Origin::unknown);
  EXPECT_EQ(first.origin_of({.digest = 1, .origin = Origin::same_file}), Origin::same_text);
  EXPECT_EQ(FirstText{}.origin_of({.digest = 1}), Origin::unknown);
}

TEST_F(DiskTest, SaysWhyAFileWasNotRead) {
  const auto why = [](const std::string& path) { return read_file({.path = path}).unreadable; };
  ASSERT_EQ(mkfifo((root / "pipe").c_str(), S_IRWXU), 0);
  EXPECT_EQ(why(write("fits", std::string(largest_file, '\n'))), "");
  EXPECT_EQ(why(write("large", std::string(largest_file + 1, '\n'))), "it is larger than 1 MiB");
  std::string settings;
  for (std::size_t i = 0; i < most_settings; ++i) {
    settings += "quorum.device.heuristics.exec_" + std::to_string(i) + ": a\n";
  }
  EXPECT_EQ(why(write("many", settings)), "");
  EXPECT_EQ(why(write("more", settings + "totem.key: a")), "it has more than 5000 settings");
  EXPECT_EQ(why(root / "pipe"), "it is a pipe");
  EXPECT_EQ(why(root), "Is a directory");
  EXPECT_EQ(why(root / "none"), "the exporter sees no such file");
  EXPECT_EQ(why(""), "--corosync.config-file is empty");
}

}  // namespace
}  // namespace corosync_exporter::config
