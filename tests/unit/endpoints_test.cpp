// SPDX-License-Identifier: Apache-2.0
#include "program/endpoints.h"

#include <gtest/gtest.h>
#include <sys/resource.h>

#include <algorithm>
#include <array>
#include <limits>
#include <ostream>
#include <set>
#include <string>
#include <thread>
#include <utility>

#include "base/clock.h"
#include "gunzip.h"
#include "model/apply.h"
#include "page_text.h"
#include "print_model.h"
#include "story.h"

namespace corosync_exporter {

using namespace exposition;
using namespace model;

namespace {

using namespace std::chrono_literals;

class EndpointsTest : public ::testing::Test {
 protected:
  // Publishes the story's state as of now, because the routes are called now.
  void publish(Story story) {
    ClusterState state = story.state();
    state.clock = current_moment();
    if (state.present) {
      const SteadyTime now = current_moment().steady;
      state.present->last_word = now;
      if (Settlement& settlement = state.present->settlement; settlement.proven()) {
        settlement = {};
        settlement.see_verdict(ring(1, 4), now);
        settlement.see_verdict(ring(1, 8), now);
      }
    }
    for (auto& [source, status] : state.sources) {
      status.last_success = current_moment().steady;
    }
    publish(std::move(state));
  }
  void publish(ClusterState state) {
    newest_.publish({.state = std::move(state), .timeline = timeline_, .generation = 7});
  }

  // Corosync's last word is old, and the loop has not looked since.
  static ClusterState silent() {
    ClusterState state = three_quorate().state();
    state.clock = current_moment();
    state.present->last_word = state.clock.steady - 2 * state.stale_after;
    return state;
  }
  void publish_silent() { publish(silent()); }

  [[nodiscard]] web::Response get(const std::string& path, std::string_view query = "",
                                  std::string_view accept_encoding = "") {
    for (const web::Route& route : endpoints(options_, data_, renderer_)) {
      if (route.path == path) {
        return route.handler(
            {.method = "GET", .path = path, .query = query, .accept_encoding = accept_encoding});
      }
    }
    ADD_FAILURE() << "no route to " << path;
    return {};
  }
  [[nodiscard]] PageText metrics() { return read_page(get(options_.telemetry_path).body); }

  Options options_;
  std::shared_ptr<const Timeline> timeline_ = std::make_shared<const Timeline>(beginning.steady);
  SnapshotCell<Snapshot> newest_{{.timeline = timeline_}};
  web::RequestCounter requests_;
  std::optional<SteadyTime> waiting_since_;
  const Logger log_{LogLevel::error, LogFormat::logfmt, -1};
  const web::LiveConfig web_config_{std::nullopt, log_};
  const EndpointData data_{
      .newest = newest_, .requests = requests_, .web_config = web_config_, .waiting_since = [this] {
        return waiting_since_;
      }};
  std::shared_ptr<Renderer> renderer_ =
      std::make_shared<Renderer>(Build{.version = "v", .revision = "r"});
};

TEST_F(EndpointsTest, HaveTheseRoutes) {
  std::set<std::string> paths;
  for (const web::Route& route : endpoints(options_, data_, renderer_)) {
    paths.insert(route.path);
  }
  EXPECT_EQ(paths,
            (std::set<std::string>{"/", "/-/healthy", "/-/ready", "/api/v1/may-stop",
                                   "/api/v1/report", "/api/v1/status", "/metrics", "/runbook"}));
}

TEST_F(EndpointsTest, MetricsCannotReplaceAnotherPage) {
  for (const web::Route& route : endpoints(options_, data_, renderer_)) {
    if (route.path == options_.telemetry_path) {
      continue;
    }
    const std::string flag = "--web.telemetry-path=" + route.path;
    const std::array arguments{"corosync-exporter", flag.c_str()};
    EXPECT_THROW(static_cast<void>(parse(arguments.size(), arguments.data())), UsageError) << flag;
  }
}

TEST_F(EndpointsTest, MetricsAreInTheTextFormat) {
  const web::Response response = get("/metrics");
  EXPECT_EQ(response.status, 200);
  EXPECT_EQ(response.content_type, "text/plain; version=0.0.4; charset=utf-8");
  EXPECT_EQ(read_page(response.body).faults, std::vector<std::string>{});
}

TEST_F(EndpointsTest, MetricsAreCompressedIfTheClientAsks) {
  EXPECT_FALSE(get("/metrics").is_gzip);
  const web::Response response = get("/metrics", "", "gzip");
  EXPECT_TRUE(response.is_gzip);
  const PageText page = read_page(gunzip(response.body));
  EXPECT_EQ(page.faults, std::vector<std::string>{});
  EXPECT_EQ(page.families, metrics().families);
}

TEST_F(EndpointsTest, MetricsAreAvailableWithoutCorosync) {
  EXPECT_EQ(metrics().at("corosync_up"), 0);
  publish(three_quorate());
  EXPECT_EQ(metrics().at("corosync_up"), 1);
  publish(three_quorate().disconnect());
  EXPECT_EQ(metrics().at("corosync_up"), 0);
}

// The loop reads the answers of corosync a moment after the request.
TEST_F(EndpointsTest, ItIsReadyAfterAPauseOfTheExporter) {
  publish_silent();
  const std::jthread loop{[this] {
    std::this_thread::sleep_for(50ms);
    publish(three_quorate());
  }};
  EXPECT_EQ(get("/-/ready").status, 200);
}

TEST_F(EndpointsTest, ALoopThatHangsDoesNotHideThatCorosyncIsSilent) {
  publish_silent();
  EXPECT_EQ(metrics().at("corosync_up"), 0);
  EXPECT_EQ(get("/-/ready").status, 503);
}

// How often this thread waits during `work`, for whatever. It is the least of some tries, because
// the first one may wait for code from the disk.
template <class Work>
long waits_in(Work work) {
  const auto waits = [] {
    rusage usage{};
    getrusage(RUSAGE_THREAD, &usage);
    return usage.ru_nvcsw;
  };
  long least = std::numeric_limits<long>::max();
  for (int i = 0; i < 3 && least > 0; ++i) {
    const long before = waits();
    work();
    least = std::min(least, waits() - before);
  }
  return least;
}

TEST_F(EndpointsTest, NoAnswerWaitsWhileCorosyncRunsHangsOrIsDown) {
  if (waits_in([] { std::this_thread::sleep_for(20ms); }) == 0) {
    GTEST_SKIP() << "this kernel does not count the waits of a thread";
  }
  const auto expect_no_wait = [&](const char* situation) {
    for (const web::Route& route : endpoints(options_, data_, renderer_)) {
      EXPECT_EQ(waits_in([&] { (void)get(route.path); }), 0) << route.path << ": " << situation;
    }
  };
  publish(three_quorate());
  expect_no_wait("corosync runs");

  waiting_since_ = current_moment().steady - 5s;
  expect_no_wait("a call hangs");

  publish_silent();
  EXPECT_EQ(waits_in([&] { (void)get("/metrics"); }), 0) << "the exporter was paused";

  ClusterState hanging = silent();
  ASSERT_TRUE(fall_silent(hanging, hanging.clock.steady));
  publish(std::move(hanging));
  expect_no_wait("corosync has been silent for too long");

  publish(three_quorate().disconnect());
  expect_no_wait("corosync is down");
}

TEST_F(EndpointsTest, MetricsShowTheVersion) {
  EXPECT_TRUE(metrics().has(R"(corosync_exporter_build_info{version="v",revision="r"})"));
}

TEST_F(EndpointsTest, MetricsShowTheNumberOfAnswers) {
  requests_.count(200);
  requests_.count(404);
  requests_.count(404);
  EXPECT_EQ(metrics().at(R"(corosync_exporter_http_requests_total{code="200"})"), 1);
  EXPECT_EQ(metrics().at(R"(corosync_exporter_http_requests_total{code="404"})"), 2);
}

TEST_F(EndpointsTest, MetricsShowTheCallThatWaits) {
  EXPECT_EQ(metrics().at("corosync_exporter_call_in_flight_seconds"), 0);
  waiting_since_ = current_moment().steady - 90s;
  EXPECT_GE(metrics().at("corosync_exporter_call_in_flight_seconds"), 90);
  EXPECT_LT(metrics().at("corosync_exporter_call_in_flight_seconds"), 120);
}

TEST_F(EndpointsTest, MetricsShowTheClockOfTheOtherTimesOnThePage) {
  ClusterState state;
  state.clock = current_moment();
  state.clock.system -= 24h;  // the clock was set since then
  const double clock = std::chrono::duration<double>{state.clock.system.time_since_epoch()}.count();
  publish(std::move(state));
  const double shown = metrics().at("corosync_exporter_time_seconds");
  EXPECT_GE(shown, clock);
  EXPECT_LT(shown, clock + 3600);
}

TEST_F(EndpointsTest, MayStopAnswersForThisNodeForOthersAndForSeveral) {
  Votes votes{.expected = 3, .highest_expected = 3, .present = 3, .required = 2};
  for (const NodeId node : ids({1, 2, 3})) {
    votes.nodes[node] = {.votes = 1, .qdevice = Qdevice{}};
  }
  Story story = three_quorate();
  ConfigurationRead configuration;
  configuration.nodes = {{id(1), {.name = "one", .configured = true}},
                         {id(2), {.name = "two b", .configured = true}},
                         {id(3), {.name = "1", .configured = true}}};
  publish(story.read(VotesRead{votes}).read(configuration).read(LocalNodeRead{id(1)}));
  EXPECT_EQ(get("/api/v1/may-stop").status, 200);
  EXPECT_NE(get("/api/v1/may-stop").body.find("\"may_stop\":true"), std::string::npos);
  EXPECT_EQ(get("/api/v1/may-stop", "node=two%20b").status, 200);
  EXPECT_EQ(get("/api/v1/may-stop", "node=two+b&node=2").status, 200) << "both are the same node";
  const web::Response both = get("/api/v1/may-stop", "node=2&node=1");
  EXPECT_EQ(both.status, 409) << "a name has priority over an id";
  EXPECT_NE(both.body.find("must not stop: 1 of 3 votes would remain, 2 needed"), std::string::npos)
      << both.body;
  EXPECT_EQ(both.body.find("notes"), std::string::npos) << both.body;
  EXPECT_EQ(get("/api/v1/may-stop", "node=4").status, 404);
  EXPECT_EQ(get("/api/v1/may-stop", "node=").status, 404);
  EXPECT_EQ(get("/api/v1/may-stop", "nodes=1").status, 400);
}

TEST_F(EndpointsTest, MayStopGivesNoAnswerIfTheStateIsUnknown) {
  const web::Response response = get("/api/v1/may-stop", "node=2");
  EXPECT_EQ(response.status, 503);
  EXPECT_EQ(response.body.find("may_stop\""), std::string::npos);
  EXPECT_NE(response.body.find("corosync does not answer"), std::string::npos) << response.body;
}

TEST_F(EndpointsTest, NoValueOnAPageIsNewerThanThePage) {
  std::jthread publisher{[this](const std::stop_token& stop) {
    while (!stop.stop_requested()) {
      const Moment now = current_moment();
      ClusterState state = three_quorate().state();
      state.present->last_word = now.steady;
      (void)apply(state, LocalNodeRead{id(1)}, now.steady);
      publish(std::move(state));
    }
  }};
  for (int i = 0; i < 300; ++i) {
    const PageText text = metrics();
    for (const auto& [series, value] : text.samples) {
      ASSERT_GE(value, 0) << series;
    }
  }
}

TEST_F(EndpointsTest, MetricsIncludeTheProcessUnlessItIsTurnedOff) {
  EXPECT_TRUE(metrics().has("process_start_time_seconds"));
  options_.process = false;
  for (const std::string& family : metrics().families) {
    EXPECT_FALSE(family.starts_with("process_")) << family;
  }
}

TEST_F(EndpointsTest, MetricsAreAtTheConfiguredPath) {
  options_.telemetry_path = "/elsewhere";
  EXPECT_EQ(get("/elsewhere").status, 200);
  for (const web::Route& route : endpoints(options_, data_, renderer_)) {
    EXPECT_NE(route.path, "/metrics");
  }
}

std::string header(const web::Response& response, const std::string& name) {
  for (const auto& [key, value] : response.headers) {
    if (key == name) {
      return value;
    }
  }
  return "";
}

TEST_F(EndpointsTest, TheFrontPageHasRelativeLinksToTheOtherPages) {
  options_.telemetry_path = "/elsewhere";
  const web::Response response = get("/");
  EXPECT_EQ(response.status, 200);
  EXPECT_EQ(response.content_type, "text/html; charset=utf-8");
  for (const char* link : {"href='./elsewhere'", "href='api/v1/status'", "href='runbook'",
                           "href='-/healthy'", "href='-/ready'"}) {
    EXPECT_NE(response.body.find(link), std::string::npos) << link;
  }
}

TEST_F(EndpointsTest, TheFrontPageShowsThePresentState) {
  EXPECT_NE(get("/").body.find(">Unknown</h1>"), std::string::npos);
  publish(three_quorate());
  EXPECT_NE(get("/").body.find(">Quorate, unconfirmed</h1>"), std::string::npos);
  publish(three_quorate().pass_tokens());
  EXPECT_NE(get("/").body.find(">Quorate</h1>"), std::string::npos);
  EXPECT_EQ(header(get("/"), "Cache-Control"), "no-store");
  EXPECT_EQ(header(get("/"), "Referrer-Policy"), "no-referrer");
}

TEST_F(EndpointsTest, TheTagOfTheFrontPageChangesOnlyWithTheState) {
  publish(three_quorate());
  const web::Response first = get("/");
  const web::Response second = get("/");
  EXPECT_NE(first.body, second.body) << "each page has its own nonce";
  EXPECT_EQ(first.entity_tag, second.entity_tag);
  publish(three_quorate().disconnect());
  EXPECT_NE(get("/").entity_tag, first.entity_tag);
}

TEST_F(EndpointsTest, TheFrontPageComesWithTheTimeOfTheExporter) {
  const std::string before = rfc3339(current_moment().system);
  const std::string shown = header(get("/"), "Exporter-Time");
  EXPECT_GE(shown, before);
  EXPECT_LE(shown, rfc3339(current_moment().system));
}

TEST_F(EndpointsTest, ThePolicyOfTheFrontPageAllowsANewNonceEachTime) {
  std::set<std::string> policies;
  for (int i = 0; i < 20; ++i) {
    const web::Response response = get("/");
    const std::string policy = header(response, "Content-Security-Policy");
    const auto begin = policy.find("'nonce-") + std::string{"'nonce-"}.size();
    const std::string nonce = policy.substr(begin, policy.find('\'', begin) - begin);
    EXPECT_EQ(nonce.size(), 32);
    EXPECT_NE(response.body.find("<script nonce=\"" + nonce + "\">"), std::string::npos);
    policies.insert(policy);
  }
  EXPECT_EQ(policies.size(), 20);
}

TEST_F(EndpointsTest, TheRunbookIsAvailableWithoutCorosyncAndHasItsOwnPolicy) {
  const web::Response response = get("/runbook");
  EXPECT_EQ(response.status, 200);
  EXPECT_EQ(response.content_type, "text/html; charset=utf-8");
  const std::string policy = header(response, "Content-Security-Policy");
  const auto begin = policy.find("'nonce-") + std::string{"'nonce-"}.size();
  const std::string nonce = policy.substr(begin, policy.find('\'', begin) - begin);
  EXPECT_NE(response.body.find("<style nonce=\"" + nonce + "\">"), std::string::npos);
}

TEST_F(EndpointsTest, TheStatusIsThePresentStateAsJson) {
  publish(three_quorate());
  const web::Response response = get("/api/v1/status");
  EXPECT_EQ(response.status, 200);
  EXPECT_EQ(response.content_type, "application/json");
  EXPECT_EQ(header(response, "Cache-Control"), "no-store");
  for (const char* part : {"\"verdict\":\"quorate\"", "\"generation\":7", "\"corosync_up\":true"}) {
    EXPECT_NE(response.body.find(part), std::string::npos) << part;
  }
}

TEST_F(EndpointsTest, TheStatusSaysWhyNothingIsKnown) {
  publish(three_quorate().disconnect());
  EXPECT_NE(get("/api/v1/status")
                .body.find("\"reason\":\"corosync closed the connection\",\"failure\":{"
                           "\"call\":\"quorum_dispatch\",\"error\":\"CS_ERR_LIBRARY\"}"),
            std::string::npos);
}

TEST_F(EndpointsTest, HealthyDoesNotDependOnCorosync) {
  EXPECT_EQ(get("/-/healthy").status, 200);
  publish(three_quorate());
  EXPECT_EQ(get("/-/healthy").status, 200);
}

TEST_F(EndpointsTest, IsReadyWhileConnected) {
  EXPECT_EQ(get("/-/ready").status, 503);
  publish(three_quorate());
  EXPECT_EQ(get("/-/ready").status, 200);
  publish(three_quorate().disconnect());
  EXPECT_EQ(get("/-/ready").status, 503);
}

TEST_F(EndpointsTest, NotReadySaysWhy) {
  publish(three_quorate().disconnect());
  EXPECT_EQ(get("/-/ready").body,
            "Not ready: corosync closed the connection.\nquorum_dispatch: CS_ERR_LIBRARY\n");
}

}  // namespace
}  // namespace corosync_exporter
