// SPDX-License-Identifier: Apache-2.0
#include "program/endpoints.h"

#include <sys/random.h>

#include <chrono>
#include <stdexcept>
#include <string_view>
#include <system_error>
#include <thread>
#include <utility>

#include "base/clock.h"
#include "base/utf8.h"
#include "base/version.h"
#include "exposition/process.h"
#include "model/foretell.h"
#include "model/view.h"
#include "program/report.h"
#include "status/json.h"
#include "status/page.h"
#include "status/runbook.h"
#include "status/status.h"
#include "status/words.h"
#include "web/negotiation.h"
#include "web/query.h"

namespace corosync_exporter {
namespace {

constexpr int ok = 200;
constexpr int bad_request = 400;
constexpr int conflict = 409;
constexpr int service_unavailable = 503;
constexpr const char* exposition_type = "text/plain; version=0.0.4; charset=utf-8";

// The newest snapshot. After a pause of the whole exporter, such as that of a virtual machine,
// corosync's answers may still be unread, and it would seem to hang. So this waits until the loop
// has looked. If the loop itself hangs, the page shows the silence after that wait.
std::shared_ptr<const model::Snapshot> newest(const EndpointData& data) {
  constexpr std::chrono::milliseconds step{10};
  constexpr int steps = 100;
  auto snapshot = data.newest.read();
  for (int i = 0; i < steps && is_silence_unconfirmed(snapshot->state, current_moment().steady);
       ++i) {
    std::this_thread::sleep_for(step);
    snapshot = data.newest.read();
  }
  return snapshot;
}

web::Response metrics(const EndpointData& data, exposition::Renderer& renderer,
                      exposition::ProcessText* process, const web::Request& request) {
  // Takes the data first and the time afterwards, so that nothing on the page is newer than its
  // time. It does not wait for the loop, because the metrics leave out an unconfirmed silence.
  const auto snapshot = data.newest.read();
  // Keeps the whole snapshot alive.
  const std::shared_ptr<const model::ClusterState> state{snapshot, &snapshot->state};
  const auto waiting_since = data.waiting_since();
  const SteadyTime now = current_moment().steady;
  exposition::Self self{
      // The clock of the other times on the page, although it may have been set since.
      .clock = on_clock(state->clock, now),
      .call_in_flight = waiting_since ? std::optional{now - *waiting_since} : std::nullopt,
      .http_answers = data.requests.answered()};
  if (const auto reloads = data.web_config.reloads()) {
    self.web_config = {.last_reload_succeeded = reloads->last_succeeded,
                       .reload_failures = reloads->failures};
  }
  if (data.recorder != nullptr) {
    self.storage = data.recorder->storage(now);
  }
  const std::string of_process = process != nullptr ? process->at(now) : "";
  const bool is_gzip = web::gzip_by(request.accept_encoding) != web::Gzip::unwanted;
  return {.content_type = exposition_type,
          .body = is_gzip ? renderer.gzip(state, now, self, of_process)
                          : renderer.text(state, now, self, of_process),
          .is_gzip = is_gzip};
}

web::Response ready(const EndpointData& data) {
  const auto snapshot = newest(data);
  const SteadyTime now = current_moment().steady;
  const auto waiting_since = data.waiting_since();
  const auto [reason, failure] = status::outage_of(snapshot->state, now, waiting_since);
  if (reason.empty()) {
    return {.body = "Ready: connected to corosync.\n"};
  }
  return {
      .status = service_unavailable,
      .body = "Not ready: " + reason + ".\n" + (failure ? status::describe(*failure) + "\n" : "")};
}

// Takes the snapshot first and the time afterwards, so that nothing in it is newer than that time.
status::Status status_now(const EndpointData& data) {
  const auto snapshot = newest(data);
  const auto waiting_since = data.waiting_since();
  const Moment now = current_moment();
  auto storage =
      data.recorder != nullptr ? std::optional{data.recorder->storage(now.steady)} : std::nullopt;
  status::Status status = status::status_of(*snapshot, now, waiting_since, data.check_policy,
                                            {.disk_fails = storage && storage->disk_fails()});
  if (storage) {
    add_storage(status, *std::move(storage));
  }
  return status;
}

web::Response json(int status, std::string body) {
  return {.status = status,
          .content_type = "application/json",
          .body = std::move(body),
          .headers = {{"Cache-Control", "no-store"}}};
}

web::Response status_document(const EndpointData& data) {
  return json(ok, status::status_json(status_now(data), version(), revision()));
}

// 200: the nodes may stop. 409: they must not. 503: unknown.
web::Response answer_to(const model::Answer& answer, const model::View& view) {
  const model::Outlook outlook = answer.foretold.outlook;
  const int status = outlook == model::Outlook::quorate ? ok
                     : outlook == model::Outlook::lost  ? conflict
                                                        : service_unavailable;
  return json(status, status::may_stop_json(answer, view));
}

// Answers for the nodes in the query, each given as node=NAME or node=ID. Without any, answers for
// this node.
web::Response may_stop(const EndpointData& data, std::string_view query) {
  std::vector<std::string> names;
  for (const auto& [name, value] : web::parse_query(query)) {
    if (name != "node") {
      return json(bad_request, status::may_stop_error("unknown parameter " + name +
                                                      ": use node=NAME or node=ID"));
    }
    names.push_back(value);
  }
  const auto snapshot = newest(data);
  const SteadyTime now = current_moment().steady;
  const model::View view{snapshot->state, now};
  const bool disk_fails = data.recorder != nullptr && data.recorder->storage(now).disk_fails();
  try {
    return answer_to(answer_about(view, names, now, {.disk_fails = disk_fails}), view);
  } catch (const model::NoSuchMember& error) {
    return json(web::not_found, status::may_stop_error(error.what()));
  }
}

web::Response report(const EndpointData& data) {
  if (data.recorder == nullptr) {
    return {.status = web::not_found,
            .body = "Nothing is stored: start the exporter with --storage.path.\n"};
  }
  status::Report report;
  try {
    data.recorder->read(into(report));
  } catch (const std::runtime_error& error) {
    return {.status = service_unavailable, .body = "No report: " + printable(error.what()) + ".\n"};
  }
  return {.body = report.text(), .headers = {{"Cache-Control", "no-store"}}};
}

// Cannot be guessed, and is different each time.
std::string fresh_nonce() {
  constexpr std::string_view digits = "0123456789abcdef";
  constexpr std::size_t length = 32;
  std::string nonce(length, '\0');
  if (getrandom(nonce.data(), length, 0) != static_cast<ssize_t>(length)) {
    throw std::system_error{errno, std::generic_category(), "getrandom"};
  }
  for (char& digit : nonce) {
    digit = digits[static_cast<unsigned char>(digit) % digits.size()];
  }
  return nonce;
}

web::Response page(std::string body, const std::string& nonce) {
  return {.content_type = "text/html; charset=utf-8",
          .body = std::move(body),
          .headers = {{"Cache-Control", "no-store"},
                      {"Content-Security-Policy", status::content_security_policy(nonce)},
                      {"Referrer-Policy", "no-referrer"}}};
}

web::Response front_page(const EndpointData& data, const std::string& telemetry_path) {
  const status::PageFrame frame{
      .nonce = fresh_nonce(), .version = std::string{version()}, .metrics_path = telemetry_path};
  const status::Status status = status_now(data);
  web::Response response = page(status::status_page(status, frame), frame.nonce);
  response.entity_tag = status::entity_tag(response.body);
  // The script needs the clock that all times on the page are based on. The Date header has only
  // whole seconds, and some proxies replace it.
  response.headers.emplace_back("Exporter-Time", rfc3339(status.now.system));
  return response;
}

web::Response runbook(const EndpointData& data) {
  const status::PageFrame frame{.nonce = fresh_nonce(), .version = std::string{version()}};
  return page(status::runbook_page(status_now(data), frame), frame.nonce);
}

}  // namespace

std::vector<web::Route> endpoints(const Options& options, const EndpointData& data,
                                  std::shared_ptr<exposition::Renderer> renderer) {
  const auto process = options.process ? std::make_shared<exposition::ProcessText>() : nullptr;
  return {
      {.path = options.telemetry_path,
       .handler =
           [&data, renderer = std::move(renderer), process](const web::Request& request) {
             return metrics(data, *renderer, process.get(), request);
           }},
      {.path = "/",
       .handler = [&data, path = options.telemetry_path](
                      const web::Request&) { return front_page(data, path); }},
      {.path = "/api/v1/status",
       .handler = [&data](const web::Request&) { return status_document(data); }},
      {.path = "/api/v1/may-stop",
       .handler = [&data](const web::Request& request) { return may_stop(data, request.query); }},
      {.path = "/api/v1/report", .handler = [&data](const web::Request&) { return report(data); }},
      {.path = "/runbook", .handler = [&data](const web::Request&) { return runbook(data); }},
      {.path = "/-/healthy",
       .handler = [](const web::Request&) { return web::Response{.body = "Healthy.\n"}; }},
      {.path = "/-/ready", .handler = [&data](const web::Request&) { return ready(data); }},
  };
}

}  // namespace corosync_exporter
