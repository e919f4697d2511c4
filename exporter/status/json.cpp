// SPDX-License-Identifier: Apache-2.0
#include "status/json.h"

#include <optional>

#include "status/configuration_json.h"
#include "status/json_values.h"
#include "status/may_stop_json.h"
#include "status/timeline_json.h"
#include "status/words.h"

namespace corosync_exporter::status {

using namespace model;

namespace {

Json device_object(const DeviceConfiguration& device) {
  Json object{{"model", device.model}};
  if (!device.host.empty()) {
    object["host"] = device.host;
  }
  if (!device.algorithm.empty()) {
    object["algorithm"] = device.algorithm;
  }
  return object;
}

Json cluster(const Status& status) {
  Json object = Json::object();
  if (const auto& info = status.info) {
    object["name"] = info->cluster_name;
    object["transport"] = info->transport;
    object["provider"] = info->provider;
  }
  if (const auto& crypto = status.crypto) {
    object["crypto"] = {
        {"model", crypto->model}, {"cipher", crypto->cipher}, {"hash", crypto->hash}};
  }
  if (status.local_node) {
    object["local_node_id"] = value(*status.local_node);
    object["local_node"] = label_of(status, *status.local_node);
  }
  add(object, "members", status.members);
  if (status.ring) {
    object["ring"] = name_of(*status.ring);
    object["ring_leader_node_id"] = value(status.ring->leader);
    object["ring_sequence"] = status.ring->sequence;
  }
  for (const RedundantRing& ring : status.redundant_rings) {
    object["redundant_rings"].push_back({{"ring", ring.number}, {"faulty", ring.faulty}});
  }
  add(object, "sync_in_progress", status.syncing);
  add(object, "unsettled_seconds", status.is_settled ? Duration::zero() : status.unsettled_for);
  if (status.device) {
    object["quorum_device"] = device_object(*status.device);
  }
  return object;
}

Json votes_object(const Status& status) {
  const Votes& votes = status.votes->votes;
  Json object{{"expected", votes.expected},
              {"highest_expected", votes.highest_expected},
              {"present", votes.present},
              {"required", votes.required},
              {"margin", status.votes->margin}};
  add(object, "qdevice", votes.qdevice);
  add(object, "waiting_for_all", status.waiting_for_all);
  for (const auto& [name, flag] : model::votequorum_flags) {
    object["flags"][std::string{name}] = votes.*flag;
  }
  return object;
}

Json link(const LinkView& view) {
  Json object{{"link", view.number}};
  if (!view.remote_address.empty()) {
    object["transport"] = view.transport;
    object["local_address"] = view.local_address;
    object["remote_address"] = view.remote_address;
  }
  add(object, "enabled", view.enabled);
  add(object, "connected", view.connected);
  add(object, "mtu_bytes", view.mtu_bytes);
  add(object, "had_mtu_bytes", view.had_mtu_bytes);
  add(object, "latency_seconds", view.latency);
  add(object, "latency_max_seconds", view.latency_max);
  add(object, "downs", view.downs);
  add(object, "ups", view.ups);
  return object;
}

Json node(const NodeView& view, Moment now) {
  Json object{{"id", value(view.id)},
              {"name", view.name},
              {"local", view.local},
              {"configured", view.configured}};
  add(object, "member", view.member);
  add(object, "votes", view.votes);
  add(object, "reachable", view.reachable);
  object["joins"] = view.joins;
  object["leaves"] = view.leaves;
  if (view.joined_at) {
    object["last_joined"] = value(*view.joined_at, now);
  }
  if (view.left_at) {
    object["last_left"] = value(*view.left_at, now);
  }
  if (const auto& device = view.qdevice) {
    object["qdevice"] = {{"registered", device->registered},
                         {"alive", device->alive},
                         {"casting_vote", device->casting_vote},
                         {"master_wins", device->master_wins}};
    if (!view.device_info.empty()) {
      object["qdevice"]["extra_info"] = view.device_info;
    }
  }
  if (view.without) {
    object["stop"] = outlook_object(*view.without, view.concerns);
  }
  object["links"] = list(view.links, link);
  return object;
}

Json warning(const Warning& warning) {
  Json object{{"kind", name_of(warning.kind)}, {"message", warning.message}};
  add(object, "at", warning.at);
  add(object, "node_id", warning.node);
  if (warning.link) {
    object["link"] = *warning.link;
  }
  add(object, "source", warning.source);
  return object;
}

Json source(const SourceView& view) {
  Json object{{"source", name_of(view.source)},
              {"up", view.current},
              {"current", view.current},
              {"interrupted", view.interrupted}};
  add(object, "age_seconds", view.age);
  add(object, "failure", view.failure);
  return object;
}

std::string document(const Json& object) {
  return object.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace

std::string may_stop_json(const Answer& answer, const View& view) {
  return document(answer_object(answer, view));
}

std::string may_stop_error(std::string_view error) { return document({{"error", error}}); }

std::string status_json(const Status& status, std::string_view version, std::string_view revision) {
  Json object{{"version", version},
              {"revision", revision},
              {"started", value(status.timeline->begun(), status.now)},
              {"generation", status.generation},
              {"answered", value(status.now.system)},
              {"corosync_up", status.up},
              {"verdict", name_of(status.verdict)}};
  if (!status.reason.empty()) {
    object["reason"] = status.reason;
  }
  add(object, "failure", status.failure);
  if (status.since) {
    object["since"] = value(status.since->at, status.now);
    object["since_exact"] = status.since->exact;
  }
  if (status.last_verdict) {
    object["last_verdict"] =
        name_of(*status.last_verdict ? Standing::quorate : Standing::not_quorate);
  }
  if (const auto& loss = status.loss_so_far) {
    object["loss_so_far_seconds"] = value(loss->lasted);
    if (loss->is_at_least) {
      object["loss_so_far_at_least"] = true;
    }
  }
  object["quorum_losses"] = status.quorum_losses;
  object["quorum_lost_seconds"] = value(status.without_quorum);
  object["cluster"] = cluster(status);
  if (status.votes) {
    object["votes"] = votes_object(status);
  }
  object["nodes"] = list(status.nodes, [&](const NodeView& one) { return node(one, status.now); });
  object["warnings"] = list(status.warnings, warning);
  if (status.configuration) {
    object["configuration"] = configuration_json(*status.configuration);
  }
  object["sources"] = list(status.sources, source);
  add_timeline(object, status);
  return document(object);
}

}  // namespace corosync_exporter::status
