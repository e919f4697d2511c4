// SPDX-License-Identifier: Apache-2.0
#include "model/changes.h"

#include <algorithm>
#include <array>

#include "model/connect_block.h"

namespace corosync_exporter::model {
namespace {

enum class Field {
  none,
  nodes,
  links,
  source,
  ring,
  client,  // these can be the subject
  failure,
  signs,
  votes,
  mtu_bytes,
  lasted,
  times,
  sent
};

struct ChangeRow {
  ChangeKind kind;
  std::string_view name;
  Weight weight;
  Field subject = Field::none;
  std::array<Field, 3> needs{};     // beside its subject
  std::optional<ChangeKind> end{};  // if it begins a trouble that lasts
};

using enum ChangeKind;
using enum Field;
using enum Weight;
constexpr auto change_table = std::to_array<ChangeRow>({
    {connected, "connected", good},
    {connection_failed, "connection_failed", warning, none, {failure}, connected},
    {disconnected, "disconnected", warning, none, {failure}, connected},
    {fell_silent, "fell_silent", warning, none, {}, answers_again},
    {answers_again, "answers_again", good},
    {nodes_left, "nodes_left", warning, nodes, {}, nodes_joined},
    {nodes_joined, "nodes_joined", good, nodes},
    {nodes_added, "nodes_added", info, nodes},
    {nodes_removed, "nodes_removed", info, nodes},
    {quorum_lost, "quorum_lost", critical, none, {}, quorum_regained},
    {quorum_regained, "quorum_regained", good, none, {lasted}},
    {source_failed, "source_failed", warning, source, {failure}, source_recovered},
    {source_recovered, "source_recovered", good, source},
    {links_down, "links_down", warning, links, {}, links_up},
    {links_up, "links_up", good, links},
    {mtu_fell, "mtu_fell", warning, links, {mtu_bytes}, mtu_rose},
    {mtu_rose, "mtu_rose", good, links, {mtu_bytes}},
    {device_votes, "device_votes", good, nodes},
    {device_silent, "device_silent", warning, nodes, {}, device_votes},
    {expected_votes, "expected_votes_changed", info, none, {votes}},
    {clock_put_forward, "clock_put_forward", info, none, {lasted}},
    {clock_put_back, "clock_put_back", info, none, {lasted}},
    {token_lost, "token_lost", warning, none, {times}},
    {consensus_timed_out, "consensus_timed_out", warning, none, {times}},
    {departure_observed, "departure_observed", info, nodes, {signs}, nodes_joined},
    {scheduling_pause, "scheduling_pause", warning, none, {times, lasted}},
    {links_flapped, "links_flapped", warning, links, {times}},
    {retransmits, "retransmits", warning, none, {times, sent, lasted}},
    {slow_sync, "slow_sync", warning, none, {lasted}},
    {reloaded, "reloaded", info},
    {reload_failed, "reload_failed", warning, none, {}, reloaded},
    {sync_stuck, "sync_stuck", warning, none, {lasted}, membership_settled},
    {membership_unsettled, "membership_unsettled", critical, none, {lasted}, membership_settled},
    {membership_settled, "membership_settled", good, none, {lasted}},
    {network_fault, "network_fault", warning, none, {}, network_fault_over},
    {network_fault_over, "network_fault_over", good},
    {client_stuck, "client_stuck", warning, client, {}, client_stuck_over},
    {client_stuck_over, "client_stuck_over", good, client},
    {ring_faulty, "ring_faulty", warning, ring, {}, ring_recovered},
    {ring_recovered, "ring_recovered", good, ring},
    {exporter_started, "exporter_started", info},
    {exporter_stopped, "exporter_stopped", info},
    {exporter_killed, "exporter_killed", warning},
    {host_reset, "host_reset", critical},
    {entries_dropped, "entries_dropped", warning, none, {times}},
});
static_assert(change_table.size() == static_cast<std::size_t>(ChangeKind::entries_dropped) + 1);

const ChangeRow& row_of(ChangeKind kind) {
  return *std::ranges::find(change_table, kind, &ChangeRow::kind);
}

// Whether the field has the same value in both.
bool is_equal(Field field, const Change& one, const Change& other) {
  const auto in = [&](auto member) { return one.*member == other.*member; };
  switch (field) {
    case none:
      return true;
    case nodes:
      return in(&Change::nodes);
    case links:
      return in(&Change::links);
    case source:
      return in(&Change::source);
    case ring:
      return in(&Change::ring);
    case client:
      return in(&Change::client);
    case failure:
      return in(&Change::failure);
    case signs:
      return in(&Change::signs);
    case votes:
      return in(&Change::votes);
    case mtu_bytes:
      return in(&Change::mtu_bytes);
    case lasted:
      return in(&Change::lasted);
    case times:
      return in(&Change::times);
    case sent:
      return in(&Change::sent);
  }
  return false;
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

std::optional<ChangeKind> end_of(ChangeKind kind) { return row_of(kind).end; }

bool is_whole(const Change& change) {
  const auto has = [&](Field field) { return field == none || !is_equal(field, change, {}); };
  const ChangeRow& row = row_of(change.kind);
  return has(row.subject) && std::ranges::all_of(row.needs, has);
}

bool has_subject_of(const Change& change, const Change& other) {
  return is_equal(row_of(other.kind).subject, change, other);
}

Weight weight_of(ChangeKind kind) { return row_of(kind).weight; }

Weight weight_of(const Change& change) {
  const bool is_ordinary = change.kind == ChangeKind::connection_failed && change.failure &&
                           (is_not_running(*change.failure) || is_not_ready(*change.failure));
  return is_ordinary ? Weight::info : weight_of(change.kind);
}

std::string_view name_of(ChangeKind kind) { return row_of(kind).name; }

std::optional<ChangeKind> change_kind_from(std::string_view name) {
  const auto* const row = std::ranges::find(change_table, name, &ChangeRow::name);
  return row != change_table.end() ? std::optional{row->kind} : std::nullopt;
}

}  // namespace corosync_exporter::model
