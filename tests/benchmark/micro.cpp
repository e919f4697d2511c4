// SPDX-License-Identifier: Apache-2.0
// The pure steps from an event to a page, for several numbers of nodes. Each node has two links.
#include <benchmark/benchmark.h>

#include <chrono>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/snapshot_cell.h"
#include "checks/review.h"
#include "config/next_start.h"
#include "exposition/families.h"
#include "exposition/renderer.h"
#include "model/apply.h"
#include "program.h"
#include "record/reader.h"
#include "status/json.h"
#include "status/page.h"
#include "status/status.h"
#include "watch/chronicle.h"

namespace corosync_exporter {

using namespace exposition;
using namespace watch;
using namespace model;
using namespace status;

namespace {

constexpr std::uint32_t links = 2;

std::shared_ptr<const Snapshot> snapshot_of(const benchmark::State& bench) {
  return Program{cluster_of(static_cast<std::uint32_t>(bench.range(0)), links)}.newest();
}

void apply_verdict(benchmark::State& bench) {
  ClusterState state = snapshot_of(bench)->state;
  const RingId ring = state.present->membership->ring;
  const Event lost = QuorumNotified{.quorate = false, .ring = ring};
  const Event regained = QuorumNotified{.quorate = true, .ring = ring};
  bool quorate = true;
  for (auto _ : bench) {
    quorate = !quorate;
    benchmark::DoNotOptimize(apply(state, quorate ? regained : lost, current_moment().steady));
  }
}

// The reading is moved, so that it need not be copied.
void apply_reading(benchmark::State& bench) {
  ClusterState state = snapshot_of(bench)->state;
  const Event event = LinkStatisticsRead{state.present->link_statistics.map()};
  for (auto _ : bench) {
    bench.PauseTiming();
    Event reading = event;
    bench.ResumeTiming();
    benchmark::DoNotOptimize(apply(state, std::move(reading), current_moment().steady));
  }
}

// Fills the state with all data that grows with the cluster.
void fill(Chronicle& chronicle, const ClusterState& from) {
  const Present& present = *from.present;
  const Moment now = current_moment();
  ConfigurationRead configuration{.info = *from.info};
  for (const auto& [id, node] : from.nodes) {
    configuration.nodes[id] = {.name = *node.name, .configured = true};
  }
  for (Event event : {Event{Connected{.has_provider = true}},
                      Event{NodeListNotified{.ring = present.membership->ring,
                      .members = present.membership->members}},
                      Event{QuorumNotified{.quorate = true, .ring = present.membership->ring}},
                      Event{VotesRead{*present.votes}}, Event{configuration},
                      Event{ReachabilityRead{present.reachability.map()}},
                      Event{LinkStatisticsRead{present.link_statistics.map()}},
                      Event{TotemRead{*present.totem}}}) {
    chronicle.take(std::move(event), now);
  }
}

// A node leaves or joins: from the callbacks of corosync until the new state is published.
void event(benchmark::State& bench) {
  const auto snapshot = snapshot_of(bench);
  SnapshotCell<Snapshot> newest{Snapshot{}};
  const Logger log{LogLevel::error};
  Chronicle chronicle{snapshot->state.stale_after, current_moment(), log,
                      [&](Snapshot fresh) { newest.publish(std::move(fresh)); }};
  fill(chronicle, snapshot->state);
  const auto all = snapshot->state.present->membership->members;
  auto fewer = all;
  const NodeId last = fewer.back();
  fewer.pop_back();
  std::uint64_t sequence = 8;
  for (auto _ : bench) {
    sequence += 4;
    const bool leaves = sequence % 8 == 0;
    const RingId ring{.leader = all.front(), .sequence = sequence};
    NodeListNotified list{.ring = ring, .members = leaves ? fewer : all};
    (leaves ? list.left : list.joined).push_back(last);
    chronicle.take(list, current_moment());
    chronicle.take(QuorumNotified{.quorate = true, .ring = ring}, current_moment());
    chronicle.publish();
    chronicle.take(VotequorumNodeListNotified{}, current_moment());
    chronicle.take(VotequorumQuorumNotified{.voters = all}, current_moment());
    chronicle.publish();
  }
}

void copy_of_state(benchmark::State& bench) {
  const auto snapshot = snapshot_of(bench);
  for (auto _ : bench) {
    ClusterState copy = snapshot->state;
    benchmark::DoNotOptimize(copy);
  }
}

void families(benchmark::State& bench) {
  const auto snapshot = snapshot_of(bench);
  const Known all{.present = true, .votes = true, .configuration = true, .reachability = true};
  for (auto _ : bench) {
    present_families(View{snapshot->state, all},
                     [](auto&& family) { benchmark::DoNotOptimize(family); });
  }
}

std::shared_ptr<const ClusterState> copy(const Snapshot& snapshot) {
  return std::make_shared<const ClusterState>(snapshot.state);
}

void page_of_new_state(benchmark::State& bench) {
  const auto snapshot = snapshot_of(bench);
  const SteadyTime now = current_moment().steady;
  const auto one = copy(*snapshot);
  const auto other = copy(*snapshot);
  bool odd = false;
  Renderer renderer{{.version = "1", .revision = "1"}};
  for (auto _ : bench) {
    odd = !odd;
    benchmark::DoNotOptimize(renderer.text(odd ? one : other, now, {}, ""));
  }
}

void page_of_same_state(benchmark::State& bench) {
  const auto snapshot = snapshot_of(bench);
  const SteadyTime now = current_moment().steady;
  const auto state = copy(*snapshot);
  Renderer renderer{{.version = "1", .revision = "1"}};
  for (auto _ : bench) {
    benchmark::DoNotOptimize(renderer.text(state, now, {}, ""));
  }
}

// All other nodes have just left and returned.
void page_after_a_merge(benchmark::State& bench) {
  ClusterState merged = snapshot_of(bench)->state;
  const SteadyTime now = current_moment().steady;
  const Membership membership = *merged.present->membership;
  const std::vector<NodeId> others(membership.members.begin() + 1, membership.members.end());
  benchmark::DoNotOptimize(apply(
      merged,
      NodeListNotified{
          .ring = membership.ring, .members = membership.members, .joined = others, .left = others},
      now));
  const auto state = std::make_shared<const ClusterState>(std::move(merged));
  Renderer renderer{{.version = "1", .revision = "1"}};
  for (auto _ : bench) {
    benchmark::DoNotOptimize(renderer.text(state, now, {}, ""));
  }
}

// A node has left and joined until the timeline is full.
Snapshot with_full_list(const benchmark::State& bench) {
  Snapshot snapshot = *snapshot_of(bench);
  Timeline timeline = *snapshot.timeline;
  for (std::size_t i = 0; i < Timeline::most_entries; ++i) {
    const ChangeKind kind = i % 2 == 0 ? ChangeKind::nodes_left : ChangeKind::nodes_joined;
    timeline.note({{.kind = kind, .nodes = {NodeId{3}}}}, snapshot.state, current_moment().steady,
                  Timeline::Place::new_entry);
  }
  snapshot.timeline = std::make_shared<const Timeline>(std::move(timeline));
  return snapshot;
}

void time_page(benchmark::State& bench, const Snapshot& snapshot) {
  const Moment now = current_moment();
  for (auto _ : bench) {
    benchmark::DoNotOptimize(status_page(status_of(snapshot, now), {}));
  }
}
void status_as_page(benchmark::State& bench) { time_page(bench, *snapshot_of(bench)); }
void full_list_as_page(benchmark::State& bench) { time_page(bench, with_full_list(bench)); }

void time_json(benchmark::State& bench, const Snapshot& snapshot) {
  const Moment now = current_moment();
  for (auto _ : bench) {
    benchmark::DoNotOptimize(status_json(status_of(snapshot, now), "1", "1"));
  }
}
void status_as_json(benchmark::State& bench) { time_json(bench, *snapshot_of(bench)); }
void full_list_as_json(benchmark::State& bench) { time_json(bench, with_full_list(bench)); }

// A part of the status.
void notes_of_members(benchmark::State& bench) {
  const auto snapshot = snapshot_of(bench);
  const SteadyTime now = current_moment().steady;
  for (auto _ : bench) {
    benchmark::DoNotOptimize(concerns_about_each(View{snapshot->state, now}, now, {}));
  }
}

// The checks, while corosync.conf has these differences from what is in force.
void time_checks(benchmark::State& bench, std::vector<SettingChange> changes) {
  ClusterState state = snapshot_of(bench)->state;
  const RunningConfiguration running = *state.present->running;
  state.present->next_start = NextStart{.changes = std::move(changes),
                                        .is_parsed = true,
                                        .quorum = running.quorum,
                                        .nodes = running.nodes};
  const View view{
      state, Known{.present = true, .votes = true, .configuration = true, .reachability = true}};
  for (auto _ : bench) {
    benchmark::DoNotOptimize(checks::review_of(view, {}));
  }
}
void checks_without_edit(benchmark::State& bench) { time_checks(bench, {}); }
void checks_of_an_edit(benchmark::State& bench) { time_checks(bench, {{.key = "totem.join"}}); }

// A corosync.conf is parsed and compared.
void file_of_nodes(benchmark::State& bench) {
  std::string text = "totem {\nversion: 2\n}\nnodelist {\n";
  for (int node = 1; node <= bench.range(); ++node) {
    const std::string id = std::to_string(node);
    text += "node {\nnodeid: " + id + "\nring0_addr: node" + id + "\n}\n";
  }
  text += "}\n";
  const auto in_force = config::after_loading({}, config::parse(text, config::Dialect::v3).keys);
  for (auto _ : bench) {
    const config::File file{.parsed = config::parse(text, config::Dialect::v3)};
    benchmark::DoNotOptimize(next_start_of(file, &in_force, {}));
  }
}

// A file of the record has a hundred lines of another program for each node.
void foreign_record(benchmark::State& bench) {
  constexpr int lines = 100;
  std::string text;
  for (int line = 0; line < lines * bench.range(); ++line) {
    text += R"({"level":"info","of":{"another":"program"}})"
            "\n";
  }
  const record::File file{.text = text};
  for (auto _ : bench) {
    record::Reader{{.take = [](auto&&) {}, .skip = [] {}, .complain = [](auto&&...) {}}}.read(file);
  }
}

// NOLINTBEGIN: generated by the macro
#define BY_NODES(name) BENCHMARK(name)->Arg(3)->Arg(16)->Arg(64)->Arg(256)
BY_NODES(apply_verdict);
BY_NODES(apply_reading);
BY_NODES(event);
BY_NODES(copy_of_state);
BY_NODES(families);
BY_NODES(page_of_new_state);
BY_NODES(page_of_same_state);
BY_NODES(page_after_a_merge);
BY_NODES(status_as_page);
BY_NODES(full_list_as_page);
BY_NODES(status_as_json);
BY_NODES(full_list_as_json);
BY_NODES(notes_of_members);
BY_NODES(checks_without_edit);
BY_NODES(checks_of_an_edit);
BY_NODES(file_of_nodes);
BY_NODES(foreign_record);
// NOLINTEND

}  // namespace
}  // namespace corosync_exporter

BENCHMARK_MAIN();
