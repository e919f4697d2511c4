// SPDX-License-Identifier: Apache-2.0
// tests/cluster/test_secrets.py searches each output of the program.
#include "config/secrets.h"

#include <gmock/gmock.h>

#include <array>
#include <cstddef>
#include <format>
#include <random>
#include <string>
#include <string_view>
#include <vector>

#include "config/known_keys.h"
#include "config/next_start.h"

namespace corosync_exporter::config {
namespace {

constexpr std::string_view secret_mark = "S3CRET";

std::vector<std::string> all_settings() {
  std::vector<std::string> keys = totem_keys();
  std::erase_if(keys, [](const std::string& key) { return key.starts_with("runtime."); });
  keys.append_range(compared_quorum_keys);
  keys.append_range(other_known_keys);
  for (const char* const field : compared_node_fields) {
    keys.push_back(node_prefix(1) + field);
  }
  keys.push_back(member_prefix(0) + "0");
  keys.emplace_back("quorum.device.heuristics.exec_ping");
  return keys;
}

// A value, a blank or a #, then more of these, punctuation and words, and a secret.
std::string slip(std::mt19937& random) {
  const auto one_of = [&](const auto& all) { return all.at(random() % all.size()); };
  constexpr std::array values{"nss", "1",        "3 1",     "lowest",   "beta",
                              "",    "10.0.0.2", "fd00::2", "/etc/key", "\"quoted\""};
  constexpr std::array separators{" ", "\t", "#", "\r", "\v", "\f", "\u00a0"};
  constexpr std::array others{"//", ";", ",", "/*", "<!--", "=", "(", "\"", "was", "key:", "-"};
  const std::string value = one_of(values);
  std::string text = value + (value.empty() ? "#" : one_of(separators));
  for (auto more = random() % 4; more > 0; --more) {
    text += random() % 2 == 0 ? one_of(separators) : one_of(others);
  }
  return std::format("{}{}{}", text, secret_mark, random());
}

// What the findings and may-stop may quote.
std::string texts_of(const model::NextStart& next) {
  std::string texts = next.unresolved + (next.error ? error_of(next) : "");
  for (const model::SettingChange& change : next.changes) {
    texts += change.setting + change.in_force.value_or("") + change.next.value_or("");
  }
  for (const model::ListedNode& node : next.nodes) {
    texts += node.name;
    for (const model::ListedLink& link : node.links) {
      texts += link.configured;
    }
  }
  const model::DeviceConfiguration device = next.device.value_or(model::DeviceConfiguration{});
  return texts + device.model + device.host + device.algorithm +
         next.listed_twice.value_or(model::ListedTwice{}).value;
}

TEST(SecretsTest, NoneShowsBehindAnyKnownSettingAfterAnySeparator) {
  const Keys plain{{"totem.version", "2"},          {"quorum.provider", "corosync_votequorum"},
                   {"quorum.device.model", "net"},  {"nodelist.local_node_pos", "0"},
                   {"nodelist.node.0.nodeid", "1"}, {"nodelist.node.0.ring0_addr", "10.0.0.1"},
                   {"nodelist.node.1.nodeid", "2"}, {"nodelist.node.1.ring0_addr", "10.0.0.2"}};
  const InForce state = after_loading({.has_seen_start = true}, plain);
  std::mt19937 random{1};  // NOLINT(cert-msc32-c,cert-msc51-cpp,bugprone-random-generator-seed)
  std::size_t with_a_cut = 0;
  for (const std::string& key : all_settings()) {
    for (int round = 0; round < 8; ++round) {
      const std::string value = slip(random);
      File file{.parsed = {.keys = plain}};
      file.parsed.keys[key] = concealed(key, value);
      for (const Address& address : addresses_in(file.parsed.keys)) {
        file.hosts[address.host] =
            address.key == key ? std::vector<std::string>{} : std::vector{address.host};
      }
      const std::string texts = texts_of(next_start_of(file, &state, {}));
      EXPECT_FALSE(texts.contains(secret_mark)) << key << ": " << texts;
      with_a_cut += texts.contains("…") ? 1U : 0U;
      // What corosync has loaded is stored in the same way.
      EXPECT_EQ(file.parsed.keys[key].contains(secret_mark), is_stored_whole(key))
          << key << ": " << value;
    }
  }
  EXPECT_GT(with_a_cut, all_settings().size());
}

TEST(SecretsTest, TheListOfTieBreakersAndTheNamesStayWhole) {
  const std::string list = "quorum.auto_tie_breaker_node";
  EXPECT_EQ(concealed(list, "3 1\t2"), "3 1\t2");
  EXPECT_EQ(concealed(list, "3 1 # 2"), "3 1 …");
  EXPECT_EQ(concealed(list, "1,3"), "1,3");
  EXPECT_EQ(concealed(list, "1 +3"), "1 +3");
  EXPECT_EQ(concealed(list, "lowest # 2"), "lowest …");
  EXPECT_EQ(concealed("totem.cluster_name", "our lab"), "our lab");
  EXPECT_EQ(concealed("nodelist.node.0.name", "rack 1"), "rack 1");
}

}  // namespace
}  // namespace corosync_exporter::config
