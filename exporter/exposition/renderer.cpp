// SPDX-License-Identifier: Apache-2.0
#include "exposition/renderer.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "exposition/text_writer.h"

namespace corosync_exporter::exposition {

using namespace model;

namespace {

std::string text_of(const Build& build) {
  TextWriter writer;
  build_families(build, writer.sink());
  return writer.text();
}

// operator+ would copy a page twice, and that of a large cluster has megabytes.
std::string joined(std::string_view first, std::string_view second) {
  std::string text;
  text.reserve(first.size() + second.size());
  text.append(first).append(second);
  return text;
}

}  // namespace

std::string glance(const ClusterState& state, SteadyTime now, const Build& build,
                   const checks::Policy& policy) {
  TextWriter writer;
  const View view{state, now};
  present_families(view, writer.sink());
  finding_families(view, policy, writer.sink());
  return writer.text() + text_of(build);
}

Renderer::Renderer(const Build& build, checks::Policy policy)
    : build_{text_of(build)}, policy_{std::move(policy)} {}

std::string Renderer::text(const std::shared_ptr<const ClusterState>& state, SteadyTime now,
                           const Self& self, const std::string& process) {
  const Page parts = page(state, now, self, process);
  return joined(parts.lasting->text(), parts.momentary);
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
      TextWriter writer;
      const View view{*state, known};
      present_families(view, writer.sink());
      finding_families(view, policy_, writer.sink());
      history_families(*state, writer.sink());
      lasting_ = {.state = state,
                  .known = known,
                  .text = std::make_shared<const SharedBeginning>(joined(writer.view(), build_))};
    }
    page.lasting = lasting_.text;
    lost_shown_ = std::max(lost_shown_, time_without_quorum(*state, now));
    lost = lost_shown_;
  }
  TextWriter momentary;
  momentary_families(*state, now, lost, self, momentary.sink());
  page.momentary = momentary.text() + process;
  return page;
}

}  // namespace corosync_exporter::exposition
