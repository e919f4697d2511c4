// SPDX-License-Identifier: Apache-2.0
// corosync.conf as a start would find it now. A plain value, and pure functions.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "config/parser.h"

namespace corosync_exporter::config {

// What the file has to do with the one with which the running corosync has started.
enum class Origin {
  unknown,
  same_text,  // but a reload may have seen another one meanwhile
  same_file,
};

using Hosts = std::map<std::string, std::vector<std::string>>;

struct File {
  std::string path{};        // empty if it is unknown
  std::string unreadable{};  // why it was not read
  bool is_pending = false;   // the disk or a name server has not answered yet
  Dialect dialect = Dialect::v3;
  std::size_t digest = 0;  // of the text
  Origin origin = Origin::unknown;
  Parsed parsed{};
  Hosts hosts{};  // the addresses of each ringN_addr
  bool operator==(const File&) const = default;
};

// Recognises the text of corosync's start when it returns, as after an edit that was undone. It
// also notices a change whose time lies, because the clock was set. One for each run of corosync.
class FirstText {
 public:
  [[nodiscard]] Origin origin_of(const File& file);

 private:
  std::optional<std::size_t> digest_;
  Origin origin_ = Origin::unknown;
};

// The family for which corosync asks the resolver: AF_INET, AF_INET6 or AF_UNSPEC.
[[nodiscard]] int family_in(const File& file);
// The one that corosync would choose (totemip_parse). Empty if there is none.
[[nodiscard]] std::optional<std::string> address_of(const File& file, const std::string& host);
// Whether the host is a name for which the resolver has no address of that family.
[[nodiscard]] bool is_unresolved(const File& file, const std::string& host);

}  // namespace corosync_exporter::config
