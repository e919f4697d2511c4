// SPDX-License-Identifier: Apache-2.0
#include "status/timeline_card.h"

#include "status/change_words.h"
#include "status/elements.h"
#include "status/words.h"

namespace corosync_exporter::status {

using namespace model;

namespace {

constexpr std::size_t entries_in_sight = 12;  // the others are folded

// `now`: on the clock that the entry's times are on.
Html timeline_entry(const TimelineEntry& entry, Moment now, std::optional<Length> loss_so_far) {
  const Told& first = headline(entry);
  const std::string_view weight = name_of(weight_of(entry));
  Html html;
  html << "<li class='" << weight << "'>" << time_element(first.at, now) << icon(weight)
       << "<span class='what'>" << sentence(entry) << "</span><span class='ago'>";
  if (loss_so_far) {
    html << for_at_least(loss_so_far->is_at_least)
         << age_element(now.steady - loss_so_far->lasted, now) << " so far";
  } else {
    html << age_element(first.at, now) << " ago";
  }
  html << "</span></li>";
  return html;
}

bool is_full(const Status& status) {
  const Timeline::Entries& earlier = status.earlier;
  return status.timeline->has_dropped() || earlier.size() == Timeline::most_entries ||
         (!earlier.empty() && earlier.front()->number > 1);
}

}  // namespace

Html timeline_card(const Status& status) {
  std::size_t count = 0;
  Html newest;
  Html older;
  const auto show = [&](const Html& item) {
    (count++ < entries_in_sight ? newest : older) << item;
  };
  for_each_newest_first(status, [&](const TimelineEntry& entry, std::optional<Length> so_far) {
    show(timeline_entry(entry, status.now, so_far));
  });
  const Moment now{.steady = on_record_clock(status.now.system), .system = status.now.system};
  for_each_earlier(status, [&](const TimelineEntry& entry, std::optional<Length> so_far) {
    show(timeline_entry(entry, now, so_far));
  });
  Html html;
  html << "<section class='timeline card'><h2>Events</h2><ol>" << newest << "</ol>";
  if (count > entries_in_sight) {
    html << "<details><summary>" << count - entries_in_sight << " earlier</summary><ol>" << older
         << "</ol></details>";
  }
  html << "<p class='begun'>" << (count == 0 ? "Nothing yet." : accuracy_of_times) << " ";
  if (is_full(status)) {
    html << "This list is full. The " << (history_of(status) != nullptr ? "report" : "log")
         << " has the older events. ";
  }
  html << "Watching since " << time_element(status.timeline->begun(), status.now);
  if (history_of(status) != nullptr) {
    html << ". <a class='act' href='api/v1/report'>Report of the whole record</a>";
  }
  html << "</p></section>";
  return html;
}

}  // namespace corosync_exporter::status
