// SPDX-License-Identifier: Apache-2.0
#include "model/cluster_state.h"

#include <algorithm>

namespace corosync_exporter::model {
namespace {

// Events may have a time from another thread that is slightly later than `now`.
Duration passed(SteadyTime since, SteadyTime now) {
  return std::max<Duration>(now - since, Duration::zero());
}

// REQUIRES: `lost_since` is set, and the exporter is connected.
Duration loss_under_way(const ClusterState& state, SteadyTime now) {
  return std::max(std::min(now, silent_since(state)) - *state.quorum.lost_since, Duration::zero());
}

}  // namespace

std::size_t listed_count(const std::map<NodeId, Node>& nodes) {
  return static_cast<std::size_t>(
      std::ranges::count_if(nodes, [](const auto& node) { return node.second.configured; }));
}

std::optional<Identity> identity_of(const ClusterState& state) {
  const auto self = state.local_node ? state.nodes.find(*state.local_node) : state.nodes.end();
  if (!state.info || self == state.nodes.end() || !self->second.name) {
    return std::nullopt;
  }
  return Identity{.cluster = state.info->cluster_name,
                  .node_id = self->first,
                  .node = *self->second.name,
                  .nodes = state.nodes.map().size()};
}

bool is_synced(const ClusterState& state) {
  const auto& present = state.present;
  return present && present->membership && (present->verdict || !present->has_provider);
}

bool is_syncing(const ClusterState& state) {
  return is_synced(state) && state.present->verdict &&
         state.present->verdict->ring != state.present->membership->ring;
}

bool is_silent(const ClusterState& state, SteadyTime now) {
  return state.present && now - state.present->last_word > state.stale_after;
}

bool is_silence_unconfirmed(const ClusterState& state, SteadyTime now) {
  return is_silent(state, now) && !state.present->silence_told;
}

std::optional<Duration> silence(const ClusterState& state, SteadyTime now) {
  if (!state.present || is_silence_unconfirmed(state, now)) {
    return std::nullopt;
  }
  return passed(state.present->last_word, now);
}

std::optional<Duration> age(const SourceStatus& source, SteadyTime now) {
  return source.last_success ? std::optional{passed(*source.last_success, now)} : std::nullopt;
}

SteadyTime silent_since(const ClusterState& state) {
  return state.present->last_word + state.stale_after;
}

SteadyTime seen_until(const ClusterState& state, SteadyTime now) {
  const auto& pause = state.own_pause;
  return pause && now <= pause->ended + OwnPause::catching_up ? std::min(now, pause->began) : now;
}

bool is_up(const ClusterState& state, SteadyTime now) {
  return is_synced(state) && !is_silent(state, now);
}

bool is_current(const ClusterState& state, Source source, SteadyTime now) {
  const auto found = state.sources.find(source);
  return found != state.sources.end() && found->second.up &&
         now - *found->second.last_success <= state.stale_after;
}

Known known_at(const ClusterState& state, SteadyTime now) {
  const bool present = is_up(state, now);
  const auto proven = present ? state.present->settlement.proven() : std::nullopt;
  return {.present = present,
          .settled = proven && now - *proven <= state.stale_after,
          .votes = present && is_current(state, Source::votequorum, now),
          .configuration = present && is_current(state, Source::cmap, now),
          .reachability = present && is_current(state, Source::cfg, now),
          .clients = present && is_current(state, Source::kernel, now)};
}

std::optional<Duration> loss_so_far(const ClusterState& state, SteadyTime now) {
  const QuorumHistory& history = state.quorum;
  return history.lost_since ? std::optional{history.last_loss + loss_under_way(state, now)}
                            : std::nullopt;
}

Duration time_without_quorum(const ClusterState& state, SteadyTime now) {
  const QuorumHistory& history = state.quorum;
  return history.lost + (history.lost_since ? loss_under_way(state, now) : Duration::zero());
}

}  // namespace corosync_exporter::model
