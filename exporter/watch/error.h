// SPDX-License-Identifier: Apache-2.0
// The error that every failed call to corosync becomes: which call failed, and how.
#pragma once

#include <corosync/corotypes.h>

#include <cerrno>
#include <exception>
#include <stdexcept>
#include <string>
#include <string_view>

#include "model/cluster_state.h"

namespace corosync_exporter::watch {

// "CS_ERR_LIBRARY" for CS_ERR_LIBRARY; "CS_ERR_77" for a number that corotypes.h does not name.
[[nodiscard]] std::string error_name(cs_error_t code);

// Whether this code proves that corosync itself answered, and not its client library. For example,
// libqb returns CS_ERR_TRY_AGAIN if it did not send the request (flow_control.cpp), or if the
// kernel has no room for a connection.
[[nodiscard]] bool is_answer(cs_error_t code);

class CorosyncError : public std::runtime_error {
 public:
  // `system_error`: errno after the call, or 0 if it means nothing.
  CorosyncError(std::string_view call, cs_error_t code, int system_error = 0);
  // An error that the exporter itself has found. `detail` explains it.
  CorosyncError(std::string_view call, cs_error_t code, std::string detail);

  [[nodiscard]] cs_error_t code() const noexcept { return code_; }
  // No access, no space left in /dev/shm, no memory, or no descriptors left, which may be those of
  // corosync. Another try would fail too, and each one costs: lines in corosync's log, or memory
  // that libqb leaks. Or this corosync cannot be watched, which lasts until it is replaced.
  [[nodiscard]] bool is_refusal() const noexcept {
    return code_ == CS_ERR_ACCESS || code_ == CS_ERR_NO_SPACE || code_ == CS_ERR_NO_MEMORY ||
           code_ == CS_ERR_VERSION || failure_.system_error == EMFILE;
  }
  [[nodiscard]] const model::Failure& failure() const noexcept { return failure_; }

 private:
  cs_error_t code_;
  model::Failure failure_;
};

// For errors of the exporter itself, which are reported in the same way.
[[nodiscard]] model::Failure own_failure(const std::exception& error);

// For calls that never wait for corosync; all others go through Calls (call.h).
// Throws CorosyncError. Note that CS_OK is 1, so never test a result as a bool.
void check(cs_error_t code, std::string_view call);

}  // namespace corosync_exporter::watch
