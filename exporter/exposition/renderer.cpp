// SPDX-License-Identifier: Apache-2.0
#include "exposition/renderer.h"

#include <algorithm>
#include <utility>

#include "exposition/text.h"

namespace corosync_exporter::exposition {

using namespace model;

namespace {

FamilySink to(std::string& text) {
  return [&text](const prometheus::MetricFamily& family) { append_text(text, family); };
}

std::string text_of(const Build& build) {
  std::string text;
  build_families(build, to(text));
  return text;
}

}  // namespace

std::string glance(const ClusterState& state, SteadyTime now, const Build& build,
                   const checks::Policy& policy) {
  std::string text;
  const View view{state, now};
  present_families(view, to(text));
  finding_families(view, policy, to(text));
  return text + text_of(build);
}

Renderer::Renderer(const Build& build, checks::Policy policy)
    : build_{text_of(build)}, policy_{std::move(policy)} {}

std::string Renderer::text(const std::shared_ptr<const ClusterState>& state, SteadyTime now,
                           const Self& self, const std::string& process) {
  const Page parts = page(state, now, self, process);
  return parts.lasting->text() + parts.momentary;
}

std::string Renderer::gzip(const std::shared_ptr<const ClusterState>& state, SteadyTime now,
                           const Self& self, const std::string& process) {
  const Page parts = page(state, now, self, process);
  return parts.lasting->gzip_with(parts.momentary);
}

Renderer::Page Renderer::page(const std::shared_ptr<const ClusterState>& state, SteadyTime now,
                              const Self& self, const std::string& process) {
  Page page;
  Duration lost{};
  {
    const Lock lock{mutex_};
    const Known known = known_at(*state, now);
    // Renders while it holds the lock, because other threads would only render the same.
    if (lasting_.state != state || lasting_.known != known) {
      std::string text;
      // The length usually changes little.
      text.reserve(lasting_.text ? lasting_.text->text().size() : 0);
      const View view{*state, known};
      present_families(view, to(text));
      finding_families(view, policy_, to(text));
      history_families(*state, to(text));
      text += build_;
      lasting_ = {.state = state,
                  .known = known,
                  .text = std::make_shared<const SharedBeginning>(std::move(text))};
    }
    page.lasting = lasting_.text;
    lost_shown_ = std::max(lost_shown_, time_without_quorum(*state, now));
    lost = lost_shown_;
  }
  momentary_families(*state, now, lost, self, to(page.momentary));
  page.momentary += process;
  return page;
}

}  // namespace corosync_exporter::exposition
