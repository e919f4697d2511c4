// SPDX-License-Identifier: Apache-2.0
#include "config/next_start.h"

#include "config/key_values.h"
#include "model/node_list.h"

namespace corosync_exporter::config {
namespace {

model::NextStart next_start_of(const File& file, const model::Shared<InForce>& in_force,
                               const Nodes& nodes) {
  model::NextStart next{
      .file = file.path, .not_compared = file.unreadable, .is_pending = file.is_pending};
  if (file.is_pending) {
    next.not_compared = "the disk or a name server has not answered yet";
  }
  if (!next.not_compared.empty()) {
    return next;
  }
  next.error = error_in(file);
  if (file.parsed.error) {
    return next;
  }
  if (!in_force) {
    next.not_compared = "what is in force is unknown until a reload succeeds";
    return next;
  }
  const Keys& keys = file.parsed.keys;
  next.is_parsed = true;
  next.changes = compare(*in_force, nodes, file);
  next.nodes = listed_nodes(keys, file.dialect);
  next.listed_twice = find_listed_twice(next.nodes);
  if (text_in(keys, "quorum.provider") == "corosync_votequorum") {
    next.device = device_in(keys);
    next.quorum = quorum_options(keys, next.nodes);
    next.quorum->lists_this_node = lists_this_node(*in_force, file);
  }
  return next;
}

}  // namespace

model::Shared<model::NextStart> NextStartCache::of(const std::shared_ptr<const File>& file,
                                                   const model::Shared<InForce>& in_force,
                                                   const Nodes& nodes) {
  if (file != file_ || in_force != in_force_ || nodes != nodes_) {
    result_ = next_start_of(*file, in_force, nodes);
    nodes_ = nodes;
    file_ = file;
  }
  in_force_ = in_force;
  return result_;
}

}  // namespace corosync_exporter::config
