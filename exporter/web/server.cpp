// SPDX-License-Identifier: Apache-2.0
#include "web/server.h"

#include <civetweb.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <csignal>
#include <future>
#include <optional>
#include <string_view>
#include <system_error>
#include <utility>

#include "base/mutex.h"
#include "web/access.h"
#include "web/answers.h"
#include "web/connections.h"
#include "web/gate.h"
#include "web/hooks.h"
#include "web/reuse.h"

namespace corosync_exporter::web {
namespace {

// How long the end of the server waits for answers in progress.
constexpr std::chrono::milliseconds last_answers{20};

// One network can occupy at most a third of the threads. More threads would need more memory: about
// 75 KiB each, once they were used. tests/benchmark/static_answer.cpp has the same number.
constexpr Connections::Limits limits{.of_one_network = 8, .threads = 24, .kept = 12, .all = 256};

constexpr int first_error = 400;  // the lowest status of an error

// How long to wait until the thread that accepts connections has started.
constexpr std::chrono::seconds start_limit{10};

bool civetweb_has_ipv6() { return mg_check_feature(MG_FEATURES_IPV6) != 0; }

std::string port_options(const std::vector<SocketAddress>& addresses, bool with_tls) {
  std::string options;
  for (const SocketAddress& address : addresses) {
    options += options.empty() ? "" : ",";
    options += numeric(address);
    options += with_tls ? "s" : "";
  }
  return options;
}

std::vector<std::uint16_t> ports_of(const mg_context* context) {
  constexpr std::size_t most = 64;
  std::array<mg_server_port, most> raw{};
  const int count = mg_get_server_ports(context, static_cast<int>(raw.size()), raw.data());
  std::vector<std::uint16_t> ports;
  for (const mg_server_port& port :
       std::span(raw).first(static_cast<std::size_t>(std::max(count, 0)))) {
    ports.push_back(static_cast<std::uint16_t>(port.port));
  }
  return ports;
}

using CivetwebPtr = std::unique_ptr<mg_context, decltype(&mg_stop)>;

// Threads that start while this object exists block all signals, and leave them to the thread that
// waits for signals.
class SignalsBlocked {
 public:
  SignalsBlocked() {
    sigset_t all;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before_);
  }
  ~SignalsBlocked() { pthread_sigmask(SIG_SETMASK, &before_, nullptr); }
  SignalsBlocked(const SignalsBlocked&) = delete;
  SignalsBlocked& operator=(const SignalsBlocked&) = delete;

 private:
  sigset_t before_{};
};

// Also true for a failed handshake, for which civetweb has no request.
bool is_about_client(const mg_connection* connection, std::string_view message) {
  return mg_get_request_info(connection) != nullptr || message.starts_with("sslize error") ||
         message.starts_with("SSL syscall error");
}

struct Target {
  std::string_view path;
  std::string_view query{};
};

// The path and the query of an absolute URI, or of "*".
Target target_of(std::string_view uri) {
  constexpr std::string_view before_host = "://";
  if (const auto scheme = uri.find(before_host); scheme != std::string_view::npos) {
    uri.remove_prefix(std::min(uri.size(), uri.find('/', scheme + before_host.size())));
    if (uri.empty()) {
      return {.path = "/"};
    }
  }
  const auto query = uri.find('?');
  return query == std::string_view::npos ? Target{uri}
                                         : Target{uri.substr(0, query), uri.substr(query + 1)};
}

// Why a client had to leave.
std::string_view reason_of(Phase phase) {
  switch (phase) {
    case Phase::asking:
      return "its request was incomplete";
    case Phase::reading:
      return "the client read its answer too slowly";
    case Phase::kept:
      break;
  }
  return "it was idle";
}

}  // namespace

// Runs civetweb, whose callbacks get this object as their context.
class Server::Core {
  // Initializes civetweb. Otherwise mg_start would guess from the ports whether to load OpenSSL.
  class Library {
   public:
    explicit Library(bool with_tls) {
      mg_init_library(with_tls ? MG_FEATURES_TLS : MG_FEATURES_DEFAULT);
    }
    ~Library() { mg_exit_library(); }
    Library(const Library&) = delete;
    Library& operator=(const Library&) = delete;
  };

 public:
  Core(const std::vector<SocketAddress>& resolved, std::vector<Route> routes,
       const LiveConfig& config, RequestCounter& counter, const Logger& logger)
      : library_(config.tls() != nullptr),
        routes_(std::move(routes), config, logger),
        config_(config),
        counter_(counter),
        logger_(logger),
        gate_(connections_,
              {.refused = [this](int descriptor,
                                 const std::string& address) { refuse(descriptor, address); },
               .left = [this](const Connections::Left& client) { had_to_leave(client); },
               .awaits_clients = [this] { retire_connections(); },
               .exhausted = [this](int error) { exhausted(error); },
               .not_deferred = [this](int error) { not_deferred(error); }}) {
    context_ = start(port_options(resolved, config.tls() != nullptr));
    const auto messages = end_of_start();
    if (!context_) {
      try_to_listen(resolved);  // throws the reason, which civetweb only logs
      throw CannotListen("cannot serve HTTP: " + (messages.empty() ? "" : messages.front()));
    }
    for (const std::string& message : messages) {
      logger_.warn("HTTP server", {{"message", message}});
    }
    // civetweb starts this thread last, and does not check whether it could.
    if (accepts_.get_future().wait_for(start_limit) != std::future_status::ready) {
      (void)context_.release();  // mg_stop would wait for that thread
      throw CannotListen("cannot serve HTTP: the thread that accepts connections does not start");
    }
  }

  // A civetweb thread that waits for a client checks only every two seconds whether to stop, unless
  // the client leaves. So this shuts down all connections, as if all clients left.
  ~Core() {
    config_.rules()->access->end();  // does not wait for bcrypt
    gate_.stop_listening();
    connections_.shut_down(SHUT_RD);  // requests that have arrived are still answered
    connections_.wait_until_none(last_answers);
    connections_.shut_down(SHUT_RDWR);  // also clients that do not read their answer
  }
  Core(const Core&) = delete;
  Core& operator=(const Core&) = delete;

  [[nodiscard]] std::vector<std::uint16_t> ports() const { return ports_of(context_.get()); }

  [[nodiscard]] std::optional<Running::Time> handling_since() const {
    return routes_.handling_since();
  }

 private:
  CivetwebPtr start(const std::string& ports) {
    mg_callbacks callbacks{};
    callbacks.init_thread = on_thread;
    callbacks.external_ssl_ctx = on_tls;
    callbacks.init_connection = on_http;
    callbacks.begin_request = on_request;
    callbacks.connection_close = on_close;
    callbacks.http_error = on_error;
    callbacks.log_message = on_message;
    const std::string threads = std::to_string(limits.threads);
    // Longer than an idle connection lasts, for a request that arrives just before its end.
    constexpr std::chrono::milliseconds last_request = Gate::longest_idle + std::chrono::seconds{2};
    const std::string keep = std::to_string(last_request.count());
    std::array options{"num_threads", threads.c_str(), "keep_alive_timeout_ms", keep.c_str(),
                       "request_timeout_ms", "2000", "max_request_size", "16384", "listen_backlog",
                       "4096", "listening_ports", ports.c_str(), "tcp_nodelay", "1",
                       "enable_keep_alive", "yes",
                       // Otherwise /metrics%00x would be read as /metrics.
                       "decode_url", "no",
                       // Otherwise http://host:port/metrics would get no answer.
                       "enable_auth_domain_check", "no", static_cast<const char*>(nullptr)};
    const SignalsBlocked blocked;
    use_gate(&gate_);
    CivetwebPtr context{mg_start(&callbacks, this, options.data()), mg_stop};
    use_gate(nullptr);
    return context;
  }

  std::vector<std::string> end_of_start() {
    const Lock lock{start_mutex_};
    serves_ = true;
    return std::exchange(start_messages_, {});
  }

  [[nodiscard]] Response answer(const mg_connection* connection, const Target& target) {
    const mg_request_info& request = *mg_get_request_info(connection);
    const auto header = [connection](const char* name) -> std::string_view {
      const char* value = mg_get_header(connection, name);
      return value == nullptr ? "" : value;
    };
    return routes_.answer({.method = request.request_method,
                           .path = target.path,
                           .query = target.query,
                           .authorization = header("Authorization"),
                           .accept_encoding = header("Accept-Encoding"),
                           .if_none_match = header("If-None-Match"),
                           .requested_with = header("X-Requested-With"),
                           .address = request.remote_addr},
                          std::chrono::steady_clock::now());
  }

  // Returns whether all of it was sent.
  bool send(mg_connection* connection, const Response& response, Then then) {
    const char* method = mg_get_request_info(connection)->request_method;  // null if it was invalid
    const std::string message = message_of(response, method == nullptr ? "" : method,
                                           std::chrono::system_clock::now(), then);
    connections_.begin_answer(Gate::served(), message.size());
    // A single write, so that the client does not wait for a second one.
    return mg_write(connection, message.data(), message.size()) == static_cast<int>(message.size());
  }

  // Returns the status of the answer. An error ends the connection, so that clients without a
  // password cannot keep one.
  int handle(mg_connection* connection) {
    const mg_request_info& request = *mg_get_request_info(connection);
    const char* query = request.query_string;
    const Response response =
        answer(connection, {request.local_uri_raw, query == nullptr ? "" : query});
    counter_.count(response.status);
    const int client = Gate::served();
    const bool keeps =
        response.status < first_error && may_ask_again(connection) && connections_.reserve(client);
    if (send(connection, response, keeps ? Then::keep : Then::close) && keeps) {
      connections_.keep(client);
    } else {
      mg_disable_connection_keep_alive(connection);
    }
    return response.status;
  }

  // Answers requests that civetweb does not pass to on_request(): their target is "*", or an
  // absolute URI whose port is not the server's own, for example behind NAT. civetweb only closes
  // the connection.
  void handle_unasked(mg_connection* connection) {
    const mg_request_info& request = *mg_get_request_info(connection);
    if (request.request_uri != nullptr && request.local_uri_raw == nullptr) {
      const Response response = answer(connection, target_of(request.request_uri));
      counter_.count(response.status);
      send(connection, response, Then::close);
    }
  }

  // Ends connections that began with older TLS settings or certificates.
  void retire_connections() {
    const std::uint64_t version = config_.tls_version();
    if (std::exchange(tls_version_, version) != version) {
      connections_.retire_all();
    }
  }

  void refuse(int descriptor, const std::string& address) {
    counter_.count(too_many_requests);
    if (refusals_.allows(std::chrono::steady_clock::now())) {
      logger_.warn("too many connections", {{"address", address},
                                            {"limit_of_an_address", limits.of_one_network},
                                            {"limit", limits.all}});
    }
    if (config_.tls() != nullptr) {
      return;  // before the handshake, the client would not understand an answer
    }
    const std::string message =
        message_of(error_response(too_many_requests), "", std::chrono::system_clock::now());
    ::send(descriptor, message.data(), message.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
  }

  void had_to_leave(const Connections::Left& client) {
    if (departures_.allows(std::chrono::steady_clock::now())) {
      logger_.warn("connection closed, because all threads were busy",
                   {{"address", client.address}, {"reason", reason_of(client.phase)}});
    }
  }

  void exhausted(int error) {
    if (exhaustions_.allows(std::chrono::steady_clock::now())) {
      logger_.error("cannot accept connections",
                    {{"reason", std::system_category().message(error)}});
    }
  }

  void not_deferred(int error) {
    logger_.warn("idle connections occupy threads",
                 {{"reason", std::system_category().message(error)}});
  }

  void hear(bool of_client, const char* message) {
    if (is_of_start(message)) {
      return;
    }
    if (of_client) {
      logger_.debug("HTTP client", {{"message", message}});
    } else if (messages_.allows(std::chrono::steady_clock::now())) {
      logger_.warn("HTTP server", {{"message", message}});
    }
  }

  // Whether the server is still starting. If so, keeps the message for end_of_start().
  bool is_of_start(const char* message) {
    const Lock lock{start_mutex_};
    if (!serves_) {
      start_messages_.emplace_back(message);
    }
    return !serves_;
  }

  // civetweb calls these on its threads. They must not throw, because its code is C.

  static Core& of(const mg_connection* connection) {
    return *static_cast<Core*>(mg_get_user_data(mg_get_context(connection)));
  }

  static void* on_thread(const mg_context* context, int type) noexcept {
    constexpr int accepting = 0;
    Core& core = *static_cast<Core*>(mg_get_user_data(context));
    use_gate(&core.gate_);
    if (type == accepting) {
      core.accepts_.set_value();
    }
    return nullptr;
  }

  static int on_tls(void** context, void* self) noexcept {
    *context = static_cast<Core*>(self)->config_.tls();
    return 1;  // civetweb neither sets up nor frees the context
  }

  static int on_request(mg_connection* connection) noexcept {
    try {
      return of(connection).handle(connection);
    } catch (...) {
      // Out of memory: the connection closes without an answer.
      mg_disable_connection_keep_alive(connection);
      return internal_error;
    }
  }

  // Marks connections whose request on_close() may use. For others, for example after a failed
  // handshake, civetweb still has the request of an earlier connection.
  static int on_http(const mg_connection* connection, void** state) noexcept {
    forget_former_client(connection);
    *state = &of(connection);
    return 0;
  }

  static void on_close(const mg_connection* connection) noexcept {
    if (mg_get_user_connection_data(connection) != nullptr) {
      try {
        // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast): it can still be written to
        of(connection).handle_unasked(const_cast<mg_connection*>(connection));
      } catch (...) {
        // Out of memory: the connection closes without an answer.
      }
    }
  }

  // Answers requests that civetweb itself refuses, before on_request().
  static int on_error(mg_connection* connection, int status, const char* /*message*/) noexcept {
    mg_set_user_connection_data(connection, nullptr);
    try {
      of(connection).counter_.count(status);
      of(connection).send(connection, error_response(status), Then::close);
    } catch (...) {
      // As above.
    }
    return 0;  // handled
  }

  static int on_message(const mg_connection* connection, const char* message) noexcept {
    try {
      of(connection).hear(is_about_client(connection, message), message);
    } catch (...) {
      // Out of memory: one message less.
    }
    return 1;  // handled
  }

  const Library library_;
  Routes routes_;
  const LiveConfig& config_;
  RequestCounter& counter_;
  const Logger& logger_;

  Mutex start_mutex_;
  bool serves_ GUARDED_BY(start_mutex_) = false;
  std::vector<std::string> start_messages_ GUARDED_BY(start_mutex_);

  std::promise<void> accepts_;
  std::uint64_t tls_version_ = 0;  // used only by the thread that accepts connections
  RateLimiter messages_{one_in_ten_seconds};
  RateLimiter refusals_{one_in_ten_seconds};
  RateLimiter departures_{one_in_ten_seconds};
  RateLimiter exhaustions_{one_in_ten_seconds};
  Connections connections_{limits};
  Gate gate_;

  CivetwebPtr context_{nullptr, mg_stop};  // last, so that its threads end first
};

Server::Server(std::span<const ListenAddress> addresses, std::vector<Route> routes,
               const LiveConfig& config, RequestCounter& counter, const Logger& logger) {
  const std::vector<SocketAddress> resolved = resolve_all(addresses, civetweb_has_ipv6());
  core_ = std::make_unique<Core>(resolved, std::move(routes), config, counter, logger);
  const auto actual_ports = ports();
  for (std::size_t i = 0; i < actual_ports.size(); ++i) {
    const std::string bound =
        to_string(ListenAddress{.host = numeric_host(resolved[i]), .port = actual_ports[i]});
    logger.info("listening", {{"address", bound}, {"tls", config.tls() != nullptr}});
    if (is_loopback_by_surprise(resolved[i])) {
      logger.warn("the name leads to loopback, which no other machine can reach; see /etc/hosts",
                  {{"name", resolved[i].asked.host}, {"address", bound}});
    }
  }
}

Server::~Server() = default;

std::vector<std::uint16_t> Server::ports() const { return core_->ports(); }

std::optional<Running::Time> Server::handling_since() const { return core_->handling_since(); }

}  // namespace corosync_exporter::web
