// SPDX-License-Identifier: Apache-2.0
#include "watch/error.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <system_error>
#include <utility>

namespace corosync_exporter::watch {

using namespace model;

namespace {

struct Named {
  cs_error_t code;
  std::string_view name;
};
// corotypes.h's enum, in its order. cs_strerror() gives prose, which is no label.
// NOLINTNEXTLINE(cppcoreguidelines-macro-usage): only a macro knows how a name is spelled
#define NAMED(code) \
  Named { code, #code }
constexpr std::array names{NAMED(CS_OK),
                           NAMED(CS_ERR_LIBRARY),
                           NAMED(CS_ERR_VERSION),
                           NAMED(CS_ERR_INIT),
                           NAMED(CS_ERR_TIMEOUT),
                           NAMED(CS_ERR_TRY_AGAIN),
                           NAMED(CS_ERR_INVALID_PARAM),
                           NAMED(CS_ERR_NO_MEMORY),
                           NAMED(CS_ERR_BAD_HANDLE),
                           NAMED(CS_ERR_BUSY),
                           NAMED(CS_ERR_ACCESS),
                           NAMED(CS_ERR_NOT_EXIST),
                           NAMED(CS_ERR_NAME_TOO_LONG),
                           NAMED(CS_ERR_EXIST),
                           NAMED(CS_ERR_NO_SPACE),
                           NAMED(CS_ERR_INTERRUPT),
                           NAMED(CS_ERR_NAME_NOT_FOUND),
                           NAMED(CS_ERR_NO_RESOURCES),
                           NAMED(CS_ERR_NOT_SUPPORTED),
                           NAMED(CS_ERR_BAD_OPERATION),
                           NAMED(CS_ERR_FAILED_OPERATION),
                           NAMED(CS_ERR_MESSAGE_ERROR),
                           NAMED(CS_ERR_QUEUE_FULL),
                           NAMED(CS_ERR_QUEUE_NOT_AVAILABLE),
                           NAMED(CS_ERR_BAD_FLAGS),
                           NAMED(CS_ERR_TOO_BIG),
                           NAMED(CS_ERR_NO_SECTIONS),
                           NAMED(CS_ERR_CONTEXT_NOT_FOUND),
                           NAMED(CS_ERR_TOO_MANY_GROUPS),
                           NAMED(CS_ERR_SECURITY)};
#undef NAMED

std::string detail_of(int system_error) {
  return system_error == 0 ? std::string{} : std::generic_category().message(system_error);
}

// libqb's sockets are files if this file exists. A corosync that is down then gives ENOENT, which
// otherwise means that it runs with another /dev/shm.
int as_with_abstract_sockets(int system_error) {
  const bool has_no_socket =
      system_error == ENOENT && access("/etc/libqb/force-filesystem-sockets", F_OK) == 0;
  return has_no_socket ? ECONNREFUSED : system_error;
}

}  // namespace

std::string error_name(cs_error_t code) {
  const auto* const named = std::ranges::find(names, code, &Named::code);
  return named != names.end() ? std::string{named->name}
                              : "CS_ERR_" + std::to_string(static_cast<int>(code));
}

bool is_answer(cs_error_t code) {
  return code != CS_ERR_LIBRARY && code != CS_ERR_TIMEOUT && code != CS_ERR_TRY_AGAIN;
}

CorosyncError::CorosyncError(std::string_view call, cs_error_t code, int system_error)
    : std::runtime_error{std::string{call} + ": " + error_name(code)},
      code_{code},
      failure_{.call = std::string{call},
               .error = error_name(code),
               .detail = detail_of(system_error),
               .system_error = as_with_abstract_sockets(system_error)} {}

CorosyncError::CorosyncError(std::string_view call, cs_error_t code, std::string detail)
    : CorosyncError{call, code} {
  failure_.detail = std::move(detail);
}

Failure own_failure(const std::exception& error) {
  return {.call = "corosync-exporter", .error = "internal error", .detail = error.what()};
}

void check(cs_error_t code, std::string_view call) {
  if (code != CS_OK) {
    throw CorosyncError{call, code};
  }
}

}  // namespace corosync_exporter::watch
