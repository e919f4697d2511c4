// SPDX-License-Identifier: Apache-2.0
#include "web/web_config.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cmath>
#include <fstream>
#include <functional>
#include <initializer_list>
#include <limits>
#include <system_error>

#include "base/parse_number.h"
#include "web/bcrypt.h"
#include "web/strict_yaml.h"

namespace corosync_exporter::web {
namespace {

using Kind = YamlNode::Kind;

constexpr std::size_t largest_file = std::size_t{1} << 20U;

// A check takes 1 s at cost 14, and about 15 s at cost 18, which is as long as any scrape waits.
constexpr int slow_cost = 15;
constexpr int highest_usable_cost = 18;

// ---- Values ------------------------------------------------------------------------------------

// A value and its dotted path. The path has only our own words, because a key that we do not know
// may be a secret, as in `basic_auth_users: {name:password}`. The line shows the rest.
struct Field {
  const YamlNode& node;
  std::string path;

  [[noreturn]] void refuse(const std::string& complaint) const {
    throw YamlError(node.line, path.empty() ? complaint : path + ": " + complaint);
  }
};

std::string dotted(const std::string& path, std::string_view key) {
  return (path.empty() ? path : path + ".") + std::string{key};
}

template <typename Value>
struct Named {
  std::string_view name;
  Value value;
};

template <typename Choices>
std::string names_of(const Choices& choices) {
  std::string names;
  for (const auto& choice : choices) {
    names += (names.empty() ? "" : ", ") + std::string{choice.name};
  }
  return names;
}

// Numbers and words like `yes` are also strings, if a string is expected. Empty if there is no
// value.
std::string text_of(const Field& field) {
  if (field.node.kind == Kind::list || field.node.kind == Kind::mapping) {
    field.refuse("must be a string");
  }
  return field.node.text;
}

template <typename Value, std::size_t count>
Value choice_of(const Field& field, const std::array<Named<Value>, count>& choices) {
  const std::string text = text_of(field);
  const auto* const found = std::ranges::find(choices, text, &Named<Value>::name);
  if (found == choices.end()) {
    field.refuse("must be one of " + names_of(choices));
  }
  return found->value;
}

// Accepts the words of YAML 1.1, as the toolkit does. In quotes they are strings, not booleans.
bool bool_of(const Field& field) {
  const auto is = [&](std::initializer_list<std::string_view> words) {
    return std::ranges::contains(words, field.node.text);
  };
  if (field.node.kind == Kind::plain) {
    if (is({"true", "True", "TRUE", "yes", "Yes", "YES", "y", "Y", "on", "On", "ON"})) {
      return true;
    }
    if (is({"false", "False", "FALSE", "no", "No", "NO", "n", "N", "off", "Off", "OFF"})) {
      return false;
    }
  }
  field.refuse("must be true or false");
}

// Accepts only decimal numbers: some parsers read 010 as 8, others as 10.
unsigned count_of(const Field& field) {
  const std::string_view text = field.node.text;
  const auto number = parse_number<unsigned>(text);
  const bool is_octal = text.size() > 1 && text.starts_with('0');
  if (field.node.kind != Kind::plain || !number || is_octal) {
    field.refuse("must be a whole number from 0 to " +
                 std::to_string(std::numeric_limits<unsigned>::max()));
  }
  return *number;
}

std::vector<std::string> texts_of(const Field& field) {
  if (field.node.kind == Kind::null) {
    return {};
  }
  if (field.node.kind != Kind::list) {
    field.refuse("must be a list");
  }
  std::vector<std::string> texts;
  for (const YamlNode& item : field.node.children) {
    const Field entry{.node = item, .path = field.path};
    texts.push_back(text_of(entry));
    if (texts.back().empty()) {
      entry.refuse("has an empty entry");
    }
  }
  return texts;
}

// Reads Go's notation: 1h30m, 0.5s, 100ms. Refuses a number without a unit, except 0: it would mean
// nanoseconds.
std::chrono::nanoseconds duration_of(const Field& field) {
  constexpr std::array units{Named<double>{"ns", 1.},       Named<double>{"us", 1e3},
                             Named<double>{"\u00b5s", 1e3}, Named<double>{"\u03bcs", 1e3},
                             Named<double>{"ms", 1e6},      Named<double>{"s", 1e9},
                             Named<double>{"m", 60 * 1e9},  Named<double>{"h", 3600 * 1e9}};
  constexpr double longest = 100. * 365 * 24 * 3600 * 1e9;
  const std::string text = text_of(field);
  std::string_view rest = text;
  if (rest == "0") {
    return {};
  }
  if (rest.starts_with('+')) {
    rest.remove_prefix(1);
  }
  const auto refuse = [&] { field.refuse("must be a duration such as 5s, 100ms or 1m30s, or 0"); };
  double sum = 0;
  do {
    const std::string_view number = rest.substr(0, rest.find_first_not_of("0123456789."));
    rest.remove_prefix(number.size());
    const std::string_view unit = rest.substr(0, rest.find_first_of("0123456789."));
    rest.remove_prefix(unit.size());
    const auto value = parse_number<double>(number, std::chars_format::fixed);
    const auto* const known = std::ranges::find(units, unit, &Named<double>::name);
    if (!value || known == units.end()) {
      refuse();
    }
    sum += *value * known->value;
  } while (!rest.empty());
  if (sum > longest) {
    field.refuse("is longer than a hundred years");
  }
  return std::chrono::nanoseconds{std::llround(sum)};
}

// ---- Sections ----------------------------------------------------------------------------------

struct Known {
  std::string_view name;
  std::function<void(const Field&)> read;
};

// Whether the section contains anything.
bool is_section(const Field& field) {
  if (field.node.kind != Kind::mapping && field.node.kind != Kind::null) {
    field.refuse("must contain keys and values");
  }
  return !field.node.children.empty();
}

// The row that has the key of this child of the section.
template <typename Rows>
const auto& row_of(const Field& section, const YamlNode& child, const Rows& rows) {
  const auto found = std::ranges::find(rows, child.key, &Rows::value_type::name);
  if (found == rows.end()) {
    Field{.node = child, .path = section.path}.refuse("this key must be one of " + names_of(rows));
  }
  return *found;
}

void read_section(const Field& section, const std::vector<Known>& known) {
  for (const YamlNode& node : section.node.children) {
    const Known& row = row_of(section, node, known);
    row.read({.node = node, .path = dotted(section.path, row.name)});
  }
}

// The key in this section. If it is missing, the section itself, with the path of the key.
Field key_in(const Field& section, const std::string& key) {
  const auto found = std::ranges::find(section.node.children, key, &YamlNode::key);
  return {.node = found == section.node.children.end() ? section.node : *found,
          .path = dotted(section.path, key)};
}

constexpr std::array tls_versions{
    Named<TlsVersion>{"TLS10", TlsVersion::tls10}, Named<TlsVersion>{"TLS11", TlsVersion::tls11},
    Named<TlsVersion>{"TLS12", TlsVersion::tls12}, Named<TlsVersion>{"TLS13", TlsVersion::tls13}};

constexpr std::array client_auths{
    Named<ClientAuth>{"NoClientCert", ClientAuth::none},
    Named<ClientAuth>{"RequestClientCert", ClientAuth::request},
    Named<ClientAuth>{"RequireAnyClientCert", ClientAuth::require_any},
    Named<ClientAuth>{"RequireClientCert", ClientAuth::require_any},  // the toolkit's older name
    Named<ClientAuth>{"VerifyClientCertIfGiven", ClientAuth::verify_if_given},
    Named<ClientAuth>{"RequireAndVerifyClientCert", ClientAuth::require_and_verify}};

ClientAuth client_auth_of(const Field& field) {
  return text_of(field).empty() ? ClientAuth::none : choice_of(field, client_auths);
}

struct ConfigurableHeader {
  std::string_view name;
  std::array<std::string_view, 2> values{};  // the valid ones; empty: any value
};

constexpr std::array configurable_headers{
    ConfigurableHeader{"Content-Security-Policy"}, ConfigurableHeader{"Strict-Transport-Security"},
    ConfigurableHeader{"X-XSS-Protection"},
    ConfigurableHeader{"X-Content-Type-Options", {"nosniff"}},
    ConfigurableHeader{"X-Frame-Options", {"deny", "sameorigin"}}};

// Joins the lines of a value, as Go does when it sends a header.
std::string header_value_of(const Field& field) {
  std::string value = text_of(field);
  std::ranges::replace_if(
      value, [](char c) { return c == '\n' || c == '\r'; }, ' ');
  const auto first = value.find_first_not_of(" \t");
  const auto last = value.find_last_not_of(" \t");
  return first == std::string::npos ? "" : value.substr(first, last - first + 1);
}

class Reader {
 public:
  explicit Reader(std::filesystem::path directory) : directory_(std::move(directory)) {}

  WebConfig read(const YamlNode& root) {
    const Field file{.node = root, .path = ""};
    if (is_section(file)) {
      read_section(file, {{"tls_server_config", [&](const Field& field) { read_tls(field); }},
                          {"http_server_config", [&](const Field& field) { read_http(field); }},
                          {"basic_auth_users", [&](const Field& field) { read_users(field); }},
                          {"rate_limit", [&](const Field& field) { read_rate_limit(field); }}});
    }
    if (!config_.users.empty() && !config_.tls) {
      remark("basic_auth_users",
             "without tls_server_config, passwords cross the network unencrypted");
    }
    return std::move(config_);
  }

 private:
  void remark(const std::string& key, const std::string& sentence) {
    config_.remarks.push_back(key + ": " + sentence);
  }

  [[nodiscard]] std::string path_of(const Field& field) const {
    const std::string path = text_of(field);
    if (path.contains("-----BEGIN")) {
      field.refuse("must be a path; for the text itself, remove _file from this name");
    }
    return path.empty() ? path : (directory_ / path).string();
  }

  void read_tls(const Field& section) {
    is_section(section);  // if empty, still an error below: it is hardly meant to turn off TLS
    TlsSettings tls{};
    const auto into = [](auto& value, auto read_value) {
      return [&value, read_value](const Field& field) { value = read_value(field); };
    };
    const auto path = [&](const Field& field) { return path_of(field); };
    const auto version = [](const Field& field) { return choice_of(field, tls_versions); };
    read_section(section,
                 {{"cert_file", into(tls.cert_file, path)},
                  {"key_file", into(tls.key_file, path)},
                  {"client_ca_file", into(tls.client_ca_file, path)},
                  {"cert", into(tls.cert, text_of)},
                  {"key", into(tls.key, text_of)},
                  {"client_ca", into(tls.client_ca, text_of)},
                  {"client_auth_type", into(tls.client_auth, client_auth_of)},
                  {"client_allowed_sans", into(tls.client_allowed_sans, texts_of)},
                  {"min_version", into(tls.min_version, version)},
                  {"max_version", into(tls.max_version, version)},
                  {"cipher_suites", into(tls.cipher_suites, texts_of)},
                  {"curve_preferences", into(tls.curve_preferences, texts_of)},
                  {"prefer_server_cipher_suites", into(tls.prefer_server_cipher_suites, bool_of)}});
    prefer_file(section, "cert", tls.cert_file, tls.cert);
    prefer_file(section, "key", tls.key_file, tls.key);
    prefer_file(section, "client_ca", tls.client_ca_file, tls.client_ca);
    check_tls(section, tls);
    config_.tls = std::move(tls);
    config_.tls_line = {section.node.line};
  }

  // If both are set, the toolkit uses the file.
  void prefer_file(const Field& section, const std::string& key, const std::string& file,
                   std::string& text) {
    if (!file.empty() && !text.empty()) {
      remark(dotted(section.path, key), "has no effect, because " + key + "_file is set");
      text.clear();
    }
  }

  void check_tls(const Field& section, const TlsSettings& tls) {
    if (tls.cert_file.empty() && tls.cert.empty()) {
      key_in(section, "cert_file").refuse("is missing, and so is cert");
    }
    if (tls.key_file.empty() && tls.key.empty()) {
      key_in(section, "key_file").refuse("is missing, and so is key");
    }
    if (tls.min_version > tls.max_version) {
      key_in(section, "max_version").refuse("is below min_version");
    }
    check_client_auth(section, tls);
  }

  void check_client_auth(const Field& section, const TlsSettings& tls) {
    const Field type = key_in(section, "client_auth_type");
    const Field sans = key_in(section, "client_allowed_sans");
    if (sans.node.kind == Kind::list && tls.client_allowed_sans.empty()) {
      sans.refuse("is empty, so no certificate would be accepted");
    }
    if (!tls.client_allowed_sans.empty() && tls.client_auth != ClientAuth::require_and_verify) {
      sans.refuse(
          "needs client_auth_type RequireAndVerifyClientCert: names prove nothing in a "
          "certificate that is not verified");
    }
    switch (tls.client_auth) {
      case ClientAuth::none:
        if (tls.has_client_ca()) {
          key_in(section, tls.client_ca_file.empty() ? "client_ca" : "client_ca_file")
              .refuse("needs client_auth_type");
        }
        break;
      case ClientAuth::request:
      case ClientAuth::require_any:
        remark(type.path, "does not verify certificates, so it rejects no client");
        break;
      case ClientAuth::verify_if_given:
      case ClientAuth::require_and_verify:
        if (!tls.has_client_ca()) {
          remark(type.path, "trusts all CAs of this system, because client_ca_file is not set");
        }
        if (tls.client_auth == ClientAuth::verify_if_given) {
          remark(type.path, "admits clients without a certificate");
        }
        break;
    }
  }

  void read_http(const Field& section) {
    if (is_section(section)) {
      read_section(section, {{"http2",
                              [&](const Field& field) {
                                if (bool_of(field)) {
                                  remark(field.path, "has no effect: answers are HTTP/1.1");
                                }
                              }},
                             {"headers", [&](const Field& field) { read_headers(field); }}});
    }
  }

  void read_headers(const Field& section) {
    if (!is_section(section)) {
      return;
    }
    for (const YamlNode& node : section.node.children) {
      const ConfigurableHeader& known = row_of(section, node, configurable_headers);
      const Field field{.node = node, .path = dotted(section.path, known.name)};
      std::string value = header_value_of(field);
      if (value.empty()) {
        continue;
      }
      const auto& values = known.values;
      if (!values[0].empty() && !std::ranges::contains(values, value)) {
        field.refuse("must be " + std::string{values[0]} +
                     (values[1].empty() ? "" : " or " + std::string{values[1]}));
      }
      config_.headers.emplace_back(field.node.key, std::move(value));
    }
  }

  void read_users(const Field& section) {
    if (!is_section(section)) {
      remark(section.path, "is empty, so no password is required");
      return;
    }
    for (const YamlNode& node : section.node.children) {
      const Field field{.node = node, .path = section.path};
      if (node.key.contains(':')) {
        field.refuse("a name cannot have a colon; put a space between the colon and the hash");
      }
      const std::string hash = text_of(field);
      const std::optional<int> cost = bcrypt_cost(hash);
      if (!cost) {
        field.refuse("needs a bcrypt hash after each name, such as htpasswd -nBC 10 prints");
      }
      if (*cost > highest_usable_cost) {
        field.refuse("has a bcrypt cost of " + std::to_string(*cost) +
                     ", but the maximum is 18: a higher one takes longer than a scrape waits");
      }
      if (*cost >= slow_cost) {
        remark(field.path, "has a bcrypt cost of " + std::to_string(*cost) + " in line " +
                               std::to_string(node.line) +
                               ", so each check of a new password takes seconds of CPU");
      }
      config_.users.emplace(field.node.key, hash);
    }
  }

  void read_rate_limit(const Field& section) {
    if (!is_section(section)) {
      return;
    }
    RateLimit limit;
    read_section(section,
                 {{"interval", [&](const Field& field) { limit.interval = duration_of(field); }},
                  {"burst", [&](const Field& field) { limit.burst = count_of(field); }}});
    if (limit.interval == std::chrono::nanoseconds::zero()) {
      if (limit.burst > 0) {
        remark(section.path, "has no interval, so there is no limit");
      }
      return;
    }
    if (limit.burst == 0) {
      remark(section.path, "has a burst of 0, so every request is refused");
    }
    config_.rate_limit = limit;
  }

  std::filesystem::path directory_;
  WebConfig config_;
};

// ---- The file ----------------------------------------------------------------------------------

std::string message(const std::filesystem::path& file, const YamlError& error) {
  return file.string() + ":" + std::to_string(error.line()) + ": " + error.what();
}

[[noreturn]] void refuse_file(const std::filesystem::path& file, const std::string& complaint) {
  throw WebConfigError(file.string() + ": " + complaint);
}

}  // namespace

WebConfig parse_web_config(std::string_view text, const std::filesystem::path& file) {
  try {
    return Reader{file.parent_path()}.read(parse_strict_yaml(text));
  } catch (const YamlError& error) {
    throw WebConfigError(message(file, error));
  }
}

WebConfig read_web_config(const std::filesystem::path& file) {
  std::error_code error;
  const auto status = std::filesystem::status(file, error);
  if (error) {
    refuse_file(file, error.message());
  }
  if (!std::filesystem::is_regular_file(status)) {
    refuse_file(file, "is not a regular file");
  }
  std::ifstream stream{file, std::ios::binary};
  if (!stream) {
    refuse_file(file, std::system_category().message(errno));
  }
  const auto size = std::filesystem::file_size(file, error);
  if (error) {
    refuse_file(file, error.message());
  }
  if (size > largest_file) {
    refuse_file(file, "is larger than 1 MiB");
  }
  std::string text(size, '\0');
  stream.read(text.data(), static_cast<std::streamsize>(text.size()));
  if (stream.bad()) {
    refuse_file(file, "cannot be read");
  }
  text.resize(static_cast<std::size_t>(stream.gcount()));
  return parse_web_config(text, file);
}

}  // namespace corosync_exporter::web
