// SPDX-License-Identifier: Apache-2.0
// Reads the configuration from cmap's icmap: the cluster, its nodes, the quorum device and totem's
// settings.
//
// Threads: the collector's; it waits for corosync.
// Errors: CorosyncError, CancelledError.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/events.h"
#include "watch/call.h"
#include "watch/cmap_reader.h"
#include "watch/generation.h"

namespace corosync_exporter::watch {

class ConfigurationReader {
 public:
  explicit ConfigurationReader(Calls& calls);

  // `nodes`: those that need a name, even if they are not configured.
  [[nodiscard]] model::ConfigurationRead cluster(const std::vector<model::NodeId>& nodes);

  // The transport of each possible knet link, by link number: "udp" or "sctp".
  [[nodiscard]] const std::vector<std::string>& link_transports();

  // Empty from corosync 3 on.
  [[nodiscard]] model::RedundantRings redundant_rings();

  // `crypto` is empty if the keys do not show it. Call cluster() first.
  [[nodiscard]] model::Settings settings();

  // Whether corosync is 3.1.7 or newer; see client_queues.h.
  [[nodiscard]] bool may_list_clients();

  [[nodiscard]] Generation generation() const noexcept { return generation_; }
  [[nodiscard]] int descriptor() const noexcept { return cmap_.descriptor(); }

 private:
  // Returns `part`. Reads it again only if corosync has reported a change, because each key costs a
  // call.
  template <class Part, class... More>
  const Part& current(std::optional<Part>& part, Part (*read)(CmapReader&, More...), More... more);

  void forget_changed();
  void follow_old_reloads();

  CmapReader cmap_;
  Generation generation_;
  // These cannot change while corosync runs, although a reload drops the keys of removed lines.
  std::optional<model::ClusterInfo> info_;
  std::optional<model::TieBreaker> tie_breaker_;
  std::optional<std::map<model::NodeId, model::NodeConfiguration>> nodelist_;
  std::optional<std::optional<model::DeviceConfiguration>> device_;  // inner: none configured
  std::optional<std::vector<std::string>> link_transports_;
  std::optional<model::Settings> settings_;
  std::optional<bool> has_version_;  // totem.config_version
  std::optional<model::Shared<model::RunningConfiguration>> running_;
  std::optional<bool> may_list_clients_;
  // Before corosync 3.1:
  std::optional<std::uint64_t> reloads_;
  bool has_changed_ = false;  // a key, since `reloads_` was read
  std::optional<bool> was_last_reload_parsed_ = true;
};

}  // namespace corosync_exporter::watch
