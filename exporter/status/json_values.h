// SPDX-License-Identifier: Apache-2.0
// How the status as JSON writes plain values, for all files that write a part of it. Pure.
#pragma once

#include <chrono>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <optional>

#include "base/time.h"
#include "model/facts.h"

namespace corosync_exporter::status {

using Json = nlohmann::ordered_json;  // keeps the keys in the order in which they are added

inline Json value(bool flag) { return flag; }
inline Json value(std::uint32_t count) { return count; }
inline Json value(std::uint64_t count) { return count; }
inline Json value(model::NodeId id) { return static_cast<std::uint32_t>(id); }
inline Json value(SystemTime time) { return rfc3339(time); }
inline Json value(Duration duration) { return in_seconds(duration); }
inline Json value(std::chrono::microseconds duration) { return in_seconds(duration); }

inline Json value(model::Source source) { return name_of(source); }

inline Json value(const model::Failure& failure) {
  Json object{{"call", failure.call}, {"error", failure.error}};
  if (!failure.detail.empty()) {
    object["detail"] = failure.detail;
  }
  return object;
}

// The time on the clock of `now`.
inline Json value(SteadyTime time, Moment now) { return value(on_clock(now, time)); }

template <class Value>
void add(Json& object, const char* key, const std::optional<Value>& known) {
  if (known) {
    object[key] = value(*known);
  }
}

template <class Values, class Write>
Json list(const Values& values, Write write) {
  Json array = Json::array();
  for (const auto& one : values) {
    array.push_back(write(one));
  }
  return array;
}

}  // namespace corosync_exporter::status
