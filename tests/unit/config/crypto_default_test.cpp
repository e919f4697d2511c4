// SPDX-License-Identifier: Apache-2.0
// Edits of the encryption, judged with the default of the running corosync.
#include <gmock/gmock.h>

#include <optional>
#include <string>

#include "config/next_start.h"

namespace corosync_exporter::config::by_default {
namespace {

using ::testing::HasSubstr;

const std::string both = "crypto_cipher: aes256\ncrypto_hash: sha256";
const std::string neither = "crypto_cipher: none\ncrypto_hash: none";

struct Running {
  std::string lines{};
  std::optional<bool> encrypts{};  // by default, as its traffic has shown
  int nodes = 2;
};

Parsed parsed(const std::string& lines, int nodes) {
  std::string text = "totem {\nversion: 2\n" + lines + "\n}\nnodelist {\n";
  for (int node = 1; node <= nodes; ++node) {
    const std::string id = std::to_string(node);
    text.append("node {\nnodeid: " + id).append("\nring0_addr: 10.0.0." + id).append("\n}\n");
  }
  return parse(text + "}\n", Dialect::v3);
}

// The error and the changes.
std::string found(const Running& running, const std::string& lines, bool is_readable = true) {
  const InForce state = after_loading({.reloads_crypto = true, .has_seen_start = true},
                                      parsed(running.lines, running.nodes).keys);
  const File file = is_readable
                        ? File{.parsed = parsed(lines, running.nodes),
                               .hosts = {{"10.0.0.1", {"10.0.0.1"}}, {"10.0.0.2", {"10.0.0.2"}}}}
                        : File{.unreadable = "Permission denied"};
  const auto next = next_start_of(file, &state, {.encrypt_by_default = running.encrypts});
  return (next.error ? next.error->reason + "; " : "") + changes_of(next);
}

TEST(CryptoDefaultTest, ALineThatRepeatsAnEnforcedDefaultChangesNothing) {
  for (const Running& running :
       {Running{"", true}, Running{"crypto_cipher: aes256"}, Running{.nodes = 1}}) {
    for (const std::string& lines :
         {std::string{}, both, std::string{"secauth: on"}, std::string{"crypto_cipher: aes256"},
          std::string{"crypto_hash: sha256"}}) {
      EXPECT_EQ(found(running, lines), "") << running.lines << " to " << lines;
    }
    EXPECT_EQ(found(running, "", false), "") << running.lines;
  }
}

TEST(CryptoDefaultTest, SuchACorosyncRefusesEachFileWithoutEncryption) {
  const Running running{"", true};
  const std::string refused = " turns the encryption off, which this corosync requires";
  EXPECT_THAT(found(running, "secauth: off"), HasSubstr("totem.secauth" + refused));
  EXPECT_THAT(found(running, neither), HasSubstr("totem.crypto_cipher" + refused));
  EXPECT_THAT(found(running, "crypto_hash: none"), HasSubstr("totem.crypto_hash" + refused));
  EXPECT_THAT(found(running, "transport: udpu"), HasSubstr("must be knet"));
  EXPECT_EQ(found(running, "secauth: off\n" + both), "");
  EXPECT_EQ(found(running, "crypto_cipher: aes128"),
            R"(totem.crypto_cipher from "aes256" to "aes128")");
}

TEST(CryptoDefaultTest, AnyOtherClusterHasTheDefaultsOf31) {
  for (const Running& plain : {Running{"", false}, Running{}, Running{neither, true},
                               Running{.lines = neither, .nodes = 1}}) {
    EXPECT_EQ(found(plain, "secauth: off"), "");
    EXPECT_EQ(found(plain, ""), "");
    EXPECT_THAT(found(plain, "secauth: on"), HasSubstr(R"(from "none" to "aes256")"));
    EXPECT_THAT(found(plain, "crypto_cipher: aes256"), HasSubstr("needs a crypto_hash"));
  }
  for (const int nodes : {1, 2}) {
    EXPECT_THAT(found({.lines = both, .nodes = nodes}, ""), HasSubstr(R"("aes256" to "none")"));
  }
  EXPECT_EQ(found({.nodes = 1}, neither), "") << "nothing shows that it is refused";
}

}  // namespace
}  // namespace corosync_exporter::config::by_default
