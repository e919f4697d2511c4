// SPDX-License-Identifier: Apache-2.0
// Compares whole pages byte by byte. With UPDATE_GOLDEN=1 in the environment, it writes the pages
// instead, and git shows the changes.

#include <gtest/gtest.h>
#include <prometheus/text_serializer.h>

#include <ostream>
#include <string>

#include "exposition/process.h"
#include "exposition/renderer.h"
#include "golden.h"
#include "print_model.h"
#include "stories.h"
#include "stories_configured.h"

namespace corosync_exporter::exposition {

using namespace model;

namespace {

using namespace std::chrono_literals;

// ---- The pages ---------------------------------------------------------------------------------

struct GoldenCase {
  std::string name;
  Story story;
  Self self{};
};
void PrintTo(const GoldenCase& row, std::ostream* out) { *out << row.name; }

Self serving(std::optional<Duration> call_in_flight = std::nullopt) {
  return {.call_in_flight = call_in_flight, .http_answers = {{200, 41}, {404, 2}}};
}

// The web configuration could not be reloaded.
Self serving_as_configured() {
  Self self = serving();
  self.web_config = {.last_reload_succeeded = false, .reload_failures = 3};
  return self;
}

Story shm_full() {
  return quorate().disconnect().wait(250ms).then(
      ConnectFailed{failure("quorum_model_initialize", "CS_ERR_NO_SPACE")});
}

// The real families of the process, with fixed values.
std::vector<prometheus::MetricFamily> process() {
  auto families = process_families();
  for (auto& family : families) {
    for (auto& metric : family.metric) {
      metric.gauge.value = 0;
      metric.counter.value = 0;
    }
  }
  return families;
}

std::string page(const GoldenCase& row) {
  Self self = row.self;
  self.clock = row.story.now().system;
  return Renderer{{.version = "1.2.3", .revision = "abc1234"}}.text(
      std::make_shared<const ClusterState>(row.story.state()), row.story.now().steady, self,
      prometheus::TextSerializer{}.Serialize(process()));
}

class GoldenPageTest : public ::testing::TestWithParam<GoldenCase> {};

TEST_P(GoldenPageTest, HasTheSameBytes) {
  expect_golden(page(GetParam()), GetParam().name + ".prom");
}

INSTANTIATE_TEST_SUITE_P(
    Pages, GoldenPageTest,
    ::testing::Values(GoldenCase{"never_connected", never_connected(), serving()},
                      GoldenCase{"quorate", quorate(), serving()},
                      GoldenCase{"links_and_totem", links_and_totem(), serving_as_configured()},
                      GoldenCase{"ring_faulty", ring_faulty(), serving()},
                      GoldenCase{"not_quorate", not_quorate(), serving()},
                      GoldenCase{"sync_in_progress", sync_in_progress(), serving(1990ms)},
                      GoldenCase{"no_provider", no_provider(), serving()},
                      GoldenCase{"qdevice", qdevice(), serving()},
                      GoldenCase{"device_absent", device_absent(), serving()},
                      GoldenCase{"device_stopped", device_stopped(), serving()},
                      GoldenCase{"waiting_for_all", waiting_for_all(), serving()},
                      GoldenCase{"misconfigured", misconfigured(), serving()},
                      GoldenCase{"shrunk", shrunk(), serving()},
                      GoldenCase{"clock_stepped", clock_stepped(), serving()},
                      GoldenCase{"stale", stale(), serving(18750ms)},
                      GoldenCase{"busy", busy(20s), serving()},
                      GoldenCase{"disconnected", disconnected(), serving()},
                      GoldenCase{"shm_full", shm_full(), serving()},
                      GoldenCase{"failed_reading", failed_reading(), serving()},
                      GoldenCase{"hostile_names", hostile_names(), serving()}),
    [](const auto& row) { return row.param.name; });

}  // namespace
}  // namespace corosync_exporter::exposition
