// SPDX-License-Identifier: Apache-2.0
// Reads the values that corosync does not announce. Each source has its own connections. They are
// made when they are first needed, and again after an error. A source that fails does not keep the
// others from being read, and is tried again on its own (Attempts).
//
// Threads: the collector's. Reading waits for corosync. A call that waits for longer than its limit
// is cancelled, except while corosync does not accept a connection.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "config/device_locator.h"
#include "config/next_start.h"
#include "model/events.h"
#include "watch/attempts.h"
#include "watch/call.h"
#include "watch/cfg_reader.h"
#include "watch/cleared_counters.h"
#include "watch/configuration_reader.h"
#include "watch/drain.h"
#include "watch/generation.h"
#include "watch/statistics_reader.h"
#include "watch/votequorum_reader.h"

namespace corosync_exporter::watch {

// Groups of metrics that can be turned off.
struct Groups {
  bool links = true;
  bool totem = true;
  bool client_queues = true;
  bool machine = false;  // corosync's sockets and its file, which only a real one has
  std::optional<std::string> config_file{};  // as in config::Search
  bool in_container = false;                 // apart from corosync
};

// What to read, according to the callbacks so far.
struct Request {
  bool has_provider = false;
  // The nodes that votequorum knows. For other nodes, it returns garbage.
  std::vector<model::NodeId> voters{};
  std::vector<model::NodeId> nodes{};  // nodes that need a name; may contain duplicates
  // Whether to read the statistics too. They change all the time, so only some requests do.
  bool statistics = false;
  bool urgent = false;    // something has changed: a source may be tried before it is due
  bool only_due = false;  // only sources that were postponed and are due now
  // During a membership sync, only votequorum answers. All other calls wait for the end of the
  // sync, which a quorum device may delay by 30 s. Meanwhile corosync checks them again and again
  // at realtime priority, and uses a whole core. So these calls must not be made.
  bool syncing = false;
  bool is_in_trouble = false;                  // see Pace::in_trouble
  std::shared_ptr<const config::File> file{};  // null: none is compared
};

class Readings {
 public:
  using Report = std::function<void(model::Event)>;

  // Connections that are given up go to `drain`.
  Readings(Calls& calls, Drain& drain, Groups groups, const Timing& timing)
      : calls_{calls}, drain_{drain}, groups_{std::move(groups)}, timing_{timing} {}

  // Reads each source that may be asked at `now`. Reports each part as soon as it is read, and then
  // SourceRead, ReadingFailed or ReadingInterrupted. If a call is cancelled, the reading ends,
  // because the remaining calls would only wait too.
  void read(const Request& request, SteadyTime now, const Report& report);

  // Makes a connection, asks one question and gives the connection up. Reports Answered if corosync
  // is alive.
  void prove_life(const Report& report);

  // When the first postponed source may be tried again. Empty if none is postponed.
  [[nodiscard]] std::optional<SteadyTime> due() const;

  // Gives up all connections. The next reading makes new ones.
  void disconnect();

 private:
  using Read = std::function<void()>;
  // put_off: corosync accepts no requests at the moment (CS_ERR_TRY_AGAIN).
  enum class Outcome { read, put_off, cancelled, failed };

  [[nodiscard]] bool is_asked(model::Source source, const Request& request, SteadyTime now);
  // Returns whether the source was read.
  [[nodiscard]] bool try_source(model::Source source, SteadyTime now, const Report& report,
                                const Read& read);
  [[nodiscard]] Outcome attempt(model::Source source, SteadyTime now, const Report& report,
                                const Read& read);
  void succeed(model::Source source, SteadyTime now, const Report& report);
  void interrupt(model::Source source, SteadyTime now, const Report& report);
  void report_answer(SteadyTime since, const Report& report) const;
  [[nodiscard]] Attempts& attempts(model::Source source);
  void read_votequorum(const Request& request, const Report& report);
  void read_cmap(const Request& request, const Report& report);
  [[nodiscard]] config::Observed observe(const Request& request);
  void read_votes_again(const Request& request);
  void observe_default_crypto(SteadyTime now);
  void compare_file(const Request& request, const Report& report);
  [[nodiscard]] model::Shared<model::NextStart> with_located_device(
      model::Shared<model::NextStart> next);
  void read_cfg(SteadyTime now, bool urgent, const Report& report);
  // Returns the links to the other nodes. REQUIRES: `cfg_` is connected.
  [[nodiscard]] std::vector<model::LinkId> read_reachability(model::NodeId self, SteadyTime now,
                                                             bool urgent, const Report& report);
  // If there are many links, reads those for which there is time until `until`.
  void read_statistics(When when, SteadyTime until, const Report& report);
  [[nodiscard]] StatisticsReader& statistics();
  void give_up(model::Source source, Drain::EndedBy ended_by = Drain::EndedBy::corosync);
  template <class Reader, class... More>
  Reader& connected(std::unique_ptr<Reader>& reader, const More&... more);
  template <class Reader>
  void drain(std::unique_ptr<Reader>& reader, Drain::EndedBy ended_by);

  Calls& calls_;
  Drain& drain_;
  const Groups groups_;
  const Timing timing_;
  std::map<model::Source, Attempts> attempts_;

  // Of the current reading
  bool interrupted_ = false;
  std::set<model::Source> afresh_;  // sources that needed a new connection

  std::unique_ptr<VotequorumReader> votequorum_;
  std::unique_ptr<ConfigurationReader> configuration_;
  std::unique_ptr<StatisticsReader> statistics_;
  std::unique_ptr<CfgReader> cfg_;

  // Of the corosync that `configuration_` was last connected to
  Generation generation_ = Generation::v2;
  bool refuses_node_status_ = false;  // it is 3.1.0

  // Results of one reading that the next one needs
  bool has_token_apart_ = false;
  bool has_links_ = false;  // only knet has statistics of links
  std::vector<std::string> link_transports_;
  std::optional<model::Votes> votes_;
  std::optional<model::NodeId> self_;
  std::map<model::LinkId, std::string> knet_addresses_;
  model::Shared<config::InForce> memory_;           // of `configuration_`
  std::shared_ptr<const config::File> looked_for_;  // by `configuration_`
  config::NextStartCache next_start_;
  ClearedCounters cleared_;
  config::DeviceLocator device_;
  config::DeviceLocator next_device_;        // if corosync.conf has another host
  std::optional<bool> encrypts_by_default_;  // if the configuration does not say
  std::vector<model::NodeId> configured_;    // nodes in the nodelist
  std::vector<model::LinkId> links_;         // to the other nodes
  // Nodes that knet does not know, for example because their address is invalid. Corosync warns in
  // its log each time it is asked about one.
  std::map<model::NodeId, Attempts> strangers_;
};

}  // namespace corosync_exporter::watch
