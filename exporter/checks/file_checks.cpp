// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>

#include "checks/advice.h"
#include "checks/conditions.h"

namespace corosync_exporter::checks {

std::optional<Problem> will_not_start(const Facts& facts) {
  const model::NextStart* const next = facts.view.next_start();
  if (next != nullptr && next->error) {
    return Problem{.message = fmt::format("Corosync will not start again: {}.", error_of(*next)),
                   .advice = "Correct the file before this node restarts."};
  }
  const auto refusal = facts.view.refusal_at_start();
  if (!refusal) {
    return std::nullopt;
  }
  Facts judged = facts;
  judged.configured = facts.on_disk != nullptr ? facts.on_disk : facts.configured;
  return Problem{
      .message = fmt::format("Corosync will not start again, because {}.", reason_of(*refusal)),
      .advice = advice_on(judged, remedies_for(*refusal, *judged.configured)) +
                " Reload before any node restarts."};
}

std::optional<Problem> restart_changes(const Facts& facts) {
  const model::NextStart* const next = facts.view.next_start();
  if (next == nullptr || next->changes.empty()) {
    return std::nullopt;
  }
  const bool needs_restart =
      std::ranges::any_of(next->changes, &model::SettingChange::needs_restart);
  return Problem{
      .message = fmt::format("With {}, a restart of this node would change {}.", next->file,
                             changes_of(*next)),
      .advice = needs_restart
                    ? "A reload does not apply that. Undo the change, or restart the whole cluster "
                      "with the same file on all nodes."
                    : "Undo the change, or give all nodes the same file and reload it with "
                      "corosync-cfgtool -R."};
}

}  // namespace corosync_exporter::checks
