// SPDX-License-Identifier: Apache-2.0
#include "status/timeline_card.h"

#include "status/change_words.h"
#include "status/elements.h"

namespace corosync_exporter::status {

using namespace model;

namespace {

constexpr std::size_t entries_in_sight = 12;  // the others are folded

Html timeline_entry(const TimelineEntry& entry, const Status& status,
                    std::optional<Duration> loss_so_far) {
  const Told& first = headline(entry);
  const SteadyTime at = entry.count > 1 ? first.last : first.at;
  const std::string_view weight = name_of(weight_of(entry));
  Html html;
  html << "<li class='" << weight << "'>" << time_element(first.at, status.now) << icon(weight)
       << "<span class='what'>" << sentence(entry) << "</span><span class='ago'>";
  if (loss_so_far) {
    html << "for " << age_element(status.now.steady - *loss_so_far, status.now) << " so far";
  } else if (entry.count > 1) {
    html << "last " << time_element(at, status.now) << ", " << age_element(at, status.now)
         << " ago";
  } else {
    html << age_element(at, status.now) << " ago";
  }
  html << "</span></li>";
  return html;
}

}  // namespace

Html timeline_card(const Status& status) {
  std::size_t count = 0;
  Html newest;
  Html older;
  for_each_newest_first(
      status, [&](const TimelineEntry& entry, std::optional<Duration> loss_so_far) {
        (count < entries_in_sight ? newest : older) << timeline_entry(entry, status, loss_so_far);
        ++count;
      });
  Html html;
  html << "<section class='timeline card'><h2>Events</h2><ol>" << newest << "</ol>";
  if (count > entries_in_sight) {
    html << "<details><summary>" << count - entries_in_sight << " earlier</summary><ol>" << older
         << "</ol></details>";
  }
  html << "<p class='begun'>" << (status.timeline->entries().empty() ? "Nothing yet. " : "")
       << "Watching since " << time_element(status.timeline->begun(), status.now)
       << "</p></section>";
  return html;
}

}  // namespace corosync_exporter::status
