// SPDX-License-Identifier: Apache-2.0
// Reads the statistics of links and of totem from cmap's statistics map. Corosync 2 has those of
// totem in icmap, and none of links.
//
// Reading certain keys in the wrong way crashes corosync; see cmap_reader.h.
//
// Threads: the collector's; it waits for corosync.
// Errors: CorosyncError, CancelledError.
#pragma once

#include <chrono>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <vector>

#include "base/clock.h"
#include "model/cluster_state.h"
#include "watch/call.h"
#include "watch/cmap_reader.h"
#include "watch/generation.h"
#include "watch/link_traffic.h"
#include "watch/totem_counters.h"

namespace corosync_exporter::watch {

class StatisticsReader {
 public:
  // `usual`: if the first two calls for a link take longer, the others are left out.
  // `slow_after`: see pace.h. REQUIRES: can_read(generation).
  StatisticsReader(Calls& calls, Generation generation, Duration slow_after = {},
                   std::chrono::milliseconds usual = std::chrono::milliseconds{10})
      : cmap_{calls, generation == Generation::v2 ? CMAP_MAP_ICMAP : CMAP_MAP_STATS},
        generation_{generation},
        slow_after_{slow_after},
        usual_{usual} {}

  [[nodiscard]] static bool can_read(Generation generation) {
    return generation == Generation::v2 || has_statistics_map(generation);
  }

  // The statistics of those links in `ids` that corosync knows. REQUIRES: `ids` is sorted. A link
  // takes 16 to 33 calls, and its counters lose nothing if they are read less often. So the links
  // are read in turn, until the time `until` but at least `least` of them, and the next call
  // continues after the last one. The others keep their values. Of a link whose first calls take
  // long, only `downs` and `ups` are new, and after a minute the rest is unknown. Links that have
  // no values yet are always read.
  [[nodiscard]] std::map<model::LinkId, model::LinkStatistics> links(
      std::span<const model::LinkId> ids, std::size_t least, SteadyTime until,
      When when = {current_moment().steady});

  // Without the settings, which ConfigurationReader reads.
  [[nodiscard]] model::Totem totem(When when = {current_moment().steady});
  // Only the values that model::activity_of needs.
  [[nodiscard]] model::Totem ring_counters(When when);

  // Whether knet encrypts its traffic, judged by its count of encrypted packets up to `now`. Empty
  // if this reading does not show it. After a reload, only a rise of the count does, or none for a
  // token timeout. REQUIRES: corosync 3.
  [[nodiscard]] std::optional<bool> encrypts(SteadyTime now, const model::Settings& settings);

  [[nodiscard]] bool runs_knet();

  [[nodiscard]] int descriptor() const noexcept { return cmap_.descriptor(); }

 private:
  [[nodiscard]] std::optional<model::LinkStatistics> link(model::LinkId id, When when);
  [[nodiscard]] model::Totem read_rows(When when, TotemCounters::Scope scope);
  void look_for_clearing(std::optional<std::uint64_t> tokens);
  [[nodiscard]] const std::vector<model::SchedulingPause>& pauses();
  [[nodiscard]] bool records_pauses();
  [[nodiscard]] std::chrono::milliseconds lag() const;

  CmapReader cmap_;
  const Generation generation_;
  const Duration slow_after_;
  const std::chrono::milliseconds usual_;
  std::map<model::LinkId, model::LinkStatistics> links_;  // from the last reading
  std::map<model::LinkId, LinkTraffic> traffic_;
  std::map<model::LinkId, SteadyTime> traffic_read_;
  TotemCounters counters_{slow_after_};
  std::optional<std::uint64_t> tokens_;
  std::set<model::LinkId> cleared_;                   // perhaps, since their last reading
  model::LinkId last_read_{};                         // node 0 means none
  std::vector<model::SchedulingPause> pauses_;        // from the last reading
  std::optional<std::uint64_t> encrypted_packets_{};  // at the previous reading
  std::optional<std::uint64_t> reloads_{};            // the same
  SteadyTime counted_since_{};                        // the first reading with such packets
  std::optional<SteadyTime> last_encrypted_{};
};

}  // namespace corosync_exporter::watch
