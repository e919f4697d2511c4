// SPDX-License-Identifier: Apache-2.0
#include "status/change_words.h"

#include <algorithm>
#include <array>
#include <vector>

#include "status/words.h"

namespace corosync_exporter::status {

using namespace model;

namespace {

std::string unnamed(NodeId id) { return "node " + to_string(id); }

// "node2", or "node 2" if it has no name.
std::vector<std::string> node_names(const Told& told) {
  std::vector<std::string> texts;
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
  const auto& [from, to] = *told.change.mtu_bytes;
  return "MTU of " + links(told) + fell_or_rose + (one ? " from " : ", one from ") +
         std::to_string(from) + " to " + std::to_string(to) + " bytes";
}

// How long it lasted. `often`: the entry combines several changes, and this is their total.
std::string lasted(const Change& change, bool often) {
  return duration_text(change.lasted.value_or(Duration::zero())) + (often ? " in total" : "");
}

std::string phrase(const Told& told, std::optional<Duration> loss_so_far, bool often) {
  const Change& change = told.change;
  switch (change.kind) {
    case ChangeKind::connected:
      return "connected to corosync";
    case ChangeKind::connection_failed:
      return "cannot connect to corosync: " + describe(*change.failure);
    case ChangeKind::disconnected:
      return "connection to corosync lost: " + describe(*change.failure);
    case ChangeKind::fell_silent:
      return "corosync does not answer: its state counts as unknown";
    case ChangeKind::answers_again:
      return "corosync answers again";
    case ChangeKind::nodes_left:
      return nodes(told) + " left";
    case ChangeKind::nodes_joined:
      return nodes(told) + " joined";
    case ChangeKind::nodes_added:
      return nodes(told) + was_or_were(told) + " added to the configuration";
    case ChangeKind::nodes_removed:
      return nodes(told) + was_or_were(told) + " removed from the configuration";
    case ChangeKind::quorum_lost:
      if (change.lasted) {
        return "quorum lost for " + lasted(change, often);
      }
      return loss_so_far ? "quorum lost, for " + age_text(*loss_so_far) + " so far" : "quorum lost";
    case ChangeKind::quorum_regained:
      return "quorum regained after " + lasted(change, often);
    case ChangeKind::source_failed:
      return "reading from " + std::string{name_of(*change.source)} +
             " failed: " + describe(*change.failure);
    case ChangeKind::source_recovered:
      return "reading from " + std::string{name_of(*change.source)} + " works again";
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
      return "expected votes changed from " + std::to_string(change.votes->first) + " to " +
             std::to_string(change.votes->second);
    case ChangeKind::clock_put_forward:
      return "the system clock was set forward by " + lasted(change, often);
    case ChangeKind::clock_put_back:
      return "the system clock was set back by " + lasted(change, often);
  }
  return "";
}

struct ChangeRow {
  ChangeKind kind;
  std::string_view name;
  Weight weight;
};
constexpr std::array<ChangeRow, 22> change_table{{
    {ChangeKind::connected, "connected", Weight::good},
    {ChangeKind::connection_failed, "connection_failed", Weight::warning},
    {ChangeKind::disconnected, "disconnected", Weight::warning},
    {ChangeKind::fell_silent, "fell_silent", Weight::warning},
    {ChangeKind::answers_again, "answers_again", Weight::good},
    {ChangeKind::nodes_left, "nodes_left", Weight::warning},
    {ChangeKind::nodes_joined, "nodes_joined", Weight::good},
    {ChangeKind::nodes_added, "nodes_added", Weight::info},
    {ChangeKind::nodes_removed, "nodes_removed", Weight::info},
    {ChangeKind::quorum_lost, "quorum_lost", Weight::critical},
    {ChangeKind::quorum_regained, "quorum_regained", Weight::good},
    {ChangeKind::source_failed, "source_failed", Weight::warning},
    {ChangeKind::source_recovered, "source_recovered", Weight::good},
    {ChangeKind::links_down, "links_down", Weight::warning},
    {ChangeKind::links_up, "links_up", Weight::good},
    {ChangeKind::mtu_fell, "mtu_fell", Weight::warning},
    {ChangeKind::mtu_rose, "mtu_rose", Weight::good},
    {ChangeKind::device_votes, "device_votes", Weight::good},
    {ChangeKind::device_silent, "device_silent", Weight::warning},
    {ChangeKind::expected_votes, "expected_votes_changed", Weight::info},
    {ChangeKind::clock_put_forward, "clock_put_forward", Weight::info},
    {ChangeKind::clock_put_back, "clock_put_back", Weight::info},
}};

static_assert(change_table.size() == static_cast<std::size_t>(ChangeKind::clock_put_back) + 1);

const ChangeRow& row_of(ChangeKind kind) {
  return *std::ranges::find(change_table, kind, &ChangeRow::kind);
}

bool begins_with_its_nodes(ChangeKind kind) {
  return is_membership(kind) || kind == ChangeKind::nodes_added ||
         kind == ChangeKind::nodes_removed;
}

// A change of quorum is the most important one for a reader, in both directions.
int rank(const Told& told) {
  constexpr int above_all = 100;
  return told.change.kind == ChangeKind::quorum_regained
             ? above_all
             : static_cast<int>(row_of(told.change.kind).weight);
}

}  // namespace

std::string_view name_of(Weight weight) {
  switch (weight) {
    case Weight::good:
      return "good";
    case Weight::info:
      return "info";
    case Weight::warning:
      return "warning";
    case Weight::critical:
      return "critical";
  }
  return "";
}

const Told& headline(const TimelineEntry& entry) {
  return *std::ranges::max_element(entry.told, {}, rank);
}

Weight weight_of(const TimelineEntry& entry) { return row_of(headline(entry).change.kind).weight; }

std::string sentence(const TimelineEntry& entry, std::optional<Duration> loss_so_far) {
  const Told& first = headline(entry);
  std::size_t nodes_told = 0;
  for (const Told& told : entry.told) {
    nodes_told += is_membership(told.change.kind) ? told.change.nodes.size() : 0;
  }
  const bool often = entry.count > 1;
  std::string text = phrase(first, loss_so_far, often);
  for (const Told& told : entry.told) {
    if (&told == &first) {
      continue;
    }
    // An entry contains links and nodes together only if these are the links to these nodes.
    if (nodes_told != 0 && !told.change.links.empty()) {
      text += nodes_told == 1 ? "; links to it " : "; links to them ";
      text += told.change.kind == ChangeKind::links_down ? "down" : "up";
    } else {
      text += "; " + phrase(told, loss_so_far, often);
    }
  }
  if (often) {
    return std::to_string(entry.count) + " times: " + text;
  }
  const bool begins_with_a_name =
      begins_with_its_nodes(first.change.kind) && !first.names.front().empty();
  if (!begins_with_a_name && text[0] >= 'a' && text[0] <= 'z') {
    text[0] = static_cast<char>(text[0] - 'a' + 'A');
  }
  return text;
}

std::string_view name_of(ChangeKind kind) { return row_of(kind).name; }

}  // namespace corosync_exporter::status
