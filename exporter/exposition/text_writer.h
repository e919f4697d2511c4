// SPDX-License-Identifier: Apache-2.0
// Collects families as text in Prometheus's format 0.0.4, which prometheus-cpp writes. It takes
// one family at a time, because the families of a large cluster need much more memory than their
// text. For one thread.
#pragma once

#include <prometheus/metric_family.h>
#include <prometheus/text_serializer.h>

#include <ios>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "exposition/families.h"

namespace corosync_exporter::exposition {

class TextWriter {
 public:
  // Without this, the stream would swallow std::bad_alloc, and the page would be incomplete.
  TextWriter() { out_.exceptions(std::ios::badbit); }

  void add(prometheus::MetricFamily family) {
    one_.front() = std::move(family);
    prometheus::TextSerializer{}.Serialize(out_, one_);
  }

  // Valid as long as this object.
  [[nodiscard]] FamilySink sink() {
    return [this](prometheus::MetricFamily family) { add(std::move(family)); };
  }

  [[nodiscard]] std::string text() const { return out_.str(); }
  // Without a copy; valid until the next family.
  [[nodiscard]] std::string_view view() const { return out_.view(); }

 private:
  std::ostringstream out_;
  std::vector<prometheus::MetricFamily> one_{1};  // TextSerializer takes only a vector
};

}  // namespace corosync_exporter::exposition
