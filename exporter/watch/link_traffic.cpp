// SPDX-License-Identifier: Apache-2.0
#include "watch/link_traffic.h"

#include <array>
#include <limits>
#include <string_view>
#include <utility>

namespace corosync_exporter::watch {

using namespace model;

namespace {

using Counter = std::uint64_t TrafficCounters::*;

// The names in corosync's exec/stats.c.
constexpr std::array<std::pair<Traffic, std::string_view>, 4> traffics{{
    {Traffic::data, "data"},
    {Traffic::ping, "ping"},
    {Traffic::pong, "pong"},
    {Traffic::pmtu, "pmtu"},
}};

struct Direction {
  std::string_view prefix;
  Counter packets;
  Counter bytes;
};
constexpr std::array<Direction, 2> directions{{
    {"rx_", &TrafficCounters::receive_packets, &TrafficCounters::receive_bytes},
    {"tx_", &TrafficCounters::transmit_packets, &TrafficCounters::transmit_bytes},
}};

// One reading of a link, which begins with the counters of the reading before.
class TrafficReading {
 public:
  TrafficReading(const LinkTraffic::Read& read, LinkTraffic::Counters last)
      : read_{read}, reads_all_{last.empty()}, counters_{std::move(last)} {}

  LinkTraffic::Counters take() && {
    for (const Direction& direction : directions) {
      read_direction(direction);
    }
    read_failures("tx_total_errors", "_errors", &TrafficCounters::transmit_errors);
    read_failures("rx_total_retries", "_retries", &TrafficCounters::transmit_retries);  // misnamed
    return is_whole_ ? std::move(counters_) : LinkTraffic::Counters{};
  }

 private:
  // The total is read after its parts. They only grow, so it is their sum only if none is old.
  void read_direction(const Direction& way) {
    const auto packets = [&](Traffic kind) {
      return update(kind, way.prefix, "_packets", way.packets);
    };
    const auto bytes = [&](Traffic kind) { return update(kind, way.prefix, "_bytes", way.bytes); };
    if (packets(Traffic::data) && !reads_all_) {
      bytes(Traffic::data);
    }
    const auto size = probe_size(way);
    for (const Traffic kind : {Traffic::ping, Traffic::pong}) {
      packets(kind);
      if (size) {
        counters_[kind].*way.bytes = counters_[kind].*way.packets * *size;
      } else {
        bytes(kind);
      }
    }
    constexpr auto never = std::numeric_limits<std::uint64_t>::max();
    const std::uint64_t total =
        reads_all_ ? never : read_(std::string{way.prefix} + "total_bytes").value_or(never);
    if (total == sum_of(way.bytes)) {
      return;
    }
    // In this order, a probe between the two is missing in the bytes, which the next total shows.
    bytes(Traffic::pmtu);
    packets(Traffic::pmtu);
    if (total != sum_of(way.bytes)) {
      bytes(Traffic::data);
      if (size) {
        bytes(Traffic::ping);
        bytes(Traffic::pong);
      }
    }
  }

  // Empty unless all pings and pongs so far had the same size. Another cipher changes it.
  std::optional<std::uint64_t> probe_size(const Direction& way) {
    const TrafficCounters& pings = counters_[Traffic::ping];
    const TrafficCounters& pongs = counters_[Traffic::pong];
    const std::uint64_t size = pings.*way.packets != 0 ? pings.*way.bytes / pings.*way.packets : 0;
    const bool fits = size != 0 && pings.*way.bytes == pings.*way.packets * size &&
                      pongs.*way.bytes == pongs.*way.packets * size;
    return fits ? std::optional{size} : std::nullopt;
  }

  void read_failures(const std::string& total, std::string_view suffix, Counter counter) {
    if (reads_all_ || read_(total) != sum_of(counter)) {
      for (const auto& [kind, name] : traffics) {
        update(kind, "tx_", suffix, counter);
      }
    }
  }

  // Returns whether the counter has moved.
  bool update(Traffic kind, std::string_view prefix, std::string_view suffix, Counter counter) {
    const std::string_view name = traffics.at(static_cast<std::size_t>(kind)).second;
    const auto number = read_(std::string{prefix}.append(name).append(suffix));
    is_whole_ = is_whole_ && number;
    reads_all_ = reads_all_ || number < counters_[kind].*counter;
    return std::exchange(counters_[kind].*counter, number.value_or(0)) != number;
  }

  [[nodiscard]] std::uint64_t sum_of(Counter counter) const {
    std::uint64_t sum = 0;
    for (const auto& [kind, counters] : counters_) {
      sum += counters.*counter;
    }
    return sum;
  }

  const LinkTraffic::Read& read_;
  bool reads_all_;  // in a whole reading, and after somebody has cleared the counters
  LinkTraffic::Counters counters_;
  bool is_whole_ = true;
};

}  // namespace

LinkTraffic::Counters LinkTraffic::refresh(const Read& read, SteadyTime now) {
  last_ = TrafficReading{read, whole_.is_due(now) ? Counters{} : last_}.take();
  return last_;
}

}  // namespace corosync_exporter::watch
