// SPDX-License-Identifier: Apache-2.0
// Entries and files of a record, for its tests.
#pragma once

#include <chrono>
#include <filesystem>
#include <fstream>
#include <ostream>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "model/history.h"
#include "model/record_entry.h"
#include "record/directory.h"
#include "record/format.h"
#include "status/report.h"
#include "story.h"

namespace corosync_exporter::model {

inline void PrintTo(const RecordEntry& entry, std::ostream* out) { *out << record::encode(entry); }

}  // namespace corosync_exporter::model

namespace corosync_exporter::record {

using namespace std::chrono_literals;
using namespace model;

// An hour before the stories of story.h.
inline SystemTime time_after(Duration since) { return beginning.system - 1h + since; }

// Writes entries one second apart.
class Script {
 public:
  Script& wait(Duration duration) {
    stamp_.at += duration;
    if (stamp_.lost_for) {
      *stamp_.lost_for += duration;
    }
    return *this;
  }
  Script& quorum(QuorumState state) {
    stamp_.quorum = state;
    stamp_.lost_for = state == QuorumState::lost ? std::optional<Duration>{0s} : std::nullopt;
    return *this;
  }
  Script& unsettled(std::optional<Duration> lasted) {
    stamp_.unsettled_for = lasted;
    return *this;
  }
  Script& boot(std::string id) {
    boot_ = std::move(id);
    return quorum(QuorumState::unknown);
  }
  Script& add(decltype(RecordEntry::what) what) {
    entries_.push_back({.stamp = stamp_, .what = std::move(what), .boot = boot_});
    return wait(1s);
  }
  Script& tell(Change change, std::vector<std::string> names = {},
               Timeline::Place place = Timeline::Place::new_entry) {
    Told told{.at = on_record_clock(stamp_.at) - dated_back_by(change),
              .names = std::move(names),
              .late_by = std::exchange(late_by_, std::nullopt),
              .quorate = change.kind == ChangeKind::connected ? quorate_at(stamp_) : std::nullopt};
    told.change = std::move(change);
    return add(Happened{.told = std::move(told), .place = place});
  }
  // For the next change.
  Script& late(Duration by) {
    late_by_ = by;
    return *this;
  }
  Script& tell(ChangeKind kind) { return tell(Change{.kind = kind}); }
  Script& start(std::optional<Duration> uptime = {}) {
    tell(ChangeKind::exporter_started).entries_.back().uptime = uptime;
    return *this;
  }
  // Sets the clock.
  Script& step(Duration size) {
    return wait(size).tell(
        {.kind = size < 0s ? ChangeKind::clock_put_back : ChangeKind::clock_put_forward,
         .lasted = std::chrono::abs(size)});
  }
  Script& stop() { return tell(ChangeKind::exporter_stopped); }

  // Boots again, and finds the reset. It stores no incident, which is optional in format 1.
  Script& reset(std::string id) {
    const Stamp last = entries_.back().stamp;
    wait(90s).boot(std::move(id));
    ++resets_.counts[last.quorum];
    resets_.newest = Reset{.last_entry = last, .detected = stamp_.at};
    return add(ResetFound{resets_}).start();
  }

  [[nodiscard]] const Resets& resets() const { return resets_; }
  [[nodiscard]] const std::vector<RecordEntry>& entries() const { return entries_; }

 private:
  Stamp stamp_{.at = time_after(123ms)};
  std::string boot_ = "a";
  std::optional<Duration> late_by_;
  Resets resets_;
  std::vector<RecordEntry> entries_;
};

inline Replay replayed(const Script& script) {
  Replay replay;
  for (const RecordEntry& entry : script.entries()) {
    replay.take(entry);
  }
  return replay;
}

inline std::string report_of(const std::vector<RecordEntry>& entries) {
  status::Report report;
  for (const RecordEntry& entry : entries) {
    report.take(entry);
  }
  return report.text();
}

inline Change not_running() {
  return {
      .kind = ChangeKind::connection_failed,
      .failure = Failure{
          .call = "cmap_initialize", .error = "CS_ERR_LIBRARY", .detail = "Connection refused"}};
}

inline Change ended() {
  return {.kind = ChangeKind::disconnected,
          .failure = Failure{.call = "quorum_dispatch", .error = "CS_ERR_LIBRARY"}};
}

// Each kind of entry and each field that version 1 began with. version-1/ holds them as that
// version wrote them, so change neither.
inline std::vector<RecordEntry> entries_of_version_1() {
  using enum ChangeKind;
  constexpr auto continues = Timeline::Place::newest_entry;
  const Failure failed{.call = "cmap_get", .error = "CS_ERR_LIBRARY", .detail = "Broken pipe"};
  const std::vector<LinkId> links{{id(2), 0}, {id(3), 1}};
  const std::vector<std::string> both{"node2", "node3"};
  Script script;
  script.boot("5f1c0b5e2a7d4c38a1d96e0f7b3c2d41").start();
  script.add(Setup{.exporter = "1.0.0", .kernel = "6.1.0", .host = "host1"});
  script.tell({.kind = connection_failed, .failure = failed});
  script.quorum(QuorumState::held).tell(connected);
  script.add(Setup{.exporter = "1.0.0",
                   .kernel = "6.1.0",
                   .host = "host1",
                   .node_id = id(1),
                   .node = "node1",
                   .cluster = "production",
                   .transport = "knet",
                   .nodes = 3,
                   .token_timeout = 3650ms,
                   .consensus_timeout = 4380ms,
                   .links = {{0, "10.0.0.1"}, {1, "2001:db8::1"}}});
  script.add(Sample{}).tell(reloaded).tell(reload_failed);
  script.tell({.kind = nodes_added, .nodes = ids({4})}, {"nöde4"});
  script.tell({.kind = nodes_removed, .nodes = ids({4})}, {""});
  script.tell({.kind = expected_votes, .votes = std::pair{4, 3}});
  script.tell({.kind = source_failed, .source = Source::cmap, .failure = failed});
  script.tell({.kind = source_recovered, .source = Source::cmap});
  script.tell({.kind = mtu_fell, .links = links, .mtu_bytes = std::pair{1397, 945}}, both);
  script.tell({.kind = mtu_rose, .links = links, .mtu_bytes = std::pair{945, 1397}}, both);
  script.tell({.kind = device_silent, .nodes = ids({2})}, {"node2"});
  script.tell({.kind = device_votes, .nodes = ids({2})}, {"node2"});
  script.tell({.kind = clock_put_forward, .lasted = 10s});
  script.tell({.kind = clock_put_back, .lasted = 11s});
  script.tell(fell_silent).tell(answers_again).tell({.kind = disconnected, .failure = failed});
  script.tell({.kind = entries_dropped, .times = 12}).stop();

  script.start().add(Unreadable{.file = "record-00000000.jsonl", .lines = 13});
  script.add(Unreadable{.file = "record-00000009.jsonl", .version = 2}).start();
  script.quorum(QuorumState::held).tell(connected);
  script.tell({.kind = nodes_joined, .nodes = ids({2, 3})}, both);
  script.tell({.kind = quorum_regained, .lasted = 14500ms}, {}, continues);
  script.tell({.kind = links_up, .links = links}, both, continues);
  script.tell({.kind = slow_sync, .lasted = 8s}).wait(11min);
  script.tell({.kind = links_flapped, .links = links, .times = 3}, both);
  script.tell({.kind = retransmits, .lasted = 5s, .times = 94, .sent = 415});
  script.tell({.kind = scheduling_pause, .lasted = 1345678us, .times = 1});
  script.tell({.kind = links_down, .links = links}, both).tell({.kind = token_lost, .times = 1});
  script.tell({.kind = nodes_left, .nodes = ids({2, 3})}, both);
  script.quorum(QuorumState::lost).tell({.kind = quorum_lost}, {}, continues);
  script.tell({.kind = consensus_timed_out, .times = 1}, {}, continues);
  script.tell({.kind = departure_observed,
               .nodes = ids({2, 3}),
               .signs = Signs{.links_down = true, .token_lost = true, .consensus_timed_out = true}},
              both, continues);
  script.wait(55s).add(
      Sample{.members = 1,
             .votes_present = 1,
             .votes_required = 2,
             .votes_expected = 3,
             .token_interval = 303ms,
             .retransmits = 94,
             .syncing = true,
             .busy = true,
             .links = {{.node = id(2), .number = 0},
                       {.node = id(2), .number = 1, .connected = true, .latency = 110us}}});
  script.reset("c9e07a1344b84f02b6a5d8e1f0973a6c").add(script.resets());
  return script.entries();
}

// One entry of each kind that version-1/ does not have.
inline std::vector<RecordEntry> entries_of_added_kinds() {
  Script script;
  script.tell({.kind = ChangeKind::sync_stuck, .lasted = 5s});
  script.tell({.kind = ChangeKind::ring_faulty, .ring = 1});
  script.tell({.kind = ChangeKind::ring_recovered, .ring = 1});
  script.unsettled(9s).tell({.kind = ChangeKind::membership_unsettled, .lasted = 9s});
  script.tell(ChangeKind::network_fault).tell(ChangeKind::network_fault_over);
  script.tell({.kind = ChangeKind::client_stuck, .client = {.process = "pmxcfs"}});
  script.tell({.kind = ChangeKind::client_stuck, .client = {.service = "cpg", .socket = 4711}});
  script.tell({.kind = ChangeKind::client_stuck_over, .client = {.process = "pmxcfs"}});
  const Client slow{.service = "cpg", .socket = 4712, .is_behind = true};
  script.tell({.kind = ChangeKind::client_stuck, .client = slow});
  script.tell({.kind = ChangeKind::client_stuck_over, .client = slow});
  script.late(7s).unsettled({}).tell({.kind = ChangeKind::membership_settled, .lasted = 12s});
  return script.entries();
}

inline std::string text_of(const std::vector<RecordEntry>& entries) {
  std::string text;
  for (const RecordEntry& entry : entries) {
    text += encode(entry);
  }
  return text;
}

struct Found {
  std::vector<RecordEntry> entries{};
  std::vector<Unreadable> unreadable{};
  int gaps = 0;

  Visitor visitor() {
    return {.take = [this](const RecordEntry& entry) { entries.push_back(entry); },
            .skip = [this] { ++gaps; },
            .complain = [this](Segment /*segment*/,
                               const Unreadable& file) { unreadable.push_back(file); }};
  }
};

inline Found found_in_text(std::string text) {
  Found found;
  Reader{found.visitor()}.read({.segment = {.number = 1}, .text = std::move(text)});
  return found;
}

inline Found found_in(const std::filesystem::path& directory) {
  Found found;
  read_record(directory, found.visitor());
  return found;
}

inline std::string content_of(const std::filesystem::path& file) {
  std::ostringstream text;
  text << std::ifstream{file}.rdbuf();
  return text.str();
}

// The names of the entries' changes, without the other entries.
inline std::vector<std::string_view> kinds_in(const std::vector<RecordEntry>& entries) {
  std::vector<std::string_view> kinds;
  for (const RecordEntry& entry : entries) {
    if (const Change* const change = change_in(entry)) {
      kinds.push_back(name_of(change->kind));
    }
  }
  return kinds;
}

}  // namespace corosync_exporter::record
