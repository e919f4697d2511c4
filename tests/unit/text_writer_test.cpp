// SPDX-License-Identifier: Apache-2.0
#include "exposition/text_writer.h"

#include <gtest/gtest.h>
#include <prometheus/metric_family.h>

#include <exception>
#include <string>
#include <utility>

#include "no_memory.h"

namespace corosync_exporter::exposition {
namespace {

prometheus::MetricFamily gauge_with(const std::string& label, double value) {
  prometheus::ClientMetric metric;
  metric.label = {{.name = "node", .value = label}};
  metric.gauge.value = value;
  return {.name = "name", .help = "", .type = prometheus::MetricType::Gauge, .metric = {metric}};
}

TEST(TextWriterTest, EscapesLabelsAndKeepsTheMicrosecondsOfATimestamp) {
  TextWriter writer;
  writer.sink()(gauge_with("a\"b\\c\nd", 1795418375.755072));
  EXPECT_EQ(writer.text(),
            "# TYPE name gauge\n"
            R"(name{node="a\"b\\c\nd"} 1795418375.755072)"
            "\n");
}

TEST(TextWriterTest, LackOfMemoryIsAnErrorAndNoShortPage) {
  TextWriter writer;
  auto family = gauge_with(std::string(4096, 'x'), 1);
  bool has_thrown = false;
  try {
    const NoMemory no_memory;
    writer.add(std::move(family));
  } catch (const std::exception&) {
    has_thrown = true;
  }
  EXPECT_TRUE(has_thrown);
}

}  // namespace
}  // namespace corosync_exporter::exposition
