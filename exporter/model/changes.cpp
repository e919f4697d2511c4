// SPDX-License-Identifier: Apache-2.0
#include "model/changes.h"

#include <algorithm>
#include <array>

#include "model/connect_block.h"

namespace corosync_exporter::model {
namespace {

struct ChangeRow {
  ChangeKind kind;
  std::string_view name;
  Weight weight;
};
constexpr auto change_table = std::to_array<ChangeRow>({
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
    {ChangeKind::token_lost, "token_lost", Weight::warning},
    {ChangeKind::consensus_timed_out, "consensus_timed_out", Weight::warning},
    {ChangeKind::departure_observed, "departure_observed", Weight::info},
    {ChangeKind::scheduling_pause, "scheduling_pause", Weight::warning},
    {ChangeKind::links_flapped, "links_flapped", Weight::warning},
    {ChangeKind::retransmits, "retransmits", Weight::warning},
    {ChangeKind::slow_sync, "slow_sync", Weight::warning},
    {ChangeKind::reloaded, "reloaded", Weight::info},
    {ChangeKind::reload_failed, "reload_failed", Weight::warning},
    {ChangeKind::sync_stuck, "sync_stuck", Weight::warning},
    {ChangeKind::membership_unsettled, "membership_unsettled", Weight::critical},
    {ChangeKind::membership_settled, "membership_settled", Weight::good},
    {ChangeKind::network_fault, "network_fault", Weight::warning},
    {ChangeKind::network_fault_over, "network_fault_over", Weight::good},
    {ChangeKind::client_stuck, "client_stuck", Weight::warning},
    {ChangeKind::client_stuck_over, "client_stuck_over", Weight::good},
    {ChangeKind::ring_faulty, "ring_faulty", Weight::warning},
    {ChangeKind::ring_recovered, "ring_recovered", Weight::good},
    {ChangeKind::exporter_started, "exporter_started", Weight::info},
    {ChangeKind::exporter_stopped, "exporter_stopped", Weight::info},
    {ChangeKind::exporter_killed, "exporter_killed", Weight::warning},
    {ChangeKind::host_reset, "host_reset", Weight::critical},
    {ChangeKind::entries_dropped, "entries_dropped", Weight::warning},
});

static_assert(change_table.size() == static_cast<std::size_t>(ChangeKind::entries_dropped) + 1);

const ChangeRow& row_of(ChangeKind kind) {
  return *std::ranges::find(change_table, kind, &ChangeRow::kind);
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
