// SPDX-License-Identifier: Apache-2.0
#include "web/health.h"

#include <openssl/bio.h>
#include <sys/socket.h>
#include <sys/time.h>

#include <array>
#include <cerrno>
#include <memory>
#include <new>
#include <stdexcept>
#include <string_view>
#include <system_error>
#include <vector>

#include "base/descriptor.h"
#include "web/socket_address.h"

#if COROSYNC_EXPORTER_HAS_TLS
#include <openssl/err.h>
#include <openssl/ssl.h>
#endif

namespace corosync_exporter::web {
namespace {

// For each of the two attempts, HTTP and HTTPS.
constexpr timeval time_limit{.tv_sec = 2, .tv_usec = 0};

enum class Reply { healthy, unhealthy, closed };  // closed: the server sent no answer

Reply ask(BIO* connection) {
  constexpr std::string_view question = "GET /-/healthy HTTP/1.0\r\n\r\n";
  constexpr std::string_view answer = "HTTP/1.1 ";
  std::array<char, answer.size() + 1> begin{};
  const bool asked = BIO_write(connection, question.data(), static_cast<int>(question.size())) > 0;
  if (!asked || BIO_read(connection, begin.data(), static_cast<int>(begin.size())) <= 0) {
    const bool is_timeout = BIO_should_retry(connection);
    return is_timeout ? Reply::unhealthy : Reply::closed;
  }
  const bool is_answer = std::string_view{begin.data(), begin.size()}.starts_with(answer);
  const char kind = begin.back();  // the first digit of the status; 5: a server error
  return is_answer && kind >= '2' && kind <= '4' ? Reply::healthy : Reply::unhealthy;
}

Descriptor connect_to(const SocketAddress& address) {
  Descriptor socket{::socket(address.storage.ss_family, SOCK_STREAM | SOCK_CLOEXEC, 0)};
  for (const int limit : {SO_RCVTIMEO, SO_SNDTIMEO}) {
    setsockopt(socket.get(), SOL_SOCKET, limit, &time_limit, sizeof(time_limit));
  }
  if (connect(socket.get(), address.get(), address.length) != 0) {
    throw std::system_error(errno, std::system_category(), to_string(address.asked));
  }
  return socket;
}

using BioChain = std::unique_ptr<BIO, decltype(&BIO_free_all)>;

BioChain over(const Descriptor& socket) {
  BioChain connection{BIO_new_socket(socket.get(), BIO_NOCLOSE), BIO_free_all};
  return connection ? std::move(connection) : throw std::bad_alloc{};
}

Reply ask_by_http(const SocketAddress& address) {
  const Descriptor socket = connect_to(address);
  return ask(over(socket).get());
}

#if COROSYNC_EXPORTER_HAS_TLS

Reply ask_by_https(const SocketAddress& address) {
  const std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> context{SSL_CTX_new(TLS_client_method()),
                                                                  SSL_CTX_free};
  const Descriptor socket = connect_to(address);
  BioChain connection{BIO_new_ssl(context.get(), 1), BIO_free_all};
  if (!connection) {
    throw std::bad_alloc{};
  }
  BIO_push(connection.get(), over(socket).release());
  if (BIO_do_handshake(connection.get()) != 1) {
    // An alert comes from a working server, for example if it requires a certificate.
    const bool is_alert = ERR_GET_REASON(ERR_peek_last_error()) > SSL_AD_REASON_OFFSET;
    return is_alert ? Reply::healthy : Reply::unhealthy;
  }
  // With TLS 1.3, a server that requires a certificate closes after the client's handshake.
  return ask(connection.get()) == Reply::unhealthy ? Reply::unhealthy : Reply::healthy;
}

#else

Reply ask_by_https(const SocketAddress& /*address*/) { return Reply::unhealthy; }

#endif

}  // namespace

void check_health(std::span<const ListenAddress> addresses) {
  std::vector<ListenAddress> reachable{addresses.begin(), addresses.end()};
  for (ListenAddress& address : reachable) {
    if (address.host.empty()) {
      address.host = "127.0.0.1";
    }
  }
  for (const SocketAddress& address : resolve_all(reachable, true)) {
    // An HTTPS server closes the connection when it receives plain HTTP.
    Reply reply = ask_by_http(address);
    if (reply == Reply::closed) {
      reply = ask_by_https(address);
    }
    if (reply != Reply::healthy) {
      throw std::runtime_error(to_string(address.asked) + ": no exporter answers");
    }
  }
}

}  // namespace corosync_exporter::web
