// SPDX-License-Identifier: Apache-2.0
#include "web/negotiation.h"

#include <algorithm>
#include <cstring>
#include <optional>

#include "base/gzip.h"
#include "base/parse_number.h"
#include "web/take_until.h"

namespace corosync_exporter::web {
namespace {

std::string_view trimmed(std::string_view text) {
  constexpr std::string_view blanks = " \t";
  text.remove_prefix(std::min(text.find_first_not_of(blanks), text.size()));
  return text.substr(0, text.find_last_not_of(blanks) + 1);
}

bool is_same_name(std::string_view a, std::string_view b) {
  return a.size() == b.size() && strncasecmp(a.data(), b.data(), a.size()) == 0;
}

// The weight in parameters such as " q=0.5", from 0 to 1. 0 means refused. An invalid weight counts
// as 0, a missing one as 1.
double weight_in(std::string_view parameters) {
  while (!parameters.empty()) {
    std::string_view value = take_until(parameters, ';');
    if (is_same_name(trimmed(take_until(value, '=')), "q")) {
      const auto weight = parse_number<double>(trimmed(value), std::chars_format::fixed);
      return weight && *weight >= 0 && *weight <= 1 ? *weight : 0;
    }
  }
  return 1;
}

}  // namespace

Gzip gzip_by(std::string_view accept_encoding) {
  std::optional<double> gzip;
  std::optional<double> identity;
  std::optional<double> others;
  while (!accept_encoding.empty()) {
    std::string_view parameters = take_until(accept_encoding, ',');
    const std::string_view coding = trimmed(take_until(parameters, ';'));
    if (is_same_name(coding, "gzip") || is_same_name(coding, "x-gzip")) {
      gzip = weight_in(parameters);
    } else if (is_same_name(coding, "identity")) {
      identity = weight_in(parameters);
    } else if (coding == "*") {
      others = weight_in(parameters);
    }
  }
  gzip = gzip ? gzip : others;
  identity = identity ? identity : others;
  if (gzip.value_or(0) == 0 || *gzip < identity.value_or(0)) {
    return Gzip::unwanted;
  }
  return identity == 0.0 ? Gzip::required : Gzip::accepted;
}

bool lists(std::string_view if_none_match, std::string_view entity_tag) {
  // Compares only the quoted parts, as for weak tags. They cannot contain quotes themselves.
  const std::string_view quoted =
      entity_tag.substr(std::min(entity_tag.find('"'), entity_tag.size()));
  return trimmed(if_none_match) == "*" || if_none_match.contains(quoted);
}

Response as_wanted(Response response, std::string_view accept_encoding,
                   std::string_view if_none_match) {
  if (!response.entity_tag.empty() && lists(if_none_match, response.entity_tag)) {
    response.status = not_modified;
    response.body.clear();
    return response;
  }
  constexpr std::size_t worth_compressing = 1024;  // a smaller body fits into one packet
  const Gzip gzip = gzip_by(accept_encoding);
  if (!response.is_gzip &&
      (gzip == Gzip::required ||
       (gzip == Gzip::accepted && response.body.size() >= worth_compressing))) {
    // The length of a compressed answer can reveal a secret in it (BREACH). The exporter's answers
    // contain none, except a nonce that is never used twice.
    response.body = corosync_exporter::gzip(response.body);
    response.is_gzip = true;
  }
  return response;
}

}  // namespace corosync_exporter::web
