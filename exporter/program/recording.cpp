// SPDX-License-Identifier: Apache-2.0
#include "program/recording.h"

#include <sys/utsname.h>

#include <algorithm>
#include <fstream>
#include <string>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/version.h"

namespace corosync_exporter {
namespace {

// Without its dashes, as journalctl --boot takes it. Empty if it cannot be read.
std::string boot_id(const Logger& log) {
  constexpr const char* path = "/proc/sys/kernel/random/boot_id";
  std::string id;
  std::ifstream{path} >> id;
  std::erase(id, '-');
  if (id.empty()) {
    log.warn("cannot read the boot id, so resets go unnoticed", {{"file", path}});
  }
  return id;
}

model::Setup setup_of_this_machine() {
  model::Setup setup{.exporter = std::string{version()}};
  if (utsname names{}; uname(&names) == 0) {
    setup.kernel = names.release;
    setup.host = names.nodename;
  }
  return setup;
}

}  // namespace

Recording::Recording(const std::filesystem::path& directory, EventLoop& loop,
                     const SnapshotCell<model::Snapshot>& newest, const Logger& log)
    : newest_{newest},
      recorder_{{.directory = directory, .boot = boot_id(log), .watchdogs = "/sys/class/watchdog"},
                log},
      sampler_{current_moment().steady},
      setup_{setup_of_this_machine()},
      timer_{loop, [this] { sample(); }} {}

void Recording::start(std::function<void()> look_for_step) {
  look_for_step_ = std::move(look_for_step);
  const SteadyTime now = current_moment().steady;
  const SystemTime at = on_clock(newest_.read()->state.clock, now);
  recorder_.add({{.stamp = {.at = at}, .what = setup_}});
  recorder_.start({.steady = now, .system = at});
  wait_for_sample(now);
}

void Recording::take(model::Snapshot& fresh) {
  const SteadyTime now = current_moment().steady;
  std::vector<model::RecordEntry> entries = std::exchange(fresh.news, {});
  sampler_.follow(fresh.state, entries, now);
  if (model::Setup setup = updated(setup_, fresh.state, now); setup != setup_) {
    setup_ = std::move(setup);
    entries.push_back({.stamp = stamp_of(fresh.state, now), .what = setup_});
  }
  recorder_.add(std::move(entries));
  if (sampler_.due(now) < due_) {
    wait_for_sample(now);
  }
}

std::optional<model::OpenLoss> Recording::open_loss(const model::ClusterState& state) const {
  const auto history =
      may_continue_loss(state) ? recorder_.storage(current_moment().steady).history : nullptr;
  return history ? history->open_loss : std::nullopt;
}

void Recording::finish() {
  const auto newest = newest_on_clock();
  timer_.cancel();
  recorder_.finish(stamp_of(newest->state, current_moment().steady));
}

// A reader corrects all entries before a step of the clock, so the step must come first.
std::shared_ptr<const model::Snapshot> Recording::newest_on_clock() {
  if (step_between(newest_.read()->state.clock, current_moment())) {
    look_for_step_();
  }
  return newest_.read();
}

void Recording::sample() {
  const auto newest = newest_on_clock();
  const SteadyTime now = current_moment().steady;
  if (now >= sampler_.due(now)) {
    recorder_.add({sampler_.sample(newest->state, now)});
  }
  wait_for_sample(now);
}

void Recording::wait_for_sample(SteadyTime now) {
  due_ = sampler_.due(now);
  timer_.start(std::max(due_ - now, Duration::zero()));
}

}  // namespace corosync_exporter
