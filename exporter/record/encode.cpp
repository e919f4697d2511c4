// SPDX-License-Identifier: Apache-2.0
#include <nlohmann/json.hpp>
#include <optional>

#include "record/format.h"

namespace corosync_exporter::record {

using namespace model;

namespace {

using Line = nlohmann::ordered_json;

void put(Line& line, const char* key, const std::string& text) {
  if (!text.empty()) {
    line[key] = text;
  }
}

void put(Line& line, const char* key, std::optional<std::uint64_t> number) {
  if (number) {
    line[key] = *number;
  }
}

void put(Line& line, const char* key, std::optional<Duration> duration) {
  if (duration) {
    line[key] =
        std::chrono::duration<double>{std::chrono::round<std::chrono::microseconds>(*duration)}
            .count();
  }
}

void put_quorum(Line& line, const Stamp& stamp) {
  line["quorum"] = name_of(stamp.quorum);
  put(line, "lost_seconds", stamp.lost_for);
  if (stamp.is_lost_at_least) {
    line["lost_at_least"] = true;
  }
  if (const auto& ring = stamp.lost_in) {
    line["lost_in"] = {{"id", static_cast<std::uint32_t>(ring->leader)},
                       {"sequence", ring->sequence}};
  }
  if (stamp.lost_at) {
    put(line, "lost_at_uptime_seconds", std::optional{stamp.lost_at->time_since_epoch()});
  }
  put(line, "unsettled_seconds", stamp.unsettled_for);
}

Line subject(NodeId id, const std::string& name) {
  Line node{{"id", static_cast<std::uint32_t>(id)}};
  put(node, "name", name);
  return node;
}

void put_subjects(Line& line, const Told& told) {
  const Change& change = told.change;
  for (std::size_t i = 0; i < change.nodes.size(); ++i) {
    line["nodes"].push_back(subject(change.nodes[i], told.names[i]));
  }
  for (std::size_t i = 0; i < change.links.size(); ++i) {
    Line link = subject(change.links[i].first, told.names[i]);
    link["link"] = change.links[i].second;
    line["links"].push_back(std::move(link));
  }
  if (told.more != 0) {
    line["more"] = told.more;
  }
}

void put_facts(Line& line, const Happened& happened) {
  const Change& change = happened.told.change;
  line["kind"] = name_of(change.kind);
  if (happened.place == Timeline::Place::newest_entry) {
    line["continues"] = true;
  }
  put_subjects(line, happened.told);
  put(line, "seconds", change.lasted);
  if (change.is_at_least) {
    line["at_least"] = true;
  }
  put(line, "late_seconds", happened.told.late_by);
  put(line, "times", change.times);
  put(line, "sent", change.sent);
  put(line, "ring", change.ring);
  put(line, "process", change.client.process);
  if (!change.client.service.empty()) {
    line["service"] = change.client.service;
    line["socket"] = change.client.socket;
  }
  if (change.client.is_behind) {
    line["behind"] = true;
  }
  if (change.votes) {
    line["from_votes"] = change.votes->first;
    line["to_votes"] = change.votes->second;
  }
  if (change.mtu_bytes) {
    line["from_bytes"] = change.mtu_bytes->first;
    line["to_bytes"] = change.mtu_bytes->second;
  }
  if (change.source) {
    line["source"] = name_of(*change.source);
  }
  if (change.failure) {
    line["call"] = change.failure->call;
    line["error"] = change.failure->error;
    put(line, "detail", change.failure->detail);
    if (change.failure->may_be_isolated) {
      line["may_be_isolated"] = true;
    }
  }
  if (const auto& signs = change.signs) {
    if (signs->links_down) {
      line["links_down"] = *signs->links_down;
    }
    line["token_lost"] = signs->token_lost;
    line["consensus_timed_out"] = signs->consensus_timed_out;
  }
}

void put_facts(Line& line, const Sample& sample) {
  line["kind"] = "sample";
  put(line, "members", sample.members);
  put(line, "votes_present", sample.votes_present);
  put(line, "votes_required", sample.votes_required);
  put(line, "votes_expected", sample.votes_expected);
  put(line, "token_interval_seconds", sample.token_interval);
  put(line, "retransmits", sample.retransmits);
  if (sample.syncing) {
    line["syncing"] = true;
  }
  if (sample.busy) {
    line["busy"] = true;
  }
  for (const Sample::Link& link : sample.links) {
    Line one{{"id", static_cast<std::uint32_t>(link.node)},
             {"link", link.number},
             {"up", link.connected}};
    put(one, "latency_seconds", link.latency);
    line["links"].push_back(std::move(one));
  }
}

void put_facts(Line& line, const Setup& setup) {
  line["kind"] = "setup";
  put(line, "exporter", setup.exporter);
  put(line, "kernel", setup.kernel);
  put(line, "host", setup.host);
  if (setup.node_id) {
    line["node_id"] = static_cast<std::uint32_t>(*setup.node_id);
  }
  put(line, "node", setup.node);
  put(line, "cluster", setup.cluster);
  put(line, "transport", setup.transport);
  put(line, "configured_nodes", setup.nodes);
  put(line, "token_seconds", setup.token_timeout);
  put(line, "consensus_seconds", setup.consensus_timeout);
  for (const auto& [number, address] : setup.links) {
    line["links"].push_back({{"link", number}, {"address", address}});
  }
  for (const auto& [id, name] : setup.names) {
    line["nodes"].push_back(subject(id, name));
  }
}

void put_reset(Line& line, const Reset& reset) {
  line["detected"] = rfc3339(reset.detected);
  line["last_entry"]["at"] = rfc3339(reset.last_entry.at);
  put_quorum(line["last_entry"], reset.last_entry);
  if (reset.by_watchdog) {
    line["by_watchdog"] = true;
  }
}

void put_facts(Line& line, const Resets& resets) {
  line["kind"] = "resets";
  for (const QuorumState state : quorum_states) {
    line["resets"][std::string{name_of(state)}] = count_of(resets, state);
  }
  if (resets.newest) {
    put_reset(line, *resets.newest);
  }
  if (resets.incident) {
    line["in_a_row"] = resets.incident->resets;
    put_reset(line["first"], resets.incident->first);
  }
}

void put_facts(Line& line, const ResetFound& found) {
  put_facts(line, found.resets);
  line["kind"] = "reset_found";
}

void put_facts(Line& line, const Unreadable& unreadable) {
  line["kind"] = "unreadable";
  line["file"] = unreadable.file;
  line["lines"] = unreadable.lines;
  put(line, "version", unreadable.version);
}

void put_facts(Line& line, const UnknownKind& unknown) { line["kind"] = unknown.kind; }

}  // namespace

std::string encode(const RecordEntry& entry) {
  Line line{{"v", format_version}, {"at", rfc3339(entry.stamp.at)}};
  std::visit([&](const auto& what) { put_facts(line, what); }, entry.what);
  put_quorum(line, entry.stamp);
  put(line, "boot", entry.boot);
  put(line, "uptime_seconds", entry.uptime);
  return line.dump(-1, ' ', /*ensure_ascii=*/true, Line::error_handler_t::replace) + "\n";
}

}  // namespace corosync_exporter::record
