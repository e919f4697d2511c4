// SPDX-License-Identifier: Apache-2.0
#include "model/record_entry.h"

#include <algorithm>
#include <utility>

#include "base/utf8.h"
#include "model/loss.h"
#include "model/view.h"

namespace corosync_exporter::model {
namespace {

std::vector<Sample::Link> worst_links(const View& view) {
  std::vector<Sample::Link> links;
  for (const auto& [id, node] : view.reachability()) {
    for (const auto& [number, link] : node.links) {
      if (link.enabled) {
        links.push_back({.node = id,
                         .number = number,
                         .connected = link.connected,
                         .latency = view.latency_of({id, number})});
      }
    }
  }
  if (links.size() > Timeline::most_subjects) {
    std::ranges::stable_sort(links, {}, [](const Sample::Link& link) {
      return std::pair{link.connected, -link.latency.value_or(Duration::zero())};
    });
    links.resize(Timeline::most_subjects);
  }
  return links;
}

bool has_link_down(const View& view) {
  return std::ranges::any_of(view.reachability(), [](const auto& node) {
    return std::ranges::any_of(node.second.links, [](const auto& link) {
      return link.second.enabled && !link.second.connected;
    });
  });
}

bool is_busy(const ClusterState& state) {
  return std::ranges::any_of(state.sources,
                             [](const auto& source) { return source.second.interrupted; });
}

std::string short_name(std::string_view name) { return shortened(name, Timeline::most_name_bytes); }

}  // namespace

SteadyTime on_record_clock(SystemTime time) { return SteadyTime{time.time_since_epoch()}; }

std::string_view name_of(QuorumState state) {
  switch (state) {
    case QuorumState::lost:
      return "lost";
    case QuorumState::held:
      return "held";
    case QuorumState::unknown:
      return "unknown";
  }
  return "";
}

Stamp stamp_of(const ClusterState& state, SteadyTime now) {
  Stamp stamp{.at = on_clock(state.clock, now)};
  const View view{state, now};
  if (const auto unsettled = view.unsettled_for(now); unsettled >= recorded_as_unsettled_from) {
    stamp.unsettled_for = unsettled;
  }
  if (view.quorate() == false) {
    stamp.quorum = QuorumState::lost;
    const Length length = length_of_loss(state, now).value_or(Length{.is_at_least = true});
    stamp.lost_for = length.lasted;
    stamp.is_lost_at_least = length.is_at_least;
    stamp.lost_in = ring_of_loss(state, now);
    stamp.lost_at = stamp.lost_in ? state.quorum.whole_loss_since : std::nullopt;
  } else if (view.quorate() == true && !stamp.unsettled_for) {
    stamp.quorum = QuorumState::held;
  }
  return stamp;
}

std::optional<bool> quorate_at(const Stamp& stamp) {
  return stamp.quorum == QuorumState::unknown ? std::nullopt
                                              : std::optional{stamp.quorum == QuorumState::held};
}

bool is_wrong(const ClusterState& state, SteadyTime now) {
  const View view{state, now};
  if (!view.is_up() || view.quorate() == false || view.is_unsettled()) {
    return true;
  }
  const Votes* const votes = view.votes();
  const auto is_missing = [&](const auto& node) { return view.is_missing(node.first); };
  return (votes != nullptr && votes->present < votes->expected) || has_link_down(view) ||
         (view.clients() != nullptr && !view.clients()->stuck.empty()) ||
         std::ranges::any_of(view.redundant_rings(), &RedundantRing::faulty) ||
         std::ranges::any_of(state.nodes.map(), is_missing) || is_busy(state);
}

Duration next_entry_within(const Stamp& last) {
  const auto trouble = last.lost_for ? last.lost_for : last.unsettled_for;
  return trouble && *trouble + sample_in_trouble < trouble_is_sampled_for ? sample_in_trouble
                                                                          : sample_in_calm;
}

Sample sample_of(const ClusterState& state, SteadyTime now) {
  const View view{state, now};
  Sample sample{
      .syncing = view.syncing() == true, .busy = is_busy(state), .links = worst_links(view)};
  const Totem* const totem = view.totem();
  sample.retransmits = totem != nullptr ? totem->retransmits : std::nullopt;
  if (!view.is_settled()) {
    return sample;
  }
  sample.members = view.membership()->members.size();
  sample.token_interval = totem != nullptr ? totem->token_interval : std::nullopt;
  if (const Votes* const votes = view.votes(); votes != nullptr && !view.are_votes_outdated()) {
    sample.votes_present = votes->present;
    sample.votes_required = votes->required;
    sample.votes_expected = votes->expected;
  }
  return sample;
}

Setup updated(Setup setup, const ClusterState& state, SteadyTime now) {
  if (!state.info || !state.local_node) {
    return setup;
  }
  setup.cluster = short_name(state.info->cluster_name);
  setup.transport = short_name(state.info->transport);
  setup.node_id = state.local_node;
  if (const auto self = state.nodes.find(*state.local_node); self != state.nodes.end()) {
    setup.node = short_name(self->second.name.value_or(setup.node));
  }
  const auto configured = listed_count(state.nodes.map());
  setup.nodes = configured > 0 ? std::optional<std::uint64_t>{configured} : std::nullopt;
  setup.names.clear();
  for (const auto& [id, node] : state.nodes) {
    if (node.name && setup.names.size() < Setup::most_names) {
      setup.names[id] = short_name(*node.name);
    }
  }
  const View view{state, now};
  if (const Totem* const totem = view.totem()) {
    setup.token_timeout = totem->settings.token_timeout;
    setup.consensus_timeout = totem->settings.consensus_timeout;
  }
  if (!view.reachability().empty()) {
    setup.links.clear();
    for (const auto& [number, link] : view.reachability().begin()->second.links) {
      setup.links[number] = short_name(link.local_address);
    }
  }
  return setup;
}

std::uint64_t count_of(const Resets& resets, QuorumState state) {
  const auto found = resets.counts.find(state);
  return found != resets.counts.end() ? found->second : 0;
}

std::uint64_t total_of(const Resets& resets) {
  std::uint64_t total = 0;
  for (const auto& [state, count] : resets.counts) {
    total += count;
  }
  return total;
}

RecordEntry entry_of(const Change& change, Timeline::Place place, const ClusterState& after,
                     SteadyTime now) {
  Told told = told_of(change, after, now);
  told.at = on_record_clock(on_clock(after.clock, told.at));
  return {.stamp = stamp_of(after, now), .what = Happened{.told = std::move(told), .place = place}};
}

RecordEntry entry_of(Change change, Stamp stamp) {
  return {.stamp = stamp,
          .what = Happened{.told = {.at = on_record_clock(stamp.at), .change = std::move(change)}}};
}

const Change* change_in(const RecordEntry& entry) {
  const auto* const happened = std::get_if<Happened>(&entry.what);
  return happened != nullptr ? &happened->told.change : nullptr;
}

bool is_about(const RecordEntry& entry, ChangeKind kind) {
  const Change* const change = change_in(entry);
  return change != nullptr && change->kind == kind;
}

}  // namespace corosync_exporter::model
