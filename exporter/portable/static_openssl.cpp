// SPDX-License-Identifier: Apache-2.0
// Prepares the OpenSSL that is linked into the portable program, before main. It was built for
// Debian, and would look for its files in Debian's places.
#include <openssl/crypto.h>
#include <unistd.h>

#include <cstdlib>
#include <initializer_list>

namespace {

// For client certificates without client_ca_file. As in Go, SSL_CERT_FILE names another file.
void use_certificate_authorities_of_node() {
  for (const char* bundle : {
           "/etc/ssl/certs/ca-certificates.crt",                 // Debian, Ubuntu
           "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",  // RHEL
           "/etc/ssl/ca-bundle.pem",                             // SUSE
       }) {
    if (access(bundle, R_OK) == 0) {
      setenv("SSL_CERT_FILE", bundle, 0);  // NOLINT(concurrency-mt-unsafe): there is one thread yet
      return;
    }
  }
}

[[gnu::constructor]] void prepare_openssl() {
  // The node's openssl.cnf is for the node's OpenSSL, and may name its modules and its options.
  OPENSSL_init_crypto(OPENSSL_INIT_NO_LOAD_CONFIG, nullptr);
  use_certificate_authorities_of_node();
}

}  // namespace
