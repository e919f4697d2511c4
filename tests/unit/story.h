// SPDX-License-Identifier: Apache-2.0
// A sequence of events, and the state and timeline that result from it.
//
//   const ClusterState state = Story{}
//                                  .connect()
//                                  .node_list({.ring = ring(1, 8), .members = ids({1, 2, 3})})
//                                  .verdict(true, ring(1, 8))
//                                  .wait(5s)
//                                  .state();
//
// Only wait() and pause() advance the time, and only set_clock() changes the clock. All stories
// start at the same arbitrary moment.
#pragma once

#include <cerrno>
#include <initializer_list>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "model/apply.h"
#include "model/cluster_state.h"
#include "model/record_entry.h"  // before `lost` below, or g++ takes its enumerator for a shadow
#include "model/timeline.h"
#include "watch/occasion.h"

namespace corosync_exporter::model {

constexpr Moment beginning{.steady = SteadyTime{std::chrono::seconds{1000}},
                           .system = SystemTime{std::chrono::seconds{1'700'000'000}}};

constexpr NodeId id(std::uint32_t number) { return NodeId{number}; }

inline std::vector<NodeId> ids(std::initializer_list<std::uint32_t> numbers) {
  std::vector<NodeId> nodes;
  for (const std::uint32_t number : numbers) {
    nodes.push_back(NodeId{number});
  }
  return nodes;
}

constexpr RingId ring(std::uint32_t leader, std::uint64_t sequence) {
  return {.leader = NodeId{leader}, .sequence = sequence};
}

inline Failure failure(std::string call, std::string error) {
  return {.call = std::move(call), .error = std::move(error)};
}

// The failure if corosync does not run.
inline Failure not_running() {
  return {.call = "quorum_model_initialize",
          .error = "CS_ERR_LIBRARY",
          .detail = "Connection refused",
          .system_error = ECONNREFUSED};
}

inline const Failure refused = failure("quorum_model_initialize", "CS_ERR_ACCESS");
inline const Failure lost = failure("quorum_dispatch", "CS_ERR_LIBRARY");

class Story {
 public:
  explicit Story(ClusterState state = {}) : state_{std::move(state)} { state_.clock = beginning; }

  Story& wait(Duration duration) {
    now_.steady += duration;
    now_.system += duration;
    look_at_clock();
    if (const auto silence = fall_silent(state_, now_.steady)) {
      note({*silence});
    }
    return *this;
  }
  // The exporter does not run for this time, and notices that afterwards.
  Story& pause(Duration duration) {
    follow_pause(state_, {.began = now_.steady, .ended = now_.steady + duration});
    now_.steady += duration;
    now_.system += duration;
    return *this;
  }
  // Sets the system clock forward, or back if `by` is negative.
  Story& set_clock(Duration by) {
    now_.system += by;
    return *this;
  }
  Story& then(const Event& event) {
    look_at_clock();
    note(apply(state_, event, now_.steady));
    for (const Change& change : follow_settlement(state_, now_.steady)) {
      note({change});
    }
    return *this;
  }

  // A complete reading of one source. With the configuration, it finds that the ring works.
  Story& read(const Event& event) {
    then(event);
    if (std::holds_alternative<ConfigurationRead>(event)) {
      pass_tokens();
    }
    return then(SourceRead{source_of(event)});
  }
  // Two readings with a token in between, and no other ring than the announced one.
  Story& pass_tokens() {
    return then(RingActivityRead{{.tokens = ++tokens_}})
        .then(NewestRingRead{})
        .then(RingActivityRead{{.tokens = ++tokens_}});
  }

  Story& continue_loss(const OpenLoss& open) {
    model::continue_loss(state_, open);
    return *this;
  }
  Story& connect(bool has_provider = true) { return then(Connected{.has_provider = has_provider}); }
  Story& disconnect() {
    return then(Disconnected{.failure = failure("quorum_dispatch", "CS_ERR_LIBRARY")});
  }
  Story& node_list(const NodeListNotified& event) { return then(event); }
  Story& verdict(bool quorate, RingId of) {
    return then(QuorumNotified{.quorate = quorate, .ring = of});
  }

  [[nodiscard]] const ClusterState& state() const { return state_; }
  [[nodiscard]] const Timeline& timeline() const { return timeline_; }
  [[nodiscard]] Moment now() const { return now_; }

 private:
  static Source source_of(const Event& event) {
    if (std::holds_alternative<VotesRead>(event)) {
      return Source::votequorum;
    }
    return std::holds_alternative<LocalNodeRead>(event) ||
                   std::holds_alternative<ReachabilityRead>(event)
               ? Source::cfg
               : Source::cmap;
  }

  void look_at_clock() {
    if (const auto step = follow_clock(state_, now_)) {
      note({*step});
    }
  }

  void note(const std::vector<Change>& changes) {
    if (!changes.empty()) {
      const bool same = occasion_.goes_on(changes, state_, now_.steady);
      timeline_.note(changes, state_, now_.steady,
                     same ? Timeline::Place::newest_entry : Timeline::Place::new_entry);
    }
  }

  ClusterState state_;
  Moment now_ = beginning;
  std::uint64_t tokens_ = 0;
  Timeline timeline_{beginning.steady};
  watch::Occasion occasion_;
};

// Three quorate nodes on ring 1.8.
inline Story three_quorate() {
  return Story{}
      .connect()
      .node_list({.ring = ring(1, 8), .members = ids({1, 2, 3})})
      .verdict(true, ring(1, 8));
}

}  // namespace corosync_exporter::model
