// SPDX-License-Identifier: Apache-2.0
#include "status/reset_card.h"

#include <string>

#include "model/incident.h"
#include "status/change_words.h"
#include "status/elements.h"
#include "status/words.h"

namespace corosync_exporter::status {

using namespace model;

namespace {

std::string quorum_before_reset(const Stamp& last) {
  if (last.quorum == QuorumState::lost) {
    return "It had been without quorum" +
           (last.lost_for
                ? " " + for_at_least(last.is_lost_at_least) + duration_text(*last.lost_for)
                : "") +
           " by then.";
  }
  if (last.unsettled_for) {
    return "Its quorum was in doubt: a change of the membership had not ended after " +
           duration_text(*last.unsettled_for) + ".";
  }
  return last.quorum == QuorumState::held
             ? "It had quorum then."
             : "Whether it had quorum is unknown: corosync did not say.";
}

std::string what_is_known(const Reset& reset) {
  return quorum_before_reset(reset.last_entry) +
         (reset.by_watchdog ? " Its watchdog says that it reset the machine." : "");
}

Html signs_before(const ResetStory& story, Moment now) {
  Html html;
  if (story.was_calm) {
    html << "<p>The record shows no new trouble in the minute before.</p>";
  }
  if (!story.before.empty()) {
    html << "<p>" << (story.was_calm ? "This was older, and not over:" : "Before that:")
         << "</p><ul>";
    for (const Told& told : story.before) {
      html << "<li>" << time_element(on_clock(record_clock, told.at), now) << "<span>"
           << in_words(told) << "</span></li>";
    }
    html << "</ul>";
  }
  return html;
}

}  // namespace

Html reset_card(const Status& status) {
  const History* const history = history_of(status);
  // Always there, because the script updates the sections by their position.
  if (history == nullptr || !history->resets.newest ||
      status.now.system - history->resets.newest->detected > reset_shown_for) {
    return Html{} << "<section class='reset card' hidden></section>";
  }
  const std::uint64_t count = in_a_row(history->resets);
  Html html;
  html << "<section class='reset card'><h2>";
  if (count > 1) {
    html << count << " resets in a row</h2>";
  } else {
    html << "Reset</h2>";
  }
  for (const ResetStory& story : history->incident) {
    if (story.number == 1) {
      html << "<p class='words'>This machine stopped without a shutdown after ";
    } else {
      html << "<p class='again'><b>Reset " << story.number << "</b> came after ";
    }
    html << time_element(story.reset.last_entry.at, status.now) << ", probably up to "
         << duration_text(next_entry_within(story.reset.last_entry)) << " later. "
         << what_is_known(story.reset) << "</p>" << signs_before(story, status.now);
  }
  html << "<p>";
  if (const std::uint64_t total = total_of(history->resets); total > count) {
    html << total << " resets since the record began. ";
  }
  html << "<a class='act' href='api/v1/report'>Report</a> " << what_to_do("CorosyncHostReset")
       << "</p></section>";
  return html;
}

}  // namespace corosync_exporter::status
