// SPDX-License-Identifier: Apache-2.0
// Containers for large values that several copies of the state share. So a copy of the state (each
// snapshot is one) is cheap, whatever the number of nodes and links. A shared value never changes:
// to change it, assign a new one. Comparisons compare the values, not the pointers.
//
// Threads: like a plain value. Threads may read the same shared value through their own copies.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <utility>

namespace corosync_exporter::model {

// Like std::optional. Empty means unknown.
template <class Value>
class Shared {
 public:
  Shared() = default;
  Shared(std::nullopt_t /*unknown*/) {}
  Shared(Value value) : value_{std::make_shared<const Value>(std::move(value))} {}

  explicit operator bool() const { return value_ != nullptr; }
  const Value& operator*() const { return *value_; }
  const Value* operator->() const { return value_.get(); }

  friend bool operator==(const Shared& one, const Shared& other) {
    return one.value_ == other.value_ || (one && other && *one == *other);
  }

 private:
  std::shared_ptr<const Value> value_;
};

// Like a const std::map.
template <class Key, class Value>
class SharedMap {
 public:
  using Map = std::map<Key, Value>;
  using value_type = Map::value_type;
  using const_iterator = Map::const_iterator;
  using iterator = const_iterator;

  SharedMap() = default;
  SharedMap(Map map) : map_{std::move(map)} {}

  [[nodiscard]] const Map& map() const {
    static const Map none;
    return map_ ? *map_ : none;
  }
  [[nodiscard]] const_iterator begin() const { return map().begin(); }
  [[nodiscard]] const_iterator end() const { return map().end(); }
  [[nodiscard]] const_iterator find(const Key& key) const { return map().find(key); }
  [[nodiscard]] const Value& at(const Key& key) const { return map().at(key); }
  [[nodiscard]] bool contains(const Key& key) const { return map().contains(key); }
  [[nodiscard]] bool empty() const { return map().empty(); }
  [[nodiscard]] std::size_t size() const { return map().size(); }

  friend bool operator==(const SharedMap& one, const SharedMap& other) {
    return one.map_ && other.map_ ? one.map_ == other.map_ : one.map() == other.map();
  }

 private:
  Shared<Map> map_;
};

}  // namespace corosync_exporter::model
