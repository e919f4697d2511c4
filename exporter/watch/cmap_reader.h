// SPDX-License-Identifier: Apache-2.0
// Reads from one of corosync's maps (cmap_overview(3), cmap_keys(7)): from icmap, which has the
// configuration, or from the statistics.
//
// A value is read with one call, into a buffer that is large enough. cmap_get_string would first
// ask for the length without a buffer, which crashes corosync for some keys of the statistics map
// (3.1.7, exec/stats.c). With a buffer that is too small, corosync overflows its heap there. The
// buffer used here holds any statistic and any value of corosync.conf. A longer text can only have
// been set at runtime; icmap then refuses the call, and a second one reads the text.
//
// Threads: the collector's; every function waits for corosync.
// Errors: CorosyncError, CancelledError. If a key does not exist, or has another type than the
// function reads, the result is an empty optional.
#pragma once

#include <corosync/cmap.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "watch/call.h"
#include "watch/handle.h"

namespace corosync_exporter::watch {

class CmapReader {
 public:
  // REQUIRES: for another map than CMAP_MAP_ICMAP, has_statistics_map (generation.h).
  CmapReader(Calls& calls, cmap_map_t map);

  // Always valid UTF-8: invalid bytes are replaced.
  [[nodiscard]] std::optional<std::string> text(const std::string& key);
  // An unsigned integer of any size.
  [[nodiscard]] std::optional<std::uint64_t> number(const std::string& key);
  // A number of this unit, such as milliseconds.
  template <class Unit>
  [[nodiscard]] std::optional<Unit> duration(const std::string& key) {
    const auto count = number(key);
    return count ? std::optional{Unit{*count}} : std::nullopt;
  }
  // CMAP_VALUETYPE_FLOAT.
  [[nodiscard]] std::optional<double> real(const std::string& key);
  // A text, or a whole number as text.
  [[nodiscard]] std::optional<std::string> text_of_any(const std::string& key);

  // Asks corosync to report changes of all keys that begin with `prefix`. Do not use it for the
  // statistics: corosync would poll them.
  void track(const std::string& prefix);
  // Whether corosync has reported a change since the last call. Does not wait.
  [[nodiscard]] bool has_changed();
  // The same with a callback, which dispatch() calls for each change. dispatch() does not wait.
  void track(const std::string& prefix, cmap_notify_fn_t notify, void* context);
  void dispatch();
  // A callback whose context is a bool.
  static void set_flag(cmap_handle_t handle, cmap_track_handle_t track, std::int32_t event,
                       const char* key, cmap_notify_value new_value, cmap_notify_value old_value,
                       void* changed) noexcept;

  [[nodiscard]] int descriptor() const noexcept { return connection_.descriptor(); }

 private:
  struct Value {
    std::vector<char> bytes;
    cmap_value_types_t type{};
  };
  static std::optional<std::string> text_from(const Value& value);
  static std::optional<std::uint64_t> unsigned_from(const Value& value);
  static std::optional<std::int64_t> signed_from(const Value& value);
  // `longest`: the maximum length of the value. If it is longer, the result is empty.
  std::optional<Value> value(const std::string& key, std::size_t longest);
  cs_error_t get(const std::string& key, Value& value);

  Calls& calls_;
  std::unique_ptr<bool> changed_ = std::make_unique<bool>(false);  // corosync keeps the address
  Connection<cmap_finalize> connection_;
};

}  // namespace corosync_exporter::watch
