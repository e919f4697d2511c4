// SPDX-License-Identifier: Apache-2.0
// The settings from which a warning can follow. Both the running corosync and corosync.conf fill
// this value, so the same checks judge an edit before anybody applies it.
//
// Pure. A setup refers to the state of its view, which must outlive it.
#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>

#include "checks/split_brain.h"
#include "model/next_start.h"
#include "model/node_list.h"
#include "model/running_configuration.h"
#include "model/view.h"

namespace corosync_exporter::checks {

// A value is empty or null if it is unknown, or if there is no such thing.
struct Setup {
  const model::NextStart* file = nullptr;
  std::optional<QuorumSection> quorum{};
  std::optional<model::Refusal> refusal{};
  const model::DeviceConfiguration* device = nullptr;
  std::optional<std::string> qnetd_node{};  // words for the node on which the device's server runs
  std::size_t nodes = 0;  // in the node list; without one, those that are expected
  std::optional<model::ListedTwice> listed_twice{};
  std::optional<model::LoopbackLink> loopback{};
  std::optional<std::chrono::milliseconds> configured_token{};  // without token_coefficient
  std::optional<std::chrono::milliseconds> token_timeout{};
  std::optional<std::chrono::milliseconds> consensus_timeout{};
};

// All three REQUIRE view.running_configuration().

// What corosync runs with, whatever the file says.
[[nodiscard]] Setup loaded_setup(const model::View& view);
// The same, but what concerns only the next start is that of the file.
[[nodiscard]] Setup present_setup(const model::View& view);
// What corosync would run with after a start with the file.
[[nodiscard]] Setup setup_of(const model::NextStart& file, const model::View& view);

}  // namespace corosync_exporter::checks
