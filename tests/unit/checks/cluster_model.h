// SPDX-License-Identifier: Apache-2.0
// A cluster that starts, reloads, splits and restarts, after votequorum.c step by step. It shares
// no code with the checks, and tries every history instead of calculating.
// tests/cluster/test_checks_in_splits.py and test_reloads.py compare it with corosync.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <compare>
#include <cstdint>
#include <map>
#include <numeric>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace corosync_exporter::checks::simulated {

using Nodes = std::uint32_t;  // a bit for each node; the lowest is node 1

// corosync.conf
struct File {
  std::vector<std::uint32_t> votes{};
  std::uint32_t expected_votes = 0;
  bool two_node = false;
  std::optional<bool> wait_for_all{};
  bool last_man_standing = false;
  bool auto_tie_breaker = false;
  std::string tie_breaker_node = "lowest";  // or "highest", "2 1" or "invalid"
  bool allow_downscale = false;
  bool tracking = false;
  std::string algorithm{};  // of the device; empty if there is none
  std::optional<std::uint32_t> device_votes{};
  auto operator<=>(const File&) const = default;

  [[nodiscard]] Nodes all() const { return (1U << votes.size()) - 1; }
  [[nodiscard]] std::uint32_t votes_of(Nodes nodes) const {
    std::uint32_t sum = 0;
    for (std::size_t i = 0; i < votes.size(); ++i) {
      sum += (nodes >> i & 1U) * votes[i];
    }
    return sum;
  }
  [[nodiscard]] bool has_weights(Nodes nodes) const {
    for (std::size_t i = 0; i < votes.size(); ++i) {
      if ((nodes >> i & 1U) != 0 && votes[i] > 1) {
        return true;
      }
    }
    return false;
  }
};

// What votequorum_readconfig leaves in the daemon: a File, with the options that are in force.
struct Daemon : File {
  bool asks_for_tie_breaker = false;  // initial_auto_tie_breaker
  bool follows_two_node = false;      // wait_for_all_autoset
  auto operator<=>(const Daemon&) const = default;
};

inline void read_votes(Daemon& daemon, const File& file) {
  const std::uint32_t listed = file.votes_of(file.all());
  daemon.votes = file.votes;
  daemon.two_node = file.two_node;
  if (daemon.follows_two_node) {
    daemon.wait_for_all = file.two_node;
  }
  daemon.auto_tie_breaker = daemon.asks_for_tie_breaker;
  if (daemon.auto_tie_breaker) {
    daemon.two_node = false;
    daemon.auto_tie_breaker = listed % 2 == 0 || *daemon.wait_for_all;
  }
  daemon.algorithm = file.algorithm;
  const bool can_calculate = file.expected_votes == 0 && listed == file.votes.size();
  daemon.device_votes =
      file.algorithm.empty() ? 0 : file.device_votes.value_or(can_calculate ? listed - 1 : 0);
  daemon.expected_votes = file.expected_votes;
  if (daemon.tracking) {  // the cluster was complete once
    daemon.expected_votes = listed + *daemon.device_votes;
  } else if (file.expected_votes == 0) {
    daemon.expected_votes = listed + (file.device_votes ? 0 : *daemon.device_votes);
  }
}

// Empty if corosync refuses to start.
inline std::optional<Daemon> start(const File& file) {
  Daemon daemon{file, file.auto_tie_breaker && file.tie_breaker_node != "invalid",
                !file.wait_for_all};
  daemon.tracking = file.tracking || file.allow_downscale;
  read_votes(daemon, file);
  if (daemon.asks_for_tie_breaker && !daemon.auto_tie_breaker && file.last_man_standing) {
    return std::nullopt;
  }
  const bool lacks_votes = !file.device_votes && (file.expected_votes != 0 ||
                                                  file.votes_of(file.all()) != file.votes.size());
  const bool has_too_many =
      file.expected_votes != 0 && file.expected_votes < *daemon.device_votes + 2;
  if (!file.algorithm.empty() &&
      (file.two_node || file.last_man_standing || daemon.auto_tie_breaker || file.allow_downscale ||
       lacks_votes || has_too_many)) {
    return std::nullopt;
  }
  return daemon;
}

// The cluster was complete before.
inline Daemon reload(Daemon daemon, const File& file) {
  daemon.last_man_standing = daemon.last_man_standing && !daemon.has_weights(daemon.all());
  const std::uint32_t tracked = daemon.tracking ? daemon.expected_votes : 0;
  const bool has_other_votes = daemon.votes != file.votes;
  read_votes(daemon, file);
  if (has_other_votes) {  // tracking keeps the highest number
    daemon.expected_votes = std::max(daemon.expected_votes, tracked);
  }
  if (daemon.two_node || daemon.last_man_standing || daemon.auto_tie_breaker ||
      daemon.allow_downscale) {
    daemon.algorithm.clear();  // qdevice_can_operate
  }
  return daemon;
}

// Nodes that see each other.
struct Part {
  Nodes members = 0;
  std::uint32_t expected = 0;
  std::uint32_t quorum = 0;
  Nodes lowest = 0;
  Nodes highest = 0;
  bool last_man_standing = false;
  bool has_vote = false;  // of the device
  bool waiting = false;
  bool quorate = false;
  auto operator<=>(const Part&) const = default;
};

inline std::uint32_t count(Nodes nodes) { return static_cast<std::uint32_t>(std::popcount(nodes)); }

// Whether the device may choose this part.
inline bool may_get_vote(const Daemon& daemon, Nodes nodes) {
  return daemon.algorithm == "lms" ||
         (daemon.algorithm == "ffsplit" && daemon.device_votes == 1U &&
          2 * count(nodes) >= count(daemon.all()) &&
          std::ranges::count(daemon.votes, 1U) == std::ssize(daemon.votes));
}

inline bool wins_tie(const Daemon& daemon, const Part& part, Nodes previous) {
  if (daemon.tie_breaker_node == "2 1") {
    return (part.members & 2U) != 0 || ((part.members & 1U) != 0 && (previous & 2U) == 0);
  }
  return (part.members & (daemon.tie_breaker_node == "lowest" ? part.lowest : part.highest)) != 0;
}

// recalculate_quorum and are_we_quorate. `by_nodes`: the window of last_man_standing has ended.
inline Part recalculated(const Daemon& daemon, Part part, Nodes previous, bool by_nodes = false) {
  const std::uint32_t own = daemon.votes_of(part.members);
  const std::uint32_t total = own + (part.has_vote ? *daemon.device_votes : 0);
  part.expected =
      by_nodes ? count(part.members) : std::max(part.expected, own + *daemon.device_votes);
  const std::uint32_t barrier = daemon.allow_downscale ? daemon.expected_votes : 0;
  part.quorum =
      std::max(by_nodes ? 0 : part.quorum, std::max({part.expected, total, barrier}) / 2 + 1);
  if (daemon.two_node && count(part.members) <= 2) {
    part.quorum = 1;
  }
  if (part.waiting && total != part.expected) {
    return part;
  }
  part.quorate = total >= part.quorum;
  if (part.quorate) {
    part.lowest = part.members & ~(part.members - 1);
    part.highest = std::bit_floor(part.members);
  }
  if (daemon.auto_tie_breaker && total == part.expected / 2 &&
      count(previous) < part.quorum + count(part.members) && wins_tie(daemon, part, previous)) {
    part.quorate = true;
  }
  part.waiting = *daemon.wait_for_all && !part.quorate;
  return part;
}

// These nodes start, and find only each other.
inline Part started(const Daemon& daemon, Nodes nodes, bool has_vote) {
  return recalculated(daemon,
                      {.members = nodes,
                       .expected = daemon.expected_votes,
                       .last_man_standing = daemon.last_man_standing && !daemon.has_weights(nodes),
                       .has_vote = has_vote && may_get_vote(daemon, nodes),
                       .waiting = *daemon.wait_for_all},
                      0);
}

// Only these nodes remain.
inline Part shrunk(const Daemon& daemon, Part part, Nodes nodes, bool has_vote) {
  const Nodes previous = part.members;
  part.members = nodes;
  part.has_vote = has_vote && may_get_vote(daemon, nodes);
  return recalculated(daemon, part, previous);
}

// The same, after the window of last_man_standing.
inline Part settled(const Daemon& daemon, const Part& part, Nodes nodes) {
  const Part next = shrunk(daemon, part, nodes, false);
  const bool has_timer =
      count(nodes) >= part.quorum || (daemon.auto_tie_breaker && (nodes & part.lowest) != 0);
  return part.last_man_standing && has_timer && next.quorate
             ? recalculated(daemon, next, part.members, true)
             : next;
}

// corosync-quorumtool -e, with the votes that are present.
inline Part forced(const Daemon& daemon, Part part, Nodes previous) {
  if (!daemon.tracking) {
    part.expected = part.quorum = 0;
  }
  return recalculated(daemon, part, previous);
}

// These members run as `daemon`, and reload. The first verdict is that before the required votes
// may fall, and the second one is the last.
inline std::array<bool, 2> verdicts_of_reload(const Daemon& daemon, Part part, Nodes previous,
                                              const File& file) {
  const Daemon next = reload(daemon, file);
  if (count(part.members) > 1) {  // a node may hear itself before it hears the others
    part.quorum = std::max(part.quorum, part.expected / 2 + 1);
  }
  part.expected = (daemon.tracking ? daemon : next).expected_votes;
  part.has_vote = part.has_vote && may_get_vote(next, part.members);
  Daemon without_barrier = next;  // the reload moves it to the expected votes
  without_barrier.allow_downscale = false;
  part = recalculated(without_barrier, part, previous);
  const bool on_the_way = part.quorate;
  part.quorum = 0;
  return {on_the_way, recalculated(without_barrier, part, previous).quorate};
}

// Calls `use` with each set of some, but not all of these nodes.
template <class Use>
void each_part_of(Nodes nodes, Use use) {
  for (Nodes part = (nodes - 1) & nodes; part != 0; part = (part - 1) & nodes) {
    use(part);
  }
}

// Every part with quorum that can remain of nodes that started together.
inline std::set<Part> quorate_parts(const Daemon& daemon) {
  std::set<Part> parts;
  std::vector<Part> open;
  const auto add = [&](const Part& part) {
    if (part.quorate && parts.insert(part).second) {
      open.push_back(part);
    }
  };
  for (Nodes nodes = 1; nodes <= daemon.all(); ++nodes) {
    add(started(daemon, nodes, true));
  }
  while (!open.empty()) {
    const Part part = open.back();
    open.pop_back();
    add(shrunk(daemon, part, part.members, false));
    each_part_of(part.members, [&](Nodes nodes) {
      add(shrunk(daemon, part, nodes, true));
      add(settled(daemon, part, nodes));
    });
  }
  return parts;
}

// Whether nodes that run as `daemon` can keep a quorum while others keep one, too, or gain one as
// `restarted`.
inline bool can_split(const Daemon& daemon, const Daemon& restarted) {
  bool both = false;
  for (const Part& part : quorate_parts(daemon)) {
    const Nodes others = daemon.all() & ~part.members;
    const auto gains = [&](Nodes nodes) {
      both = both || started(restarted, nodes, !part.has_vote).quorate;
    };
    if (others != 0) {
      gains(others);
      each_part_of(others, gains);
    }
    each_part_of(part.members, [&](Nodes one) {
      const Nodes rest = part.members & ~one;
      const auto keeps = [&](Nodes nodes) {
        both = both || shrunk(daemon, part, nodes, false).quorate;
      };
      if (!both && shrunk(daemon, part, one, true).quorate) {
        keeps(rest);
        each_part_of(rest, keeps);
      }
    });
  }
  return both;
}

}  // namespace corosync_exporter::checks::simulated
