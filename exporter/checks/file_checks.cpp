// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "checks/advice.h"
#include "checks/conditions.h"
#include "checks/reload.h"

namespace corosync_exporter::checks {
namespace {

Advice advice_on_name(const model::NextStart& next) {
  return {fmt::format(
      "Make the name {} resolve: repair the name server, or add the name to /etc/hosts. If it is "
      "misspelled, correct the file.",
      next.unresolved)};
}

Advice advice_on_error(const model::NextStart& next) {
  if (!next.unresolved.empty()) {
    return advice_on_name(next);
  }
  return {next.error.value().is_of_a_name
              ? "Correct the addresses of that name in /etc/hosts or on the name server, or "
                "correct the file."
              : "Correct the file."};
}

Advice advice_on_changes(const Facts& facts, const model::NextStart& next) {
  if (!next.unresolved.empty()) {
    return advice_on_name(next);
  }
  const bool needs_restart =
      std::ranges::any_of(next.changes, &model::SettingChange::needs_restart) ||
      (facts.on_disk != nullptr && reload_costs_quorum(facts, *facts.on_disk));
  return {.apply = needs_restart ? Apply::by_restart : Apply::by_reload, .offers_undo = true};
}

Problem no_start(std::string message, const Advice& advice) {
  return {.message = std::move(message),
          .advice = {.change = advice.change + " Until then, keep corosync running.",
                     .files = advice.files},
          .prevents_start = true};
}

}  // namespace

// Once the file is correct, restart_changes says how to apply it.
std::optional<Problem> will_not_start(const Facts& facts) {
  const model::NextStart* const next = facts.view.next_start();
  if (next != nullptr && next->error) {
    return no_start(fmt::format("Corosync will not start again: {}.", error_of(*next)),
                    advice_on_error(*next));
  }
  const auto refusal = facts.view.refusal_at_start();
  if (!refusal) {
    return std::nullopt;
  }
  Facts judged = facts;
  judged.configured = next_section(facts);
  return no_start(fmt::format("Corosync will not start again, because {}.", reason_of(*refusal)),
                  advice_on(judged, remedies_for(*refusal, *judged.configured)));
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
                 .advice = advice_on_changes(facts, *next)};
}

}  // namespace corosync_exporter::checks
