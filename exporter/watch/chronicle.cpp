// SPDX-License-Identifier: Apache-2.0
#include "watch/chronicle.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <variant>

#include "watch/change_log.h"

namespace corosync_exporter::watch {

using namespace model;

Chronicle::Chronicle(std::chrono::milliseconds stale_after, Moment begun, const Logger& log,
                     Publish publish)
    : log_{log},
      publish_{std::move(publish)},
      state_{.stale_after = stale_after, .clock = begun},
      timeline_{begun.steady} {}

void Chronicle::take(Event event, Moment at) {
  look_for_step(at);
  std::vector<Change> symptoms = symptoms_.observe(event, state_, at.steady);
  const bool brings_names = std::holds_alternative<ConfigurationRead>(event);
  note(apply(state_, std::move(event), at.steady), at.steady);
  if (brings_names && timeline_.lacks_names()) {
    timeline_.revise(
        [names = names_of(state_)](Told told) { return named(std::move(told), names); });
    published_timeline_.reset();
  }
  std::ranges::move(follow_settlement(state_, at.steady), std::back_inserter(symptoms));
  for (const Change& symptom : symptoms) {  // they need not have to do with each other
    note({symptom}, at.steady);
  }
}

void Chronicle::look_at_clocks(Moment now) {
  look_for_step(now);
  if (auto silence = fall_silent(state_, now.steady)) {
    note({std::move(*silence)}, now.steady);
  }
}

void Chronicle::publish() {
  if (!published_timeline_) {
    published_timeline_ = std::make_shared<const Timeline>(timeline_);
  }
  publish_({.state = state_,
            .timeline = published_timeline_,
            .generation = ++generation_,
            .news = std::exchange(news_, {})});
}

void Chronicle::look_for_step(Moment now) {
  if (auto step = follow_clock(state_, now)) {
    note({std::move(*step)}, now.steady);
  }
}

void Chronicle::note(const std::vector<Change>& changes, SteadyTime now) {
  if (changes.empty()) {
    return;
  }
  auto place = occasion_.goes_on(changes, state_, now) ? Timeline::Place::newest_entry
                                                       : Timeline::Place::new_entry;
  timeline_.note(changes, state_, now, place);
  published_timeline_.reset();
  for (const Change& change : changes) {
    log_change(log_, change, state_);
    calm_from_ = weight_of(change) >= Weight::warning ? now + sampled_after_warning : calm_from_;
    news_.push_back(
        entry_of(change, std::exchange(place, Timeline::Place::newest_entry), state_, now));
  }
}

}  // namespace corosync_exporter::watch
