// SPDX-License-Identifier: Apache-2.0
// Reads the configuration from cmap's icmap: the cluster, its nodes, the quorum device and totem's
// settings. Each key costs a call, so it reads them again only if corosync has reported a change.
//
// Threads: the collector's; it waits for corosync.
// Errors: CorosyncError, CancelledError.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "config/in_force.h"
#include "model/events.h"
#include "watch/call.h"
#include "watch/cmap_reader.h"
#include "watch/generation.h"

namespace corosync_exporter::watch {

// Asks others what is in force. It is called only after a reload: again if another one crosses the
// reading, and at each reading while a port is unknown. So it must not answer from memory.
using Observe = std::function<config::Observed()>;

class ConfigurationReader {
 public:
  // `earlier`: memory() of an earlier connection to the same corosync.
  explicit ConfigurationReader(Calls& calls, model::Shared<config::InForce> earlier = {});

  // Makes it also read the commands and the entries of the node list that `file` has.
  void look_for(const config::Keys& file);
  // The keys of corosync.conf, each time that it has been parsed. They stand in for keys that cmap
  // has lost; see config::with_lines_put_back.
  void see_file(const config::Keys& file);

  // `nodes`: those that need a name, even if they are not configured.
  [[nodiscard]] model::ConfigurationRead cluster(const std::vector<model::NodeId>& nodes,
                                                 const Observe& observe = {});

  // Whether a key has changed since the last cluster(). It does not wait, and throws nothing.
  [[nodiscard]] bool is_outdated();

  // These five are as of the last cluster().
  // Both are empty if corosync had rejected a reload before the first reading.
  [[nodiscard]] const model::Shared<config::InForce>& memory() const { return memory_; }
  [[nodiscard]] const model::Shared<config::InForce>& in_force() const {
    return known_.value().in_force;
  }
  // The addresses that are known to be in force.
  [[nodiscard]] const std::map<model::LinkId, std::string>& addresses() const {
    return known_.value().addresses;
  }
  // The transport of each possible knet link, by link number: "udp" or "sctp".
  [[nodiscard]] const std::vector<std::string>& link_transports() const {
    return known_.value().link_transports;
  }
  // `crypto` is empty if the keys do not show it.
  [[nodiscard]] model::Settings settings();

  // The same without a call, so it may miss a reload that corosync could not parse.
  [[nodiscard]] const model::Settings& known_settings() const { return known_.value().settings; }

  // Both are empty from corosync 3 on.
  [[nodiscard]] std::optional<int> rings();
  [[nodiscard]] model::RedundantRings redundant_rings();

  // Whether it may be a build of 3.2 that encrypts without any line. It asks only once.
  [[nodiscard]] bool may_encrypt_by_default();

  [[nodiscard]] Generation generation() const noexcept { return generation_; }
  [[nodiscard]] int descriptor() const noexcept { return cmap_.descriptor(); }

 private:
  struct Known {
    model::ConfigurationRead cluster{};
    model::Settings settings{};
    std::vector<std::string> link_transports{};
    std::map<model::LinkId, std::string> addresses{};
    model::Shared<config::InForce> memory{};
    model::Shared<config::InForce> in_force{};
  };

  [[nodiscard]] Known read(const Observe& observe);
  [[nodiscard]] config::Keys read_keys();
  [[nodiscard]] std::optional<std::uint64_t> runtime(const std::string& key);
  [[nodiscard]] config::InForce observed_in(const config::InForce& memory,
                                            const config::Observed& observed) const;
  [[nodiscard]] bool sees_more(const Observe& observe) const;
  void forget_changed();
  void follow_old_reloads();

  CmapReader cmap_;
  Generation generation_;
  std::set<std::string> commands_;    // the keys of the heuristics that a file has
  std::set<std::size_t> positions_;   // that a file has in its node list
  std::optional<config::Keys> file_;  // of the last see_file()

  std::optional<bool> may_encrypt_by_default_;
  std::optional<Known> known_;
  bool is_outdated_ = false;
  model::Shared<config::InForce> memory_;
  std::optional<model::TieBreaker> tie_breaker_;  // it cannot change while corosync runs
  std::map<std::string, std::optional<std::uint64_t>> runtime_;  // of members and votequorum
  std::unique_ptr<bool> has_runtime_changed_ = std::make_unique<bool>(false);

  // Before corosync 3.1:
  std::optional<std::uint64_t> reloads_;
  bool has_changed_ = false;  // a key, since `reloads_` was read
  std::optional<bool> was_last_reload_parsed_ = true;
};

}  // namespace corosync_exporter::watch
