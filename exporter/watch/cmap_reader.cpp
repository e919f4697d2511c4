// SPDX-License-Identifier: Apache-2.0
#include "watch/cmap_reader.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include "base/utf8.h"
#include "watch/libraries.h"

namespace corosync_exporter::watch {
namespace {

// Enough for corosync.conf, whose lines end at 512 bytes (coroparse.c), and for the statistics,
// which are numbers. The greatest size is not used at once, because corosync clears and sends the
// whole buffer, however short the value is.
constexpr std::size_t usual_size = 512;

// cmap_set accepts up to 16 KiB, and corosync adds a terminator to a text that has none (icmap.c:
// ICMAP_MAX_VALUE_LEN).
constexpr std::size_t greatest_size = 16 * 1024 + 1;

template <class Number>
std::optional<Number> number_from(const std::vector<char>& bytes) {
  Number number{};
  if (bytes.size() != sizeof number) {
    return std::nullopt;
  }
  std::memcpy(&number, bytes.data(), sizeof number);
  return number;
}

}  // namespace

CmapReader::CmapReader(Calls& calls, cmap_map_t map)
    : calls_{calls},
      connection_{connect<cmap_finalize>(
          calls, map == CMAP_MAP_ICMAP ? "cmap_initialize" : "cmap_initialize_map",
          [=](auto* handle) {
            // cmap_initialize_map sends a request, even for the map that a connection starts with.
            return map == CMAP_MAP_ICMAP ? cmap_initialize(handle)
                                         : newer_functions().initialize_map(handle, map);
          },
          "cmap_fd_get", cmap_fd_get)} {}

std::optional<CmapReader::Value> CmapReader::value(const std::string& key, std::size_t longest) {
  Value value{.bytes = std::vector<char>(usual_size)};
  cs_error_t code = get(key, value);
  if (code == CS_ERR_INVALID_PARAM && longest > value.bytes.size()) {  // icmap's value does not fit
    value.bytes.resize(longest);
    code = get(key, value);
  }
  if (code == CS_ERR_NOT_EXIST || code == CS_ERR_INVALID_PARAM) {
    return std::nullopt;
  }
  check(code, "cmap_get");
  return value;
}

cs_error_t CmapReader::get(const std::string& key, Value& value) {
  std::size_t size = value.bytes.size();
  const cs_error_t code = calls_.attempt("cmap_get", descriptor(), [&] {
    return cmap_get(connection_.handle(), key.c_str(), value.bytes.data(), &size, &value.type);
  });
  if (code == CS_OK) {
    value.bytes.resize(std::min(size, value.bytes.size()));
  }
  return code;
}

std::optional<std::string> CmapReader::text_from(const Value& value) {
  if (value.type != CMAP_VALUETYPE_STRING) {
    return std::nullopt;
  }
  const auto end = std::find(value.bytes.begin(), value.bytes.end(), '\0');
  return valid_utf8({value.bytes.begin(), end});
}

std::optional<std::uint64_t> CmapReader::unsigned_from(const Value& value) {
  switch (value.type) {
    case CMAP_VALUETYPE_UINT8:
      return number_from<std::uint8_t>(value.bytes);
    case CMAP_VALUETYPE_UINT16:
      return number_from<std::uint16_t>(value.bytes);
    case CMAP_VALUETYPE_UINT32:
      return number_from<std::uint32_t>(value.bytes);
    case CMAP_VALUETYPE_UINT64:
      return number_from<std::uint64_t>(value.bytes);
    default:
      return std::nullopt;
  }
}

std::optional<std::int64_t> CmapReader::signed_from(const Value& value) {
  switch (value.type) {
    case CMAP_VALUETYPE_INT8:
      return number_from<std::int8_t>(value.bytes);
    case CMAP_VALUETYPE_INT16:
      return number_from<std::int16_t>(value.bytes);
    case CMAP_VALUETYPE_INT32:
      return number_from<std::int32_t>(value.bytes);
    case CMAP_VALUETYPE_INT64:
      return number_from<std::int64_t>(value.bytes);
    default:
      return std::nullopt;
  }
}

std::optional<std::string> CmapReader::text(const std::string& key) {
  const auto found = value(key, greatest_size);
  return found ? text_from(*found) : std::nullopt;
}

std::optional<std::uint64_t> CmapReader::number(const std::string& key) {
  const auto found = value(key, usual_size);
  return found ? unsigned_from(*found) : std::nullopt;
}

std::optional<std::string> CmapReader::text_of_any(const std::string& key) {
  const auto found = value(key, greatest_size);
  if (!found) {
    return std::nullopt;
  }
  if (const auto number = unsigned_from(*found)) {
    return std::to_string(*number);
  }
  if (const auto number = signed_from(*found)) {
    return std::to_string(*number);
  }
  return text_from(*found);
}

std::optional<double> CmapReader::real(const std::string& key) {
  const auto found = value(key, usual_size);
  if (found && found->type == CMAP_VALUETYPE_FLOAT) {
    return number_from<float>(found->bytes);
  }
  return std::nullopt;
}

void CmapReader::track(const std::string& prefix) { track(prefix, set_flag, changed_.get()); }

void CmapReader::track(const std::string& prefix, cmap_notify_fn_t notify, void* context) {
  cmap_track_handle_t handle = 0;  // ends with the connection
  calls_.make("cmap_track_add", descriptor(), [&] {
    return cmap_track_add(
        connection_.handle(), prefix.c_str(),
        CMAP_TRACK_ADD | CMAP_TRACK_DELETE | CMAP_TRACK_MODIFY | CMAP_TRACK_PREFIX, notify, context,
        &handle);
  });
}

void CmapReader::dispatch() {
  check(cmap_dispatch(connection_.handle(), CS_DISPATCH_ALL), "cmap_dispatch");
}

bool CmapReader::has_changed() {
  dispatch();
  return std::exchange(*changed_, false);
}

void CmapReader::set_flag(cmap_handle_t /*handle*/, cmap_track_handle_t /*track*/,
                          std::int32_t /*event*/, const char* /*key*/,
                          cmap_notify_value /*new_value*/, cmap_notify_value /*old_value*/,
                          void* changed) noexcept {
  *static_cast<bool*>(changed) = true;
}

}  // namespace corosync_exporter::watch
