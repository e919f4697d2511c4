// SPDX-License-Identifier: Apache-2.0
// Answers the question "may these nodes stop?": does the partition that is quorate now keep its
// quorum without them? The functions apply the rules of votequorum (exec/votequorum.c of corosync
// 3.1: calculate_quorum, are_we_quorate, check_auto_tie_breaker). To compare present and required
// votes is not enough: a tie breaker may keep quorum with fewer votes, and two_node,
// last_man_standing and allow_downscale change the required votes when nodes leave.
//
// The answer is never a guess. If it depends on something that is not known here, it is `unknown`.
// device_vote.h says when the vote of a quorum device is known.
//
// Pure functions on plain values.
#pragma once

#include <cstdint>
#include <expected>
#include <map>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include "model/device_vote.h"
#include "model/facts.h"
#include "model/node_list.h"
#include "model/running_configuration.h"
#include "model/view.h"

namespace corosync_exporter::model {

// The quorate partition to which this node belongs, and everything that decides whether it remains
// quorate.
struct Partition {
  std::map<NodeId, std::uint32_t> members{};  // with their votes
  std::uint32_t expected = 0;
  std::uint32_t required = 0;
  bool two_node = false;
  bool last_man_standing = false;
  bool auto_tie_breaker = false;
  bool allow_downscale = false;
  std::optional<QuorumRules> rules{};  // empty if they could not be read
  // Each node counts the quorum device's votes only if its own corosync-qdevice casts them.
  struct Device {
    std::uint32_t votes = 0;
    std::uint32_t cast = 0;  // here, now
    bool master_wins = false;
    std::vector<NodeId> voting_on{};     // the members on which it casts its votes now
    std::optional<DeviceRules> rules{};  // empty if they could not be read
  };
  std::optional<Device> device{};  // only if it votes on a member
  std::uint32_t configured_device_votes = 0;
  // Members that are not in this node's node list. It cannot send to them, so the ring may hold
  // only through a node that stops.
  std::vector<NodeId> unlisted{};
  std::vector<NodeId> maybe_unlisted{};  // they have joined since the node list was read
  bool is_proven = true;                 // the membership is settled
  // Signs that it has not been for long. Corosync drops a dead node only after the token and
  // consensus timeouts, which may be a minute.
  std::vector<NodeId> unreachable{};  // members to which no link is up
  bool is_busy = false;               // the last reading of votes or links got no answer
};

enum class Outlook { quorate, lost, unknown };

// What decided an outlook.
enum class Cause {
  votes,
  tie_breaker,
  nobody_left,
  device,       // the quorum device will give the missing votes; only with `Outlook::quorate`
  qnetd_stops,  // its votes are needed, but its server runs on a node that stops
  // The following ones lead to `Outlook::unknown`:
  not_connected,   // or corosync is silent
  no_quorum,       // this node is not quorate, or there is no quorum provider
  forming,         // a new membership is forming
  not_read,        // the votes or the node list of this membership are not known yet
  busy,            // corosync did not answer the last reading, so it may hang
  no_proof,        // that the membership is settled
  unreachable,     // a member that would remain may be gone already
  unknown_member,  // a member that would remain is not in the node list
  vote_missing,    // the quorum device votes on only some of the remaining nodes
  vote_unproven,   // these three as in DeviceVote
  vote_contested,
  vote_uncertain,
  last_man_standing,  // its window may end at any moment, which lowers the required votes
  allow_downscale,    // it changes expected and required votes each time a node leaves
  several,            // it depends on the order in which the nodes stop
};

// How nodes stop. With allow_downscale, a clean stop lowers the required votes, and a crash does
// not.
enum class Stop { clean, crash };

struct Foretold {
  Outlook outlook = Outlook::unknown;
  Cause cause = Cause::not_connected;
  std::uint32_t votes_left = 0;      // of the other nodes, without the quorum device
  std::uint32_t votes_required = 0;  // after the stop
  std::uint32_t votes_present = 0;   // of all nodes now, without the quorum device
  // The device votes on no remaining node, and its votes would have been enough.
  bool lacks_device_vote = false;
  bool operator==(const Foretold&) const = default;
};

class NoSuchMember : public std::runtime_error {
 public:
  explicit NoSuchMember(const std::string& name)
      : std::runtime_error{"no member has the name or id " + name} {}
};

// The partition of this node, or the reason why no answer is possible now.
[[nodiscard]] std::expected<Partition, Cause> partition_of(const View& view);

// The members with these names, or ids in decimal. A name stands for all members that have it. No
// names stand for this node. Throws NoSuchMember if there is no such member, but the result is
// empty while the members or their names are unknown.
[[nodiscard]] std::optional<std::vector<NodeId>> members_named(
    const View& view, const std::vector<std::string>& names);

// The outlook if all nodes in `stopping` are down at the same time. While the membership may be
// old, it is `lost` or `unknown`. REQUIRES: they are members, and each is listed once.
[[nodiscard]] Foretold foretell(const Partition& partition, const std::vector<NodeId>& stopping,
                                Stop how);
// The same for the nodes of members_named.
[[nodiscard]] Foretold foretell(const View& view, const std::vector<std::string>& names, Stop how);

// What speaks against a stop, although quorum remains.
struct Concerns {
  // The other nodes may not be ready to take over services.
  std::optional<Duration> membership_age{};  // only if the membership changed within a minute
  std::vector<std::string> on_last_link{};   // names of other members with one link left of several
  bool has_faulty_ring = false;              // of corosync 2
  bool are_links_unknown = false;            // although there are several
  // A member may get no messages, and then no new membership forms. Only the sender sees that.
  std::optional<std::string> retransmits{};  // the name of this node, even if it stops
  // After the next change of the membership, its peers on all nodes would wait for it.
  std::optional<std::string> has_stuck_client{};  // the name of this node, unless it stops
  // Corosync stores the id of each new ring, and exits if it cannot (corosync_ring_id_store).
  std::optional<std::string> has_failing_disk{};  // the same
  // Corosync may not start again. All but the last are known only of this node, but all nodes
  // should have the same file.
  bool is_configuration_unknown = false;
  bool reload_failed = false;
  bool may_reload_have_failed = false;       // only if this node stops
  Shared<NextStart> next_start{};            // the same
  std::optional<OtherEntry> mistaken_for{};  // the same
  std::optional<Refusal> refusal{};
  std::optional<ListedTwice> listed_twice{};
  std::vector<std::string> outdated{};  // names of stopping nodes with an old totem.config_version
  bool operator==(const Concerns&) const = default;
};
// What the caller knows about this machine.
struct Machine {
  std::vector<std::string> host_names{};
  bool disk_fails = false;
};
// `names` as above. Empty while corosync does not answer.
[[nodiscard]] Concerns concerns_about(const View& view, const std::vector<std::string>& names,
                                      SteadyTime now, const Machine& machine = {});
// The same for each member, if it stops alone.
[[nodiscard]] std::map<NodeId, Concerns> concerns_about_each(const View& view, SteadyTime now,
                                                             const Machine& machine);

// All of the above, for a clean stop.
struct Answer {
  Foretold foretold{};
  Concerns concerns{};
  std::optional<std::vector<NodeId>> stopping{};
};
[[nodiscard]] Answer answer_about(const View& view, const std::vector<std::string>& names,
                                  SteadyTime now, const Machine& machine = {});

}  // namespace corosync_exporter::model
