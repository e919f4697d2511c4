// SPDX-License-Identifier: Apache-2.0
#include "web/tls.h"

#include <arpa/inet.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <exception>
#include <new>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace corosync_exporter::web {
namespace {

template <auto free>
struct Free {
  template <typename T>
  void operator()(T* object) const noexcept {
    free(object);
  }
};
template <typename T, auto free>
using Owner = std::unique_ptr<T, Free<free>>;

using BioPtr = Owner<BIO, BIO_free>;
using CertificatePtr = Owner<X509, X509_free>;
using KeyPtr = Owner<EVP_PKEY, EVP_PKEY_free>;
using NamesPtr = Owner<GENERAL_NAMES, GENERAL_NAMES_free>;
using ContextPtr = std::shared_ptr<SSL_CTX>;

// Settings for which OpenSSL's context has no fields. The context owns them, and handshakes in
// progress keep the context alive.
struct Details {
  bool verifies_chain = false;
  std::vector<std::string> allowed_sans;
  std::string groups;  // in OpenSSL's names
};

void free_details(void* /*context*/, void* details, CRYPTO_EX_DATA* /*data*/, int /*index*/,
                  long /*number*/, void* /*argument*/) noexcept {
  const std::unique_ptr<Details> freed{static_cast<Details*>(details)};
}

int details_index() {
  static const int index = SSL_CTX_get_ex_new_index(0, nullptr, nullptr, nullptr, free_details);
  return index;
}

Details& details_of(SSL_CTX* context) {
  return *static_cast<Details*>(SSL_CTX_get_ex_data(context, details_index()));
}

// --- errors ---------------------------------------------------------------------------------

// Removes the errors that OpenSSL adds to the thread's queue, so that its next user does not find
// them.
class QueueKept {
 public:
  QueueKept() { ERR_set_mark(); }
  ~QueueKept() { ERR_pop_to_mark(); }
  QueueKept(const QueueKept&) = delete;
  QueueKept& operator=(const QueueKept&) = delete;
};

std::string reason() {
  const char* text = ERR_reason_error_string(ERR_peek_last_error());
  return text == nullptr ? "OpenSSL does not say why" : text;
}

// A setting with certificates or a key in PEM format.
struct Pem {
  std::string setting;
  const std::string& path;  // empty: `text` is used
  const std::string& text;
};

Pem pem_of(const std::string& setting, const std::string& path, const std::string& text) {
  const bool is_inline = path.empty() && !text.empty();
  return {.setting = is_inline ? setting : setting + "_file", .path = path, .text = text};
}

[[noreturn]] void refuse(const std::string& what, const std::string& why) {
  throw TlsError(what + ": " + why);
}

// A path that leads to no file may be the key itself, or its password.
[[noreturn]] void refuse(const Pem& pem, const std::string& why) {
  const bool exists = ::access(pem.path.c_str(), F_OK) == 0;
  refuse(exists ? pem.setting + " " + pem.path : pem.setting, why);
}

// By its place in the list, and not by its text.
[[noreturn]] void refuse_entry(const std::string& setting, const std::vector<std::string>& list,
                               const std::string& entry) {
  const auto number = std::ranges::find(list, entry) - list.begin() + 1;
  refuse(setting, "entry " + std::to_string(number) + " is unknown");
}

// For calls that fail only if there is no memory.
template <typename T>
T check(T result) {
  if (!result) {
    throw std::bad_alloc{};
  }
  return result;
}

// --- files ----------------------------------------------------------------------------------

BioPtr open(const Pem& pem) {
  if (pem.path.empty()) {
    return check(BioPtr{BIO_new_mem_buf(pem.text.data(), static_cast<int>(pem.text.size()))});
  }
  struct stat status {};
  if (::stat(pem.path.c_str(), &status) == 0 && !S_ISREG(status.st_mode)) {
    refuse(pem, "is not a regular file");  // opening a pipe could wait forever
  }
  BioPtr bio{BIO_new_file(pem.path.c_str(), "re")};
  if (!bio) {
    refuse(pem, std::system_category().message(errno));  // of fopen; OpenSSL preserves it
  }
  return bio;
}

// Changes if the file is replaced or written to. Empty if there is no file.
std::string stamp(const std::string& path) {
  struct stat file {};
  if (::stat(path.c_str(), &file) != 0) {
    return "";
  }
  const auto time = [](const timespec& at) {
    return " " + std::to_string(at.tv_sec) + "." + std::to_string(at.tv_nsec);
  };
  return std::to_string(file.st_dev) + " " + std::to_string(file.st_ino) + " " +
         std::to_string(file.st_size) + time(file.st_mtim) + time(file.st_ctim);
}

std::string stamps(const TlsSettings& settings) {
  return stamp(settings.cert_file) + "," + stamp(settings.key_file) + "," +
         stamp(settings.client_ca_file);
}

std::vector<CertificatePtr> read_certificates(const Pem& pem) {
  const BioPtr bio = open(pem);
  std::vector<CertificatePtr> certificates;
  while (CertificatePtr certificate{PEM_read_bio_X509(bio.get(), nullptr, nullptr, nullptr)}) {
    certificates.push_back(std::move(certificate));
  }
  // OpenSSL also reports the end of the file as an error.
  const auto error = ERR_peek_last_error();
  if (ERR_GET_LIB(error) != ERR_LIB_PEM || ERR_GET_REASON(error) != PEM_R_NO_START_LINE) {
    refuse(pem, "cannot be read: " + reason());
  }
  if (certificates.empty()) {
    refuse(pem, "contains no certificate in PEM format");
  }
  return certificates;
}

KeyPtr read_key(const Pem& pem) {
  const BioPtr bio = open(pem);
  bool encrypted = false;
  // Without this callback, OpenSSL would ask on the terminal.
  const auto no_password = [](char* /*buffer*/, int /*size*/, int /*writing*/, void* asked) {
    *static_cast<bool*>(asked) = true;
    return -1;
  };
  KeyPtr key{PEM_read_bio_PrivateKey(bio.get(), nullptr, no_password, &encrypted)};
  if (encrypted) {
    refuse(pem, "is encrypted, and the exporter cannot ask for a password");
  }
  if (!key) {
    refuse(pem, "contains no private key in PEM format: " + reason());
  }
  return key;
}

// --- from settings to a context -------------------------------------------------------------

ContextPtr new_context() {
  ContextPtr context{check(SSL_CTX_new(TLS_server_method())), SSL_CTX_free};
  auto details = std::make_unique<Details>();
  check(SSL_CTX_set_ex_data(context.get(), details_index(), details.get()));
  (void)details.release();
  // A resumed session would skip the check of the client's certificate against the current
  // settings.
  SSL_CTX_set_session_cache_mode(context.get(), SSL_SESS_CACHE_OFF);
  SSL_CTX_set_num_tickets(context.get(), 0);
  // Otherwise, a client that keeps sending requests for new keys would hold a thread for as long.
  SSL_CTX_clear_mode(context.get(), SSL_MODE_AUTO_RETRY);
  // SSL_OP_IGNORE_UNEXPECTED_EOF: a connection may end without TLS's closing message, because each
  // request marks its own end. Without this option, an idle client would get an error alert when
  // the server ends its connection.
  SSL_CTX_set_options(context.get(), SSL_OP_NO_TICKET | SSL_OP_NO_RENEGOTIATION |
                                         SSL_OP_NO_COMPRESSION | SSL_OP_IGNORE_UNEXPECTED_EOF);
  return context;
}

void set_versions(SSL_CTX* context, const TlsSettings& settings) {
  SSL_CTX_set_min_proto_version(context, static_cast<int>(settings.min_version));
  SSL_CTX_set_max_proto_version(context, static_cast<int>(settings.max_version));
  if (settings.min_version < TlsVersion::tls12) {
    // TLS 1.0 and 1.1 sign with SHA-1, which OpenSSL 3 allows only on this level.
    SSL_CTX_set_security_level(context, 0);
  }
}

void set_certificate(SSL_CTX* context, const TlsSettings& settings) {
  const Pem cert_pem = pem_of("cert", settings.cert_file, settings.cert);
  const Pem key_pem = pem_of("key", settings.key_file, settings.key);
  const auto chain = read_certificates(cert_pem);
  const KeyPtr key = read_key(key_pem);
  if (X509_check_private_key(chain.front().get(), key.get()) != 1) {
    refuse(key_pem, "is not the key of the first certificate in " +
                        (cert_pem.path.empty() ? cert_pem.setting : cert_pem.path));
  }
  for (const CertificatePtr& certificate : chain) {
    const bool taken = certificate == chain.front()
                           ? SSL_CTX_use_certificate(context, certificate.get()) == 1
                           : SSL_CTX_add1_chain_cert(context, certificate.get()) == 1;
    if (!taken) {
      refuse(cert_pem, reason());
    }
  }
  if (SSL_CTX_use_PrivateKey(context, key.get()) != 1) {
    refuse(key_pem, reason());
  }
}

// OpenSSL's ciphers for TLS 1.2 and earlier, and the fixed ones of TLS 1.3, with their names in the
// standards, which Go uses too. Without DHE, which needs parameters of its own; Go does not have
// it.
std::vector<std::pair<std::string_view, const SSL_CIPHER*>> known_ciphers() {
  const ContextPtr all{check(SSL_CTX_new(TLS_server_method())), SSL_CTX_free};
  SSL_CTX_set_security_level(all.get(), 0);
  check(SSL_CTX_set_cipher_list(all.get(), "ALL:!aNULL:!PSK:!SRP:!kDHE"));
  const STACK_OF(SSL_CIPHER)* ciphers = SSL_CTX_get_ciphers(all.get());
  std::vector<std::pair<std::string_view, const SSL_CIPHER*>> known;
  for (int i = 0; i < sk_SSL_CIPHER_num(ciphers); ++i) {
    const SSL_CIPHER* cipher = sk_SSL_CIPHER_value(ciphers, i);
    known.emplace_back(SSL_CIPHER_standard_name(cipher), cipher);
  }
  return known;
}

// Of the system's default ciphers, those with forward secrecy: Go has no others by default.
std::string default_ciphers(SSL_CTX* context) {
  const STACK_OF(SSL_CIPHER)* ciphers = SSL_CTX_get_ciphers(context);
  std::string list;
  for (int i = 0; i < sk_SSL_CIPHER_num(ciphers); ++i) {
    const SSL_CIPHER* cipher = sk_SSL_CIPHER_value(ciphers, i);
    if (SSL_CIPHER_get_kx_nid(cipher) == NID_kx_ecdhe) {
      list += SSL_CIPHER_get_name(cipher) + std::string{":"};
    }
  }
  return list;
}

void set_ciphers(SSL_CTX* context, const TlsSettings& settings) {
  if (settings.prefer_server_cipher_suites) {
    SSL_CTX_set_options(context, SSL_OP_CIPHER_SERVER_PREFERENCE);
  }
  if (settings.cipher_suites.empty()) {
    check(SSL_CTX_set_cipher_list(context, default_ciphers(context).c_str()));
    return;
  }
  const auto known = known_ciphers();
  std::string list;
  for (const std::string& name : settings.cipher_suites) {
    const auto found =
        std::ranges::find(known, name, &std::pair<std::string_view, const SSL_CIPHER*>::first);
    if (found == known.end()) {
      refuse_entry("cipher_suites", settings.cipher_suites, name);
    }
    if (SSL_CIPHER_get_version(found->second) != std::string_view("TLSv1.3")) {
      list += (list.empty() ? "" : ":") + std::string(SSL_CIPHER_get_name(found->second));
    }
  }
  if (!list.empty()) {
    check(SSL_CTX_set_cipher_list(context, list.c_str()));
  } else if (settings.max_version == TlsVersion::tls13) {
    SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION);  // older versions have no cipher left
  } else {
    refuse("cipher_suites", "are all of TLS 1.3, which is above max_version");
  }
}

// Up to TLS 1.2, each cipher suite needs one kind of key. Those for ECDSA also accept EdDSA.
void check_ciphers_fit_key(SSL_CTX* context, const TlsSettings& settings) {
  if (settings.max_version == TlsVersion::tls13) {
    return;
  }
  const EVP_PKEY* const key = SSL_CTX_get0_privatekey(context);
  const bool is_rsa = EVP_PKEY_is_a(key, "RSA") == 1 || EVP_PKEY_is_a(key, "RSA-PSS") == 1;
  const STACK_OF(SSL_CIPHER)* ciphers = SSL_CTX_get_ciphers(context);
  for (int i = 0; i < sk_SSL_CIPHER_num(ciphers); ++i) {
    const int kind = SSL_CIPHER_get_auth_nid(sk_SSL_CIPHER_value(ciphers, i));
    if (kind == (is_rsa ? NID_auth_rsa : NID_auth_ecdsa)) {
      return;
    }
  }
  refuse("cipher_suites", std::string{"the certificate needs one with "} +
                              (is_rsa ? "RSA" : "ECDSA") + " in its name");
}

void set_groups(SSL_CTX* context, const TlsSettings& settings) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 4> known{
      {{"CurveP256", "P-256"},
       {"CurveP384", "P-384"},
       {"CurveP521", "P-521"},
       {"X25519", "X25519"}}};
  std::string& groups = details_of(context).groups;
  for (const std::string& name : settings.curve_preferences) {
    const auto* const found =
        std::ranges::find(known, name, &std::pair<std::string_view, std::string_view>::first);
    if (found == known.end()) {
      refuse_entry("curve_preferences", settings.curve_preferences, name);
    }
    if (!groups.contains(found->second)) {  // OpenSSL 3.0 accepts no duplicates
      groups += (groups.empty() ? "" : ":") + std::string(found->second);
    }
  }
  if (!groups.empty()) {
    if (SSL_CTX_set1_groups_list(context, groups.c_str()) != 1) {
      refuse("curve_preferences", "OpenSSL cannot use " + groups);
    }
    return;
  }
  // Go's default, as far as OpenSSL has it. OpenSSL's own also has finite fields: up to
  // version 3.4, a client could choose ffdhe8192, with which a handshake costs 0.1 s of CPU time.
  for (const char* const group : {"X25519MLKEM768", "X25519", "P-256", "P-384", "P-521"}) {
    if (SSL_CTX_set1_groups_list(context, group) == 1) {
      groups += (groups.empty() ? "" : ":") + std::string{group};
    }
  }
}

// --- client certificates --------------------------------------------------------------------

std::string text_of(const ASN1_STRING* string) {
  return {reinterpret_cast<const char*>(ASN1_STRING_get0_data(string)),
          static_cast<std::size_t>(ASN1_STRING_length(string))};
}

std::string address_of(const ASN1_OCTET_STRING* bytes) {
  constexpr int ipv6_length = 16;
  std::array<char, INET6_ADDRSTRLEN> text{};
  const int length = ASN1_STRING_length(bytes);
  if (length != 4 && length != ipv6_length) {
    return "";
  }
  inet_ntop(length == 4 ? AF_INET : AF_INET6, ASN1_STRING_get0_data(bytes), text.data(),
            text.size());
  return text.data();
}

bool is_allowed(const X509* certificate, const std::vector<std::string>& allowed) {
  const NamesPtr names{static_cast<GENERAL_NAMES*>(
      X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr))};
  for (int i = 0; i < sk_GENERAL_NAME_num(names.get()); ++i) {  // -1 if there are no names
    int kind = 0;
    const void* value = GENERAL_NAME_get0_value(sk_GENERAL_NAME_value(names.get(), i), &kind);
    std::string name;
    if (kind == GEN_DNS || kind == GEN_EMAIL || kind == GEN_URI) {
      name = text_of(static_cast<const ASN1_STRING*>(value));
    } else if (kind == GEN_IPADD) {
      name = address_of(static_cast<const ASN1_OCTET_STRING*>(value));
    }
    if (!name.empty() && std::ranges::contains(allowed, name)) {
      return true;
    }
  }
  return false;
}

// Decides whether a client's certificate is accepted. OpenSSL calls it in place of its own check.
int on_client_certificate(X509_STORE_CTX* shown, void* raw_details) noexcept {
  const auto& details = *static_cast<const Details*>(raw_details);
  try {
    if (details.verifies_chain && X509_verify_cert(shown) != 1) {
      return 0;
    }
    if (details.allowed_sans.empty() ||
        is_allowed(X509_STORE_CTX_get0_cert(shown), details.allowed_sans)) {
      return 1;
    }
  } catch (const std::exception&) {
    // Out of memory: not allowed.
  }
  X509_STORE_CTX_set_error(shown, X509_V_ERR_APPLICATION_VERIFICATION);
  return 0;
}

void trust(SSL_CTX* context, const TlsSettings& settings) {
  X509_STORE* store = SSL_CTX_get_cert_store(context);
  if (!settings.has_client_ca()) {
    check(SSL_CTX_set_default_verify_paths(context));  // the system's CAs, as in Go
    return;
  }
  for (const CertificatePtr& ca :
       read_certificates(pem_of("client_ca", settings.client_ca_file, settings.client_ca))) {
    check(X509_STORE_add_cert(store, ca.get()));
    check(SSL_CTX_add_client_CA(context, ca.get()));  // tells clients which certificate to send
  }
  // Trusts all certificates of client_ca, also intermediate ones, as Go does.
  X509_STORE_set_flags(store, X509_V_FLAG_PARTIAL_CHAIN);
}

void set_client_auth(SSL_CTX* context, const TlsSettings& settings) {
  using enum ClientAuth;
  const ClientAuth auth = settings.client_auth;
  Details& details = details_of(context);
  details.verifies_chain = auth == verify_if_given || auth == require_and_verify;
  details.allowed_sans = settings.client_allowed_sans;
  if (auth == none) {
    return;
  }
  // A client without a certificate has no allowed name either.
  const bool required =
      auth == require_any || auth == require_and_verify || !details.allowed_sans.empty();
  SSL_CTX_set_verify(context, SSL_VERIFY_PEER | (required ? SSL_VERIFY_FAIL_IF_NO_PEER_CERT : 0),
                     nullptr);
  SSL_CTX_set_cert_verify_callback(context, on_client_certificate, &details);
  if (details.verifies_chain || settings.has_client_ca()) {
    trust(context, settings);
  }
}

ContextPtr load(const TlsSettings& settings) {
  const QueueKept kept;
  ContextPtr context = new_context();
  set_versions(context.get(), settings);
  set_ciphers(context.get(), settings);
  set_groups(context.get(), settings);
  set_certificate(context.get(), settings);
  check_ciphers_fit_key(context.get(), settings);
  set_client_auth(context.get(), settings);
  return context;
}

// All handshakes begin with this context, which refuses nothing yet.
ContextPtr new_base() {
  ContextPtr context = new_context();
  SSL_CTX_set_min_proto_version(context.get(), TLS1_VERSION);
  SSL_CTX_set_max_proto_version(context.get(), TLS1_3_VERSION);
  return context;
}

// Switches a connection to another context. SSL_set_SSL_CTX covers the certificate, ciphers,
// security level, trusted CAs and on_client_certificate(). The connection has copies of all other
// settings from its first context, so they are set here.
bool apply(SSL_CTX* context, SSL* connection) {
  const std::string& groups = details_of(context).groups;
  SSL_set_options(connection, SSL_CTX_get_options(context));
  SSL_set_verify(connection, SSL_CTX_get_verify_mode(context), nullptr);
  return SSL_set_SSL_CTX(connection, context) != nullptr &&
         SSL_set_min_proto_version(connection,
                                   static_cast<int>(SSL_CTX_get_min_proto_version(context))) == 1 &&
         SSL_set_max_proto_version(connection,
                                   static_cast<int>(SSL_CTX_get_max_proto_version(context))) == 1 &&
         SSL_set1_groups_list(connection, groups.c_str()) == 1;
}

}  // namespace

TlsContext::TlsContext(const TlsSettings& settings)
    : base_(new_base()),
      loaded_(settings),
      loaded_files_(stamps(settings)),
      newest_(load(settings)) {
  SSL_CTX_set_client_hello_cb(base_.get(), on_client_hello, this);
}

TlsContext::~TlsContext() = default;

bool TlsContext::reload(const TlsSettings& settings) {
  const Lock one_at_a_time{reloading_};
  // Taken before the files are read: if a file changes meanwhile, the next reload reads it again.
  std::string files = stamps(settings);
  if (files == loaded_files_ && settings == loaded_) {
    return false;
  }
  ContextPtr context = load(settings);
  loaded_ = settings;
  loaded_files_ = std::move(files);
  const Lock lock{mutex_};
  newest_.swap(context);
  return true;
}

int TlsContext::on_client_hello(SSL* connection, int* alert, void* self) noexcept {
  TlsContext& tls = *static_cast<TlsContext*>(self);
  ContextPtr newest;
  {
    const Lock lock{tls.mutex_};
    newest = tls.newest_;
  }
  if (!apply(newest.get(), connection)) {
    *alert = SSL_AD_INTERNAL_ERROR;
    return SSL_CLIENT_HELLO_ERROR;
  }
  return SSL_CLIENT_HELLO_SUCCESS;
}

}  // namespace corosync_exporter::web
