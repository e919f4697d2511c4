// SPDX-License-Identifier: Apache-2.0
// Builds one metric family: name, help text and type come from its row in table.h.
#pragma once

#include <prometheus/metric_family.h>

#include <string>
#include <utility>
#include <vector>

#include "exposition/families.h"
#include "exposition/table.h"

namespace corosync_exporter::exposition {

using Labels = std::vector<prometheus::ClientMetric::Label>;

class Family {
 public:
  explicit Family(FamilyName name)
      : family_{std::string{name.description().name},
                std::string{name.description().help},
                is_counter(name.description()) ? prometheus::MetricType::Counter
                                               : prometheus::MetricType::Gauge,
                {}} {}

  Family& add(double value, Labels labels = {}) {
    prometheus::ClientMetric metric;
    metric.label = std::move(labels);
    if (family_.type == prometheus::MetricType::Counter) {
      metric.counter.value = value;
    } else {
      metric.gauge.value = value;
    }
    family_.metric.push_back(std::move(metric));
    return *this;
  }

  // Gives nothing if the family has no series. Nothing may be added afterwards.
  void give_to(const FamilySink& sink) {
    if (!family_.metric.empty()) {
      sink(std::move(family_));
    }
  }

 private:
  prometheus::MetricFamily family_;
};

}  // namespace corosync_exporter::exposition
