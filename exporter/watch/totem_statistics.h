// SPDX-License-Identifier: Apache-2.0
// One row for each number that the exporter reads of totem and the daemon. TotemCounters reads the
// rows in this order, StatisticsReader puts them into the model, and ClearedCounters lets the
// counters go on after they were cleared.
//
// Constant. The keys are those of corosync's exec/stats.c. Reading some keys has crashed corosync
// (cmap_reader.h), so try a new one on each version.
#pragma once

#include <array>
#include <string_view>

#include "model/facts.h"
#include "watch/checked_key.h"
#include "watch/pace.h"
#include "watch/totem_place.h"

namespace corosync_exporter::watch {

struct TotemStatistic {
  enum class Type { counter, gauge };
  // The keys of a group have one prefix, and corosync clears them together.
  enum class Group { srp, ipc };

  std::string_view key;  // without the prefix
  Pace pace;
  Type type;
  TotemPlace place;
  Group group = Group::srp;
};

inline constexpr auto totem_statistics = [] {
  using enum Pace;
  using enum TotemStatistic::Type;
  using enum TotemStatistic::Group;
  using model::Totem;
  using Message = model::TotemMessage;
  using Phase = model::TotemPhase;
  const auto sent = [](Message kind) { return TotemPlace{&Totem::transmitted, kind}; };
  const auto received = [](Message kind) { return TotemPlace{&Totem::received, kind}; };
  const auto entered = [](Phase phase) { return TotemPlace{&Totem::entered, phase}; };
  const auto lost_in = [](Phase phase) { return TotemPlace{&Totem::token_losses, phase}; };

  return std::to_array<TotemStatistic>({
      {"operational_entered", first, counter, entered(Phase::operational)},
      {"memb_join_tx", first, counter, sent(Message::join)},
      {"orf_token_rx", first, counter, received(Message::token)},
      {"firewall_enabled_or_nic_failure", each_poll, gauge, &Totem::network_fault},
      {"mcast_tx", each_poll, counter, sent(Message::multicast)},
      {"mcast_rx", each_poll, counter, received(Message::multicast)},
      {"mcast_retx", each_poll, counter, &Totem::retransmits},
      {"mtt_rx_token", in_trouble, gauge, &Totem::token_interval},
      {"closed", each_poll, counter, &Totem::ipc_closed, ipc},
      {"active", slow, gauge, &Totem::ipc_connections, ipc},
      {"orf_token_tx", slow, counter, sent(Message::token)},
      {"memb_merge_detect_tx", slow, counter, sent(Message::merge_detect)},
      {"memb_merge_detect_rx", slow, counter, received(Message::merge_detect)},
      {"memb_join_rx", slow, counter, received(Message::join)},
      {"memb_commit_token_rx", slow, counter, received(Message::commit_token)},
      {"token_hold_cancel_tx", slow, counter, sent(Message::token_hold_cancel)},
      {"token_hold_cancel_rx", slow, counter, received(Message::token_hold_cancel)},
      {"rx_msg_dropped", slow, counter, &Totem::dropped_messages},
      {"avg_token_workload", slow, gauge, &Totem::token_hold},
      {"avg_backlog_calc", slow, gauge, &Totem::backlog_messages},
      {"memb_commit_token_tx", while_forming, counter, sent(Message::commit_token)},
      {"gather_entered", while_forming, counter, entered(Phase::gather)},
      {"commit_entered", while_forming, counter, entered(Phase::commit)},
      {"operational_token_lost", while_forming, counter, lost_in(Phase::operational)},
      {"gather_token_lost", while_forming, counter, lost_in(Phase::gather)},
      {"commit_token_lost", while_forming, counter, lost_in(Phase::commit)},
      {"recovery_token_lost", while_forming, counter, lost_in(Phase::recovery)},
      {"consensus_timeouts", while_forming, counter, &Totem::consensus_timeouts},
      // After the counters of its ends, so that a recovery that is going on never seems to be over.
      {"recovery_entered", while_forming, counter, entered(Phase::recovery)},
  });
}();

using TotemKey = CheckedKey<totem_statistics>;

}  // namespace corosync_exporter::watch
