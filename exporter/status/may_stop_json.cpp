// SPDX-License-Identifier: Apache-2.0
#include "status/may_stop_json.h"

#include <algorithm>
#include <string>
#include <vector>

#include "status/may_stop.h"
#include "status/words.h"

namespace corosync_exporter::status {
namespace {

Json sorted_ids(std::vector<model::NodeId> ids) {
  std::ranges::sort(ids);
  return list(ids, [](model::NodeId id) { return value(id); });
}

// Where the node's exporter may listen: the addresses of its links, and then its name.
std::vector<std::string> hosts_of(const model::Node& node, model::NodeId id) {
  std::vector<std::string> hosts = node.addresses;
  if (node.name && node.name != to_string(id) && !std::ranges::contains(hosts, *node.name)) {
    hosts.push_back(*node.name);
  }
  return hosts;
}

}  // namespace

Json outlook_object(const model::Foretold& foretold, const model::Concerns& concerns) {
  Json object = Json::object();
  if (foretold.outlook != model::Outlook::unknown) {
    object["may_stop"] = foretold.outlook == model::Outlook::quorate;
  }
  object["cause"] = name_of(foretold.cause);
  object["reason"] = in_words(foretold);
  if (foretold.votes_present > 0) {
    object["votes_present"] = foretold.votes_present;
    object["votes_left"] = foretold.votes_left;
    object["votes_required"] = foretold.votes_required;
  }
  for (const Note& note : notes_of(concerns)) {
    object["notes"].push_back(note.text);
    object["note_codes"].push_back(note.code);
  }
  return object;
}

Json answer_object(const model::Answer& answer, const model::View& view) {
  Json object = outlook_object(answer.foretold, answer.concerns);
  if (const auto& next = answer.concerns.next_start) {
    object["config_file"] = next->file;
    if (!next->not_compared.empty()) {
      object["not_compared"] = next->not_compared;
    }
    if (!next->proven_lines.empty()) {
      object["proven_lines"] = next->proven_lines;
    }
  }
  if (const auto crypto = view.crypto(); crypto && crypto->cipher != "unknown") {
    object["cipher"] = crypto->cipher;
  }
  const model::Membership* const membership = view.membership();
  const auto& cluster = view.state().info;
  const auto local_node = view.local_node();
  if (membership == nullptr || !cluster || !local_node || !answer.stopping) {
    return object;
  }
  object["cluster_name"] = cluster->cluster_name;
  object["ring"] = name_of(membership->ring);
  object["local_node_id"] = value(*local_node);
  object["member_ids"] = sorted_ids(membership->members);
  object["stopping_ids"] = sorted_ids(*answer.stopping);
  for (const auto& [id, node] : view.state().nodes) {
    if (view.member(id) == true) {
      object["hosts"][to_string(id)] = hosts_of(node, id);
    }
  }
  return object;
}

}  // namespace corosync_exporter::status
