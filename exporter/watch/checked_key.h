// SPDX-License-Identifier: Apache-2.0
// Refers to a row of a constant table by its key. A key without a row does not compile.
#pragma once

#include <string_view>
#include <type_traits>

namespace corosync_exporter::watch {

template <const auto& table>
class CheckedKey {
 public:
  using Row = std::remove_cvref_t<decltype(table)>::value_type;

  consteval CheckedKey(const char* key) : row_{find(key)} {}

  [[nodiscard]] constexpr const Row& row() const { return *row_; }

 private:
  static consteval const Row* find(std::string_view key) {
    for (const Row& row : table) {
      if (row.key == key) {
        return &row;
      }
    }
    throw "the table has no row with this key";  // never thrown, because it does not compile
  }

  const Row* row_;
};

}  // namespace corosync_exporter::watch
