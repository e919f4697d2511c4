// SPDX-License-Identifier: Apache-2.0
#include "model/symptoms.h"

#include <algorithm>
#include <utility>
#include <variant>

namespace corosync_exporter::model {
namespace {

// The links of a node that stops cleanly go down, too, but only after knet's timeout. A reading
// that follows the new ring this closely still shows their state before it.
constexpr std::chrono::milliseconds at_the_departure{250};

// 0 if the counter is unknown, or was cleared.
std::uint64_t growth(std::optional<std::uint64_t> before, std::optional<std::uint64_t> after) {
  return before && after && *after > *before ? *after - *before : 0;
}

std::uint64_t lost_tokens(const Totem& before, const Totem& after) {
  std::uint64_t lost = 0;
  for (const auto& [phase, count] : after.token_losses) {
    if (const auto old = before.token_losses.find(phase); old != before.token_losses.end()) {
      lost += growth(old->second, count);
    }
  }
  return lost;
}

// Empty if the links to one of the nodes are unknown.
std::optional<bool> are_cut_off(const std::set<NodeId>& nodes,
                                const std::map<NodeId, Reachability>& reachability) {
  bool all = true;
  for (const NodeId id : nodes) {
    const auto node = reachability.find(id);
    if (node == reachability.end()) {
      return std::nullopt;
    }
    all = all && !node->second.reachable;
  }
  return all;
}

}  // namespace

std::vector<Change> Symptoms::observe(const Event& event, const ClusterState& before,
                                      SteadyTime now) {
  if (!before.present || std::holds_alternative<Connected>(event)) {
    *this = {};
    return {};
  }
  const Present& present = *before.present;
  if (const auto* const ring = std::get_if<NodeListNotified>(&event)) {
    see_ring(*ring, present, now);
  } else if (const auto* const verdict = std::get_if<QuorumNotified>(&event)) {
    see_verdict(*verdict, before, now);
  } else if (const auto* const links = std::get_if<ReachabilityRead>(&event)) {
    see_links(*links, present, now);
  } else if (const auto* const statistics = std::get_if<LinkStatisticsRead>(&event)) {
    see_flaps(*statistics, present);
  } else if (const auto* const read = std::get_if<ConfigurationRead>(&event)) {
    see_redundant_rings(read->redundant_rings, present);
  } else if (const auto* const totem = std::get_if<TotemRead>(&event)) {
    see_totem(totem->totem, present, now);
  } else if (const auto* const seen = std::get_if<ClientsSeen>(&event)) {
    see_clients(seen->clients, present);
  }
  return std::exchange(found_, {});
}

void Symptoms::see_ring(const NodeListNotified& event, const Present& before, SteadyTime now) {
  if (!before.membership || before.membership->ring == event.ring) {
    return;
  }
  has_new_ring_ = true;
  last_ring_ = now;
  if (!event.left.empty() && before.totem) {
    Departure departure = departure_.value_or(Departure{});
    departure.nodes.insert(event.left.begin(), event.left.end());
    departure.at = now;
    departure.links_down = are_cut_off(departure.nodes, before.reachability.map());
    departure_ = std::move(departure);
  }
}

void Symptoms::see_verdict(const QuorumNotified& event, const ClusterState& before,
                           SteadyTime now) {
  const Settlement& settlement = before.present.value().settlement;
  const auto since = settlement.syncing_since();
  const SteadyTime seen = seen_until(before, now);
  if (since && event.ring.sequence >= settlement.newest_sequence() &&
      seen - *since >= slow_sync_from) {
    found_.push_back(
        {.kind = ChangeKind::slow_sync, .lasted = seen - *since, .is_at_least = seen < now});
  }
}

void Symptoms::see_links(const ReachabilityRead& event, const Present& before, SteadyTime now) {
  if (departure_ && departure_->links_down != true) {
    const auto cut_off = are_cut_off(departure_->nodes, event.nodes);
    // After a long sync, links that are down now may have been up at the departure.
    const bool proves_it = now - departure_->at <= at_the_departure || cut_off == false;
    departure_->links_down = proves_it ? cut_off : std::nullopt;
  }
  for (auto& [id, unseen] : unseen_) {
    const auto is_connected = [link = id](const std::map<NodeId, Reachability>& nodes) {
      const auto node = nodes.find(link.first);
      return node != nodes.end() && node->second.links.contains(link.second)
                 ? std::optional{node->second.links.at(link.second).connected}
                 : std::nullopt;
    };
    const auto was = is_connected(before.reachability.map());
    const auto is = is_connected(event.nodes);
    if (was && is && *was != *is) {
      --(*is ? unseen.ups : unseen.downs);
    }
  }
}

// State and counters of a link are read one after the other, so either may show a change first.
// Only a down together with an up that no reading of the state has shown is a flap.
void Symptoms::see_flaps(const LinkStatisticsRead& event, const Present& before) {
  std::erase_if(unseen_, [&](const auto& link) { return !event.links.contains(link.first); });
  Change flapped{.kind = ChangeKind::links_flapped, .times = 0};
  for (const auto& [id, link] : event.links) {
    Unseen& unseen = unseen_[id];
    const auto old = before.link_statistics.find(id);
    if (old == before.link_statistics.end() || link.downs < old->second.downs ||
        link.ups < old->second.ups) {
      unseen = {};
      continue;
    }
    unseen.downs += static_cast<std::int64_t>(link.downs - old->second.downs);
    unseen.ups += static_cast<std::int64_t>(link.ups - old->second.ups);
    if (const std::int64_t flaps = std::min(unseen.downs, unseen.ups); flaps > 0) {
      unseen.downs -= flaps;
      unseen.ups -= flaps;
      flapped.links.push_back(id);
      *flapped.times += static_cast<std::uint64_t>(flaps);
    }
  }
  if (!flapped.links.empty()) {
    found_.push_back(std::move(flapped));
  }
}

void Symptoms::see_redundant_rings(const RedundantRings& rings, const Present& before) {
  for (const RedundantRing& ring : rings) {
    const auto old = std::ranges::find(before.redundant_rings, ring.number, &RedundantRing::number);
    if (old != before.redundant_rings.end() && old->faulty != ring.faulty) {
      found_.push_back({.kind = ring.faulty ? ChangeKind::ring_faulty : ChangeKind::ring_recovered,
                        .ring = ring.number});
    }
  }
}

void Symptoms::see_totem(const Totem& totem, const Present& before, SteadyTime now) {
  if (before.totem) {
    see_token(totem, *before.totem, now);
    see_pauses(totem, *before.totem);
    const Settings& settings = totem.settings;
    if (growth(before.totem->settings.reloads, settings.reloads) > 0) {
      const bool failed = settings.last_reload_succeeded == false;
      found_.push_back({.kind = failed ? ChangeKind::reload_failed : ChangeKind::reloaded});
    }
  }
  // Unlike a counter, this is a state, so the first reading reports it, too.
  const bool was_faulty = before.totem && before.totem->network_fault == true;
  if (totem.network_fault && *totem.network_fault != was_faulty) {
    found_.push_back(
        {.kind = was_faulty ? ChangeKind::network_fault_over : ChangeKind::network_fault,
         .is_at_least = !before.totem});
  }
  if (const auto burst = Retransmits{before.retransmits}.see(totem, now)) {
    found_.push_back({.kind = ChangeKind::retransmits,
                      .lasted = burst->lasted,
                      .times = burst->again,
                      .sent = burst->fresh});
  }
}

// Each lost token leads to a new ring. So the losses up to the first reading in a ring explain that
// ring, and no later one.
void Symptoms::see_token(const Totem& totem, const Totem& before, SteadyTime now) {
  if (const std::uint64_t lost = lost_tokens(before, totem); lost > 0) {
    found_.push_back({.kind = ChangeKind::token_lost, .times = lost});
    signs_.token_lost = true;
  }
  if (const auto timeouts = growth(before.consensus_timeouts, totem.consensus_timeouts);
      timeouts > 0) {
    found_.push_back({.kind = ChangeKind::consensus_timed_out, .times = timeouts});
    signs_.consensus_timed_out = true;
  }
  const bool may_predate_ring = totem.lag > Duration::zero() && last_ring_ > now - totem.lag;
  if (may_predate_ring || !std::exchange(has_new_ring_, false)) {
    return;
  }
  Signs signs = std::exchange(signs_, {});
  const auto departure = std::exchange(departure_, std::nullopt);
  if (departure && !totem.token_losses.empty()) {
    signs.links_down = departure->links_down;
    found_.push_back({.kind = ChangeKind::departure_observed,
                      .nodes = {departure->nodes.begin(), departure->nodes.end()},
                      .signs = signs});
  }
}

void Symptoms::see_pauses(const Totem& totem, const Totem& before) {
  Change paused{.kind = ChangeKind::scheduling_pause, .lasted = Duration::zero(), .times = 0};
  for (const SchedulingPause& pause : totem.pauses) {
    if (!before.pauses.empty() && pause.at == before.pauses.front().at) {
      break;
    }
    *paused.lasted += pause.lasted;
    ++*paused.times;
  }
  if (paused.times > 0U) {
    found_.push_back(std::move(paused));
  }
}

void Symptoms::see_clients(const Clients& clients, const Present& before) {
  const Clients none;
  const Clients& earlier = before.clients ? *before.clients : none;
  const auto tell = [this](ChangeKind kind, bool is_behind, const auto& all, const auto& except) {
    for (const auto& [socket, amount] : all) {
      if (!except.contains(socket)) {
        found_.push_back(
            {.kind = kind,
             .client = {
                 .service = Clients::watched_service, .socket = socket, .is_behind = is_behind}});
      }
    }
  };
  tell(ChangeKind::client_stuck_over, false, earlier.stuck, clients.stuck);
  tell(ChangeKind::client_stuck_over, true, earlier.behind, clients.behind);
  tell(ChangeKind::client_stuck, false, clients.stuck, earlier.stuck);
  tell(ChangeKind::client_stuck, true, clients.behind, earlier.behind);
}

}  // namespace corosync_exporter::model
