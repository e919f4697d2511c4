// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>

#include "checks/advice.h"
#include "checks/conditions.h"

namespace corosync_exporter::checks {
namespace {

std::string advice_on_name(const model::NextStart& next) {
  return fmt::format(
      "Make the name {} resolve before this node restarts: repair the name server, or add the name "
      "to /etc/hosts. If it is misspelled, correct the file.",
      next.unresolved);
}

// A change that corosync has loaded is undone only with another reload.
std::string advice_on_changes(const model::NextStart& next) {
  if (!next.unresolved.empty()) {
    return advice_on_name(next);
  }
  return std::ranges::any_of(next.changes, &model::SettingChange::needs_restart)
             ? "A reload does not apply that. Undo the change and reload, or restart the whole "
               "cluster with the same file on all nodes."
             : "Undo the change, or give all nodes the same file and reload it with "
               "corosync-cfgtool -R.";
}

}  // namespace

std::optional<Problem> will_not_start(const Facts& facts) {
  const model::NextStart* const next = facts.view.next_start();
  if (next != nullptr && next->error) {
    return Problem{.message = fmt::format("Corosync will not start again: {}.", error_of(*next)),
                   .advice = next->unresolved.empty()
                                 ? "Correct the file before this node restarts."
                                 : advice_on_name(*next)};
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
  const std::string source =
      next->not_compared.empty() ? next->file : "the file that corosync has last loaded";
  return Problem{.message = fmt::format("With {}, a restart of this node would change {}.", source,
                                        changes_of(*next)),
                 .advice = advice_on_changes(*next)};
}

}  // namespace corosync_exporter::checks
