// SPDX-License-Identifier: Apache-2.0
// Tells the failures that keep the exporter from a corosync that may well run from those that show
// that corosync is down. Alerts must not take the former for a lost node.
//
// Pure.
#pragma once

#include <algorithm>
#include <array>
#include <cerrno>
#include <optional>
#include <string_view>

#include "model/facts.h"

namespace corosync_exporter::model {

// The record keeps only the text of the system's error.
[[nodiscard]] inline bool is_not_running(const Failure& failure) {
  return failure.system_error == ECONNREFUSED || failure.detail == "Connection refused";
}

[[nodiscard]] inline bool is_not_ready(const Failure& failure) {
  return failure.error == "CS_ERR_TRY_AGAIN";
}

// Corosync closes a subscription only when it ends, and does not say whether it was stopped.
[[nodiscard]] inline bool has_ended(const Failure& failure) {
  return failure.call.ends_with("_dispatch") && failure.error == "CS_ERR_LIBRARY";
}

// The label `reason` of corosync_exporter_connect_blocked. Empty if corosync is down, or if the
// failure passes by itself, as while corosync starts.
[[nodiscard]] inline std::optional<std::string_view> why_blocked(const Failure& failure) {
  if (failure.system_error == ECONNREFUSED) {
    return std::nullopt;
  }
  // Corosync's libraries report these as CS_ERR_LIBRARY, like a corosync that is down.
  if (failure.system_error == EMFILE || failure.system_error == ENFILE) {
    return "descriptors";
  }
  struct Block {
    std::string_view error;
    std::string_view reason;
  };
  static constexpr auto blocks = std::to_array<Block>({
      {"CS_ERR_ACCESS", "access"},
      {"CS_ERR_NO_SPACE", "shm_full"},
      {"CS_ERR_NOT_EXIST", "shm_not_shared"},  // corosync has named files that are not here
      {"CS_ERR_NO_MEMORY", "memory"},
      {"CS_ERR_NO_RESOURCES", "descriptors"},
      {"CS_ERR_VERSION", "version"},
  });
  const auto* const block = std::ranges::find(blocks, failure.error, &Block::error);
  return block != blocks.end() ? std::optional{block->reason} : std::nullopt;
}

// What the exporter may have to share with corosync, for the log and the status. Empty if the
// failure has another cause. From another network namespace, corosync looks as if it were stopped.
[[nodiscard]] inline std::string_view isolation_in_words(const Failure& failure) {
  if (is_not_running(failure)) {
    return failure.may_be_isolated
               ? "corosync is stopped, or the container needs the host's network: --network host"
               : "";
  }
  if (why_blocked(failure) != "shm_not_shared") {
    return "";
  }
  return failure.may_be_isolated ? "the container needs the host's /dev/shm: --ipc host"
                                 : "the exporter cannot see corosync, or has another /dev/shm";
}

}  // namespace corosync_exporter::model
