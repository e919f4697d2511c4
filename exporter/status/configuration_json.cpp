// SPDX-License-Identifier: Apache-2.0
#include "status/configuration_json.h"

namespace corosync_exporter::status {
namespace {

Json finding_object(const checks::Finding& finding) {
  return {{"check", finding.check},
          {"severity", name_of(finding.severity)},
          {"message", finding.message},
          {"advice", finding.advice}};
}

}  // namespace

Json configuration_json(const checks::Review& review) {
  Json object{{"findings", list(review.findings, finding_object)},
              {"complete", review.is_complete},
              {"ignored_checks", review.policy.ignored}};
  if (!review.file.empty()) {
    object["file"] = review.file;
  }
  if (!review.not_compared.empty()) {
    object["not_compared"] = review.not_compared;
  }
  if (const auto& timeout = review.policy.watchdog_timeout) {
    object["watchdog_timeout_seconds"] = in_seconds(*timeout);
  }
  return object;
}

}  // namespace corosync_exporter::status
