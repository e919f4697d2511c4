// SPDX-License-Identifier: Apache-2.0
#include "status/elements.h"

#include <chrono>
#include <cstddef>
#include <ranges>
#include <string>
#include <utility>

#include "status/runbook.h"
#include "status/words.h"

namespace corosync_exporter::status {

std::string day_of(SystemTime time) {
  const std::string exact = rfc3339(time);
  return exact.substr(0, exact.find('T'));
}

std::int64_t unix_milliseconds(SystemTime time) {
  return std::chrono::floor<std::chrono::milliseconds>(time).time_since_epoch().count();
}

Html time_element(SystemTime time, Moment now) {
  const std::string exact = rfc3339(time);
  Html html;
  html << "<time datetime='" << exact << "' title='" << exact << "'>";
  if (const std::string day = day_of(time); day != day_of(now.system)) {
    html << day << " ";
  }
  html << time_of_day(time) << " UTC</time>";
  return html;
}

Html time_element(SteadyTime at, Moment now) { return time_element(on_clock(now, at), now); }

Html age_element(SteadyTime since, Moment now) {
  return Html{} << "<span class='age' data-since='" << unix_milliseconds(on_clock(now, since))
                << "'>" << age_text(now.steady - since) << "</span>";
}

Html with_whole_words(std::string_view text) {
  constexpr std::size_t fits_a_phone = 23;
  Html html;
  std::string_view blank;
  for (const auto part : std::views::split(text, ' ')) {
    const std::string_view word{part};
    html << std::exchange(blank, " ");
    if (word.contains('-') && word.size() <= fits_a_phone) {
      html << "<span class='word'>" << word << "</span>";
    } else {
      html << word;
    }
  }
  return html;
}

Html icon(std::string_view name) {
  return Html{} << "<svg class='icon " << name << "' aria-hidden='true'><use href='#icon-" << name
                << "'></use></svg>";
}

Html what_to_do(std::string_view alert) {
  Html html;
  if (!alert.empty()) {
    html << "<a class='act' href='runbook#" << anchor_of(alert)
         << "' aria-label='What to do: " << alert << "'>What to do</a>";
  }
  return html;
}

}  // namespace corosync_exporter::status
