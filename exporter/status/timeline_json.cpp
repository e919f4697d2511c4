// SPDX-License-Identifier: Apache-2.0
#include "status/timeline_json.h"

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
  if (change.votes) {
    object["from_votes"] = change.votes->first;
    object["to_votes"] = change.votes->second;
  }
  if (change.mtu_bytes) {
    object["from_bytes"] = change.mtu_bytes->first;
    object["to_bytes"] = change.mtu_bytes->second;
  }
  add(object, "source", change.source);
  add(object, "failure", change.failure);
  return object;
}

Json entry(const TimelineEntry& entry, std::optional<Duration> loss_so_far, Moment now) {
  const Told& first = headline(entry);
  Json object{{"number", entry.number},
              {"at", value(first.at, now)},
              {"severity", name_of(weight_of(entry))},
              {"summary", sentence(entry, loss_so_far)}};
  if (entry.count > 1) {
    object["count"] = entry.count;
    object["first"] = value(first.at, now);
    object["last"] = value(first.last, now);
  }
  object["events"] = list(entry.told, [now](const Told& told) { return event(told, now); });
  return object;
}

}  // namespace

void add_timeline(Json& answer, const Status& status) {
  answer["changes"] = Json::array();
  for_each_newest_first(status, [&](const TimelineEntry& one, std::optional<Duration> so_far) {
    answer["changes"].push_back(entry(one, so_far, status.now));
  });
}

}  // namespace corosync_exporter::status
