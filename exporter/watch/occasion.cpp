// SPDX-License-Identifier: Apache-2.0
#include "watch/occasion.h"

#include <algorithm>

namespace corosync_exporter::watch {

using namespace model;

namespace {

// A verdict follows its node list within milliseconds. If it takes longer, it gets its own entry.
constexpr std::chrono::seconds verdict_follows{1};
// Links and totem are read after each new ring, and at each poll.
constexpr std::chrono::seconds readings_follow{10};

// The first reading after a new ring reports these, `departure_observed` last.
bool explains_a_departure(ChangeKind kind) {
  return kind == ChangeKind::token_lost || kind == ChangeKind::consensus_timed_out ||
         kind == ChangeKind::departure_observed;
}

bool tells(const std::vector<Change>& changes, ChangeKind kind) {
  return std::ranges::contains(changes, kind, &Change::kind);
}

bool tells(const std::vector<Change>& changes, ChangeKind kind, NodeId id) {
  const auto change = std::ranges::find(changes, kind, &Change::kind);
  return change != changes.end() && std::ranges::contains(change->nodes, id);
}

// Links that went down with the nodes that left, or came up with those that joined.
bool go_with_their_nodes(const Change& change, const std::vector<Change>& others) {
  const ChangeKind kind =
      change.kind == ChangeKind::links_down ? ChangeKind::nodes_left : ChangeKind::nodes_joined;
  return std::ranges::all_of(change.links,
                             [&](const LinkId& link) { return tells(others, kind, link.first); });
}

}  // namespace

bool Occasion::goes_on(const std::vector<Change>& changes, const ClusterState& after,
                       SteadyTime now) {
  newest_word_ = std::max(newest_word_, now);
  const Duration since = newest_word_ - begun_;
  const bool same = !changes_.empty() && std::ranges::all_of(changes, [&](const Change& change) {
    return belongs(change, after, since);
  });
  if (!same) {
    changes_.clear();
    begun_ = newest_word_;
    const bool forms = std::ranges::any_of(changes, is_membership, &Change::kind);
    forming_ = forms && after.present && after.present->membership
                   ? std::optional{after.present->membership->ring}
                   : std::nullopt;
  }
  changes_.insert(changes_.end(), changes.begin(), changes.end());
  return same;
}

bool Occasion::belongs(const Change& change, const ClusterState& after, Duration since) const {
  if (tells(changes_, change.kind)) {
    return false;
  }
  if (is_verdict(change.kind)) {
    return forming_ && after.present->verdict && after.present->verdict->ring == *forming_ &&
           since <= verdict_follows;
  }
  if (explains_a_departure(change.kind)) {
    return tells(changes_, ChangeKind::nodes_left) && since <= readings_follow &&
           !tells(changes_, ChangeKind::departure_observed);
  }
  const bool turns = change.kind == ChangeKind::links_down || change.kind == ChangeKind::links_up;
  return turns && since <= readings_follow && go_with_their_nodes(change, changes_);
}

}  // namespace corosync_exporter::watch
