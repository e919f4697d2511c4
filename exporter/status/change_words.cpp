// SPDX-License-Identifier: Apache-2.0
#include "status/change_words.h"

#include <algorithm>
#include <string_view>
#include <vector>

#include "model/connect_block.h"
#include "status/words.h"

namespace corosync_exporter::status {

using namespace model;

namespace {

std::string unnamed(NodeId id) { return "node " + to_string(id); }

// "node2", or "node 2" if it has no name.
std::vector<std::string> node_names(const Told& told) {
  std::vector<std::string> texts;
  texts.reserve(told.names.size());
  for (std::size_t i = 0; i < told.names.size(); ++i) {
    texts.push_back(told.names[i].empty() ? unnamed(told.change.nodes[i]) : told.names[i]);
  }
  return texts;
}

std::string nodes(const Told& told) {
  return listed(node_names(told), told.names.size() + told.more);
}

std::string was_or_were(const Told& told) {
  return told.names.size() + told.more == 1 ? " was" : " were";
}

// "links 0 and 1 to node2, link 0 to node 3": grouped by node.
std::string links(const Told& told) {
  const auto& links = told.change.links;
  std::string text;
  std::size_t i = 0;
  while (i < told.names.size()) {
    const NodeId id = links[i].first;
    const std::string& name = told.names[i];
    std::vector<std::string> numbers;
    for (; i < told.names.size() && links[i].first == id; ++i) {
      numbers.push_back(std::to_string(links[i].second));
    }
    text += (text.empty() ? "link" : ", link") + std::string{numbers.size() == 1 ? " " : "s "} +
            listed(numbers, numbers.size()) + " to " + (name.empty() ? unnamed(id) : name);
  }
  if (told.more != 0) {
    text += " and " + counted(told.more, "other");
  }
  return text;
}

std::string mtu(const Told& told, const char* fell_or_rose) {
  const bool one = told.names.size() + told.more == 1;
  const auto& [from, to] = told.change.mtu_bytes.value();
  return "MTU of " + links(told) + fell_or_rose + (one ? " from " : ", one from ") +
         std::to_string(from) + " to " + std::to_string(to) + " bytes";
}

std::string lasted(const Change& change, std::string_view how = "") {
  const std::string text = duration_text(change.lasted.value_or(Duration::zero())).append(how);
  return change.is_at_least
             ? "at least " + text + ", not counting the time in which the state was unknown"
             : text;
}

// " 3 times", or nothing for once.
std::string how_often(const Change& change) {
  return change.times.value_or(1) == 1 ? "" : " " + std::to_string(change.times.value()) + " times";
}

// "its links went down and the token was lost". Empty if there was no sign.
std::string signs(const Told& departure) {
  const Signs& seen = departure.change.signs.value();
  std::vector<std::string> texts;
  if (seen.links_down == true) {
    const bool one = departure.names.size() + departure.more == 1;
    texts.emplace_back(one ? "its links went down" : "their links went down");
  }
  if (seen.token_lost) {
    texts.emplace_back("the token was lost");
  }
  if (seen.consensus_timed_out) {
    texts.emplace_back("the consensus timed out");
  }
  return listed(texts, texts.size());
}

// The words after "node2 left".
std::string how_they_left(const Told& departure) {
  const std::string seen = signs(departure);
  return seen.empty() ? ", with no lost token seen here" : " after " + seen;
}

std::string with_detail(const std::string& words, const Failure& failure) {
  return words + " (" + failure.call + ": " + failure.error +
         (failure.detail.empty() ? "" : ", " + failure.detail) + ")";
}

std::string stuck_in_words(const Client& client) {
  if (!client.process.empty()) {
    return "corosync holds messages in its memory that " + client.process + " does not read";
  }
  return in_words(client) + (client.is_behind ? " has fallen behind with its messages"
                                              : " has stopped reading its messages");
}

std::string recovery_in_words(const Client& client) {
  if (!client.process.empty()) {
    return "corosync holds no more messages for " + client.process;
  }
  return in_words(client) + (client.is_behind ? " has caught up" : " reads its messages again") +
         ", or has gone";
}

std::string phrase(const Told& told, std::optional<Length> loss_so_far) {
  const Change& change = told.change;
  const std::string when = may_be_older(told) ? " (at this time or earlier)" : "";
  switch (change.kind) {
    case ChangeKind::connected:
      return std::string{"connected to corosync: "} + quorum_in_words(told.quorate);
    case ChangeKind::connection_failed:
      return with_detail(why_not_connected(change.failure.value()), change.failure.value());
    case ChangeKind::disconnected:
      return with_detail(
          has_ended(change.failure.value()) ? "corosync ended" : "connection to corosync lost",
          change.failure.value());
    case ChangeKind::fell_silent:
      return change.lasted ? "last answer before corosync fell silent: its state counts as unknown"
                           : "corosync does not answer: its state counts as unknown";
    case ChangeKind::answers_again:
      return "corosync answers again";
    case ChangeKind::nodes_left:
      return nodes(told) + " left";
    case ChangeKind::nodes_joined:
      return nodes(told) + " joined";
    case ChangeKind::nodes_added:
      return nodes(told) + was_or_were(told) + " added to the configuration" + when;
    case ChangeKind::nodes_removed:
      return nodes(told) + was_or_were(told) + " removed from the configuration" + when;
    case ChangeKind::quorum_lost:
      if (change.lasted) {
        return "quorum lost" + when + " for " + lasted(change);
      }
      return loss_so_far ? "quorum lost" + when + ", " + for_at_least(loss_so_far->is_at_least) +
                               age_text(loss_so_far->lasted) + " so far"
                         : "quorum lost" + when;
    case ChangeKind::quorum_regained:
      return "quorum regained" + when + " after " + lasted(change);
    case ChangeKind::source_failed:
      return "reading from " + std::string{name_of(change.source.value())} +
             " failed: " + describe(change.failure.value());
    case ChangeKind::source_recovered:
      return "reading from " + std::string{name_of(change.source.value())} + " works again";
    case ChangeKind::links_down:
      return links(told) + " down";
    case ChangeKind::links_up:
      return links(told) + " up";
    case ChangeKind::mtu_fell:
      return mtu(told, " fell");
    case ChangeKind::mtu_rose:
      return mtu(told, " rose");
    case ChangeKind::device_votes:
      return "quorum device casts its vote on " + nodes(told);
    case ChangeKind::device_silent:
      return "quorum device casts no vote on " + nodes(told);
    case ChangeKind::expected_votes:
      return "expected votes changed from " + std::to_string(change.votes.value().first) + " to " +
             std::to_string(change.votes.value().second);
    case ChangeKind::clock_put_forward:
      return "the system clock was set forward by " + lasted(change);
    case ChangeKind::clock_put_back:
      return "the system clock was set back by " + lasted(change);
    case ChangeKind::token_lost:
      return "token lost" + how_often(change);
    case ChangeKind::consensus_timed_out:
      return "consensus timed out" + how_often(change);
    case ChangeKind::departure_observed: {
      const std::string seen = signs(told);
      return "before " + nodes(told) + " left, " +
             (seen.empty() ? "no lost token was seen here" : seen);
    }
    case ChangeKind::scheduling_pause:
      return "corosync did not run for " +
             (change.times > 1U
                  ? lasted(change, " in total") + ", in " + counted(change.times.value(), "pause")
                  : lasted(change));
    case ChangeKind::links_flapped:
      return links(told) + " went down and up again" +
             (change.times > told.names.size() + told.more ? how_often(change) : "");
    case ChangeKind::retransmits:
      return "this node sent " + counted(change.times.value(), "message") + " again, and " +
             counted(change.sent.value(), "new one") + ", within " + lasted(change) +
             " (the sender counts retransmits, not the node that misses them)";
    case ChangeKind::slow_sync:
      return "the sync of the new membership took " + lasted(change);
    case ChangeKind::sync_stuck:
      return "a new ring has formed, but its sync has not ended after " + lasted(change) +
             ", so the membership shown is old";
    case ChangeKind::membership_unsettled:
      return "quorum in doubt: a change of the membership has not ended after " + lasted(change);
    case ChangeKind::membership_settled:
      return "the membership settled after " + lasted(change);
    case ChangeKind::network_fault:
      return "corosync cannot form a ring, and suspects a firewall or the network interface" + when;
    case ChangeKind::network_fault_over:
      return "corosync no longer suspects the network";
    case ChangeKind::client_stuck:
      return stuck_in_words(change.client);
    case ChangeKind::client_stuck_over:
      return recovery_in_words(change.client);
    case ChangeKind::ring_faulty:
      return "redundant ring " + std::to_string(change.ring.value()) + " became faulty";
    case ChangeKind::ring_recovered:
      return "redundant ring " + std::to_string(change.ring.value()) + " works again";
    case ChangeKind::reloaded:
      return "corosync reloaded its configuration";
    case ChangeKind::reload_failed:
      return "corosync could not apply the new corosync.conf";
    case ChangeKind::exporter_started:
      return "the exporter started";
    case ChangeKind::exporter_stopped:
      return "the exporter stopped";
    case ChangeKind::exporter_killed:
      return "the exporter ended without a clean stop (at this time or later); the machine kept "
             "running";
    case ChangeKind::host_reset:
      return "last entry before this machine stopped without a shutdown";
    case ChangeKind::entries_dropped:
      return "the record lacks " + std::to_string(change.times.value()) +
             " of the next entries: the disk did not take them";
  }
  return "";
}

// A loss that began while the exporter did not run has no event of its own.
std::string how_early(const Told& told) {
  return told.change.kind == ChangeKind::connected && told.quorate == false
             ? " (this may have begun earlier)"
             : "";
}

std::string how_late(const Told& told) {
  return told.late_by ? " (noticed up to " + duration_text(*told.late_by) +
                            " late, because the exporter did not run)"
                      : "";
}

bool begins_with_its_nodes(ChangeKind kind) {
  return is_membership(kind) || kind == ChangeKind::nodes_added ||
         kind == ChangeKind::nodes_removed;
}

// Whether the words about how nodes left already say this.
bool is_said_by(const Told& departure, ChangeKind kind) {
  return kind == ChangeKind::departure_observed || kind == ChangeKind::token_lost ||
         kind == ChangeKind::consensus_timed_out ||
         (kind == ChangeKind::links_down && departure.change.signs.value().links_down == true);
}

// The observations about the nodes that left in this entry, or null.
const Told* departure_in(const TimelineEntry& entry) {
  return find_told(entry, ChangeKind::nodes_left) != nullptr
             ? find_told(entry, ChangeKind::departure_observed)
             : nullptr;
}

// A change of quorum is the most important one for a reader, in both directions.
int rank(const Told& told) {
  constexpr int above_all = 100;
  return told.change.kind == ChangeKind::quorum_regained ? above_all
                                                         : static_cast<int>(weight_of(told));
}

}  // namespace

const Told& headline(const TimelineEntry& entry) {
  return *std::ranges::max_element(entry.told, {}, rank);
}

Weight weight_of(const TimelineEntry& entry) { return weight_of(headline(entry)); }

std::string in_words(const Told& told) { return phrase(told, std::nullopt) + how_late(told); }

const char* quorum_in_words(std::optional<bool> quorate) {
  if (!quorate) {
    return "quorum unknown";
  }
  return *quorate ? "quorate" : "without quorum";
}

std::string sentence(const TimelineEntry& entry, std::optional<Length> loss_so_far) {
  const Told& first = headline(entry);
  std::size_t nodes_told = 0;
  for (const Told& told : entry.told) {
    nodes_told += is_membership(told.change.kind) ? told.change.nodes.size() : 0;
  }
  const Told* const departure = departure_in(entry);
  const auto words = [&](const Told& told) {
    const bool has_signs = departure != nullptr && told.change.kind == ChangeKind::nodes_left;
    return phrase(told, loss_so_far) + (has_signs ? how_they_left(*departure) : "") +
           (find_told(entry, ChangeKind::quorum_lost) == nullptr ? how_early(told) : "");
  };
  std::string text = words(first);
  for (const Told& told : entry.told) {
    if (&told == &first || (departure != nullptr && is_said_by(*departure, told.change.kind))) {
      continue;
    }
    // An entry contains links and nodes together only if these are the links to these nodes.
    if (nodes_told != 0 && !told.change.links.empty()) {
      text += nodes_told == 1 ? "; links to it " : "; links to them ";
      text += told.change.kind == ChangeKind::links_down ? "down" : "up";
    } else {
      text += "; " + words(told);
    }
  }
  const bool begins_with_a_name =
      begins_with_its_nodes(first.change.kind) && !first.names.front().empty();
  if (!begins_with_a_name && text[0] >= 'a' && text[0] <= 'z') {
    text[0] = static_cast<char>(text[0] - 'a' + 'A');
  }
  return text + how_late(first);
}

}  // namespace corosync_exporter::status
