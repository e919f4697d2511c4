// SPDX-License-Identifier: Apache-2.0
#include "status/reset_card.h"

#include <string>

#include "status/change_words.h"
#include "status/elements.h"
#include "status/words.h"

namespace corosync_exporter::status {

using namespace model;

namespace {

std::string quorum_before_reset(const Stamp& last) {
  if (last.quorum == QuorumState::lost) {
    return "It had been without quorum" +
           (last.lost_for ? " for " + duration_text(*last.lost_for) : "") + " by then.";
  }
  if (last.unsettled_for) {
    return "Its quorum was in doubt: a change of the membership had not ended after " +
           duration_text(*last.unsettled_for) + ".";
  }
  return last.quorum == QuorumState::held
             ? "It had quorum then."
             : "Whether it had quorum is unknown: corosync did not say.";
}

}  // namespace

Html reset_card(const Status& status) {
  const History* const history = history_of(status);
  // Always there, because the script updates the sections by their position.
  if (history == nullptr || !history->resets.newest ||
      status.now.system - history->resets.newest->detected > reset_shown_for) {
    return Html{} << "<section class='reset card' hidden></section>";
  }
  const Stamp& last = history->resets.newest->last_entry;
  Html html;
  html << "<section class='reset card'><h2>Reset</h2><p class='words'>This machine stopped without "
          "a shutdown after "
       << time_element(last.at, status.now) << ". " << quorum_before_reset(last) << "</p>";
  if (!history->before_reset.empty()) {
    html << "<p>Before that:</p><ul>";
    for (const Told& told : history->before_reset) {
      html << "<li>" << time_element(on_clock(record_clock, told.at), status.now) << "<span>"
           << in_words(told) << "</span></li>";
    }
    html << "</ul>";
  }
  html << "<p>";
  if (const std::uint64_t total = total_of(history->resets); total > 1) {
    html << total << " resets since the record began. ";
  }
  html << "<a class='act' href='api/v1/report'>Report</a> " << what_to_do("CorosyncHostReset")
       << "</p></section>";
  return html;
}

}  // namespace corosync_exporter::status
