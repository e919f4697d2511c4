// SPDX-License-Identifier: Apache-2.0
// Where one of corosync's numbers stands in model::Totem: in a field, or in an entry of a map.
//
// Pure. Threads: a constant.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <variant>

#include "model/facts.h"

namespace corosync_exporter::watch {

class TotemPlace {
 public:
  template <class Value>
  using Field = std::optional<Value> model::Totem::*;
  template <class Kind>
  using Map = std::map<Kind, std::uint64_t> model::Totem::*;

  template <class Value>
  constexpr TotemPlace(Field<Value> field) : place_{field} {}
  template <class Kind>
  constexpr TotemPlace(Map<Kind> map, Kind kind) : place_{Entry<Kind>{map, kind}} {}

  void put(model::Totem& totem, std::uint64_t number) const {
    std::visit([&](auto place) { put_at(totem, place, number); }, place_);
  }
  // Empty if the value is unknown.
  [[nodiscard]] std::optional<std::uint64_t> get(const model::Totem& totem) const {
    return std::visit([&](auto place) { return get_at(totem, place); }, place_);
  }

 private:
  template <class Kind>
  struct Entry {
    Map<Kind> map;
    Kind kind;
  };

  template <class Value>
  static void put_at(model::Totem& totem, Field<Value> field, std::uint64_t number) {
    totem.*field = static_cast<Value>(number);
  }
  template <class Kind>
  static void put_at(model::Totem& totem, Entry<Kind> entry, std::uint64_t number) {
    (totem.*entry.map)[entry.kind] = number;
  }

  template <class Value>
  static std::optional<std::uint64_t> get_at(const model::Totem& totem, Field<Value> field) {
    const auto& value = totem.*field;
    return value ? std::optional{number_of(*value)} : std::nullopt;
  }
  template <class Kind>
  static std::optional<std::uint64_t> get_at(const model::Totem& totem, Entry<Kind> entry) {
    const auto& map = totem.*entry.map;
    return map.contains(entry.kind) ? std::optional{map.at(entry.kind)} : std::nullopt;
  }

  static std::uint64_t number_of(std::uint64_t number) { return number; }
  static std::uint64_t number_of(std::chrono::milliseconds time) {
    return static_cast<std::uint64_t>(time.count());
  }

  std::variant<Field<std::uint64_t>, Field<std::chrono::milliseconds>, Field<bool>,
               Entry<model::TotemMessage>, Entry<model::TotemPhase>>
      place_;
};

}  // namespace corosync_exporter::watch
