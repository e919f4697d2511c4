// SPDX-License-Identifier: Apache-2.0
#include "status/timeline_json.h"

#include <string>
#include <utility>
#include <vector>

#include "status/change_words.h"

namespace corosync_exporter::status {

using namespace model;

namespace {

Json named(const Told& told, std::size_t index, NodeId id) {
  Json object{{"id", value(id)}};
  if (index < told.names.size() && !told.names[index].empty()) {
    object["name"] = told.names[index];
  }
  return object;
}

Json event(const Told& told, Moment now) {
  const Change& change = told.change;
  Json object{{"kind", name_of(change.kind)}, {"at", value(told.at, now)}};
  for (std::size_t i = 0; i < change.nodes.size(); ++i) {
    object["nodes"].push_back(named(told, i, change.nodes[i]));
  }
  for (std::size_t i = 0; i < change.links.size(); ++i) {
    object["links"].push_back(
        {{"link", change.links[i].second}, {"node", named(told, i, change.links[i].first)}});
  }
  if (told.more != 0) {
    object["more"] = told.more;
  }
  add(object, is_clock_step(change.kind) ? "step_seconds" : "lasted_seconds", change.lasted);
  if (change.is_at_least && change.lasted) {
    object["at_least"] = true;
  }
  if (may_be_older(told)) {
    object["or_earlier"] = true;
  }
  add(object, "late_seconds", told.late_by);
  add(object, "quorate", told.quorate);
  if (change.votes) {
    object["from_votes"] = change.votes->first;
    object["to_votes"] = change.votes->second;
  }
  if (change.mtu_bytes) {
    object["from_bytes"] = change.mtu_bytes->first;
    object["to_bytes"] = change.mtu_bytes->second;
  }
  add(object, "times", change.times);
  add(object, "sent", change.sent);
  add(object, "ring", change.ring);
  if (!change.client.process.empty()) {
    object["process"] = change.client.process;
  }
  if (!change.client.service.empty()) {
    object["service"] = change.client.service;
    object["socket"] = change.client.socket;
  }
  if (change.client.is_behind) {
    object["behind"] = true;
  }
  if (const auto& signs = change.signs) {
    add(object, "links_down", signs->links_down);
    object["token_lost"] = signs->token_lost;
    object["consensus_timed_out"] = signs->consensus_timed_out;
  }
  add(object, "source", change.source);
  add(object, "failure", change.failure);
  return object;
}

Json entry(const TimelineEntry& entry, std::optional<Length> loss_so_far, Moment now) {
  const Told& first = headline(entry);
  Json object{{"number", entry.number},
              {"at", value(first.at, now)},
              {"severity", name_of(weight_of(entry))},
              {"summary", sentence(entry, loss_so_far)}};
  object["events"] = list(entry.told, [now](const Told& told) { return event(told, now); });
  return object;
}

Json storage_object(const Storage& storage) {
  Json object = Json::object();
  add(object, "up", storage.up);
  if (!storage.problem.empty()) {
    object["problem"] = storage.problem;
  }
  object["unsynced_seconds"] = value(storage.unsynced);
  object["dropped_entries"] = storage.dropped;
  return object;
}

Json reset_object(const ResetStory& story) {
  const Stamp& last = story.reset.last_entry;
  Json object{{"last_entry", value(last.at)},
              {"detected", value(story.reset.detected)},
              {"quorum", name_of(last.quorum)}};
  add(object, "lost_seconds", last.lost_for);
  if (last.is_lost_at_least) {
    object["lost_at_least"] = true;
  }
  add(object, "unsettled_seconds", last.unsettled_for);
  if (story.reset.by_watchdog) {
    object["by_watchdog"] = true;
  }
  object["in_a_row"] = story.number;
  if (story.was_calm) {
    object["calm"] = true;
  }
  object["before"] = list(story.before, [](const Told& told) { return event(told, record_clock); });
  return object;
}

void add_history(Json& answer, const History& history) {
  for (const QuorumState state : quorum_states) {
    answer["resets"][std::string{name_of(state)}] = count_of(history.resets, state);
  }
  if (!history.incident.empty()) {
    Json reset = reset_object(history.incident.back());
    if (history.incident.size() > 1) {
      reset["earlier"] =
          list(std::vector(history.incident.begin(), history.incident.end() - 1), reset_object);
    }
    answer["last_reset"] = std::move(reset);
  }
}

}  // namespace

void add_timeline(Json& answer, const Status& status) {
  answer["changes"] = Json::array();
  for_each_newest_first(status, [&](const TimelineEntry& one, std::optional<Length> so_far) {
    answer["changes"].push_back(entry(one, so_far, status.now));
  });
  if (status.storage) {
    answer["storage"] = storage_object(*status.storage);
  }
  if (const History* const history = history_of(status)) {
    add_history(answer, *history);
    answer["earlier_changes"] = Json::array();
    for_each_earlier(status, [&](const TimelineEntry& one, std::optional<Length> so_far) {
      answer["earlier_changes"].push_back(entry(one, so_far, record_clock));
    });
  }
}

}  // namespace corosync_exporter::status
