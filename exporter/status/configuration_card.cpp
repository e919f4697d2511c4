// SPDX-License-Identifier: Apache-2.0
#include "status/configuration_card.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <string>
#include <string_view>

#include "model/next_start.h"
#include "status/elements.h"
#include "status/runbook.h"

namespace corosync_exporter::status {
namespace {

bool is_unsafe(const checks::Finding& finding) {
  return finding.severity == checks::Severity::warning;
}

// Each section of the runbook that the advice names becomes a link.
Html with_links(std::string_view advice) {
  Html html;
  // In their order in an advice.
  for (const std::string_view section : {"Devices", "Changes", "Restarts"}) {
    const std::string words = fmt::format("\"{}\" in the runbook", section);
    if (const auto start = advice.find(words); start != std::string_view::npos) {
      html << advice.substr(0, start) << "<a href='runbook#" << anchor_of(section) << "'>" << words
           << "</a>";
      advice.remove_prefix(start + words.size());
    }
  }
  html << advice;
  return html;
}

Html finding_item(const checks::Finding& finding) {
  const std::string_view severity = name_of(finding.severity);
  Html html;
  html << "<li class='" << severity << "'>" << icon(severity) << "<div><p class='problem'>"
       << finding.message << "</p><p class='advice'>" << with_links(finding.advice) << " <code>"
       << finding.check << "</code>";
  if (is_unsafe(finding)) {
    html << " " << what_to_do("CorosyncConfigUnsafe");
  }
  html << "</p></div></li>";
  return html;
}

}  // namespace

Html configuration_card(const std::optional<checks::Review>& review) {
  Html html;
  if (!review) {  // always there, because the script updates the sections by their position
    html << "<section class='configuration card' hidden></section>";
    return html;
  }
  html << "<section class='configuration card"
       << (std::ranges::any_of(review->findings, is_unsafe) ? " unsafe" : "")
       << "'><h2>Configuration</h2><ul>";
  for (const checks::Finding& finding : review->findings) {
    html << finding_item(finding);
  }
  html << "</ul>";
  if (!review->is_complete) {
    html << "<p class='nothing'>Most checks must wait until a reload succeeds.</p>";
  } else if (review->findings.empty()) {
    html << "<p class='nothing'>The checks have found nothing.</p>";
  }
  if (!review->not_compared.empty()) {
    html << "<p class='more'>" << model::not_compared_in_words(review->file, review->not_compared)
         << ".</p>";
  }
  if (!review->policy.ignored.empty()) {
    html << "<p class='more'>Not checked: "
         << fmt::format("{}", fmt::join(review->policy.ignored, ", ")) << "</p>";
  }
  html << "</section>";
  return html;
}

}  // namespace corosync_exporter::status
