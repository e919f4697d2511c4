// SPDX-License-Identifier: Apache-2.0
// Connects the reader of a record with the report, for --report and for /api/v1/report.
#pragma once

#include "record/reader.h"
#include "status/report.h"

namespace corosync_exporter {

// `report` must outlive the visitor.
[[nodiscard]] inline record::Visitor into(status::Report& report) {
  return {.take = [&report](const model::RecordEntry& entry) { report.take(entry); },
          .skip = [&report] { report.skip(); },
          .complain = [&report](record::Segment /*segment*/,
                                const model::Unreadable& unreadable) { report.add(unreadable); }};
}

}  // namespace corosync_exporter
