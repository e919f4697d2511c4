// SPDX-License-Identifier: Apache-2.0
// Parses YAML, without the features that a small configuration does not need. Each value has its
// line.
//
// Refuses what people would overlook, or what two parsers would read differently: a second
// document, anchors and aliases, tags, merge keys, a key that appears twice or is not a string,
// control characters, invisible line breaks, and text that is not UTF-8.
//
// Pure functions. The depth of nesting is limited, and so is the use of the stack.
#pragma once

#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace corosync_exporter::web {

struct YamlNode {
  enum class Kind { null, plain, quoted, list, mapping };
  Kind kind = Kind::null;
  std::string key{};   // in a mapping; otherwise empty
  std::string text{};  // if plain or quoted (also a block of lines); not converted to another type
  int line = 1;        // of the key, if there is one; the first line is 1
  std::vector<YamlNode> children{};  // of a list or a mapping, in the file's order
};

// The message says in one sentence what is wrong. It quotes nothing of the text: after a slip, even
// a key may be a password.
class YamlError : public std::runtime_error {
 public:
  YamlError(int line, const std::string& complaint) : std::runtime_error(complaint), line_(line) {}

  [[nodiscard]] int line() const { return line_; }

 private:
  int line_;
};

// Returns a null node for an empty text. Throws YamlError.
[[nodiscard]] YamlNode parse_strict_yaml(std::string_view text);

}  // namespace corosync_exporter::web
