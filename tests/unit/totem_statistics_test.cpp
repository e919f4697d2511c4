// SPDX-License-Identifier: Apache-2.0
// What must hold for each row of the table, also for a new one.
#include "watch/totem_statistics.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "exposition/table.h"
#include "watch/totem_counters.h"

namespace corosync_exporter::watch {
namespace {

// `documented` is a key in docs/metrics.md, which may stand for several: "stats.srp.*_tx".
bool stands_for(std::string_view documented, const TotemStatistic& row) {
  const bool is_ipc = row.group == TotemStatistic::Group::ipc;
  const std::string key = std::string{is_ipc ? "stats.ipcs.global." : "stats.srp."}.append(row.key);
  const std::size_t star = documented.find('*');
  return star == std::string_view::npos ? key == documented
                                        : key.starts_with(documented.substr(0, star)) &&
                                              key.ends_with(documented.substr(star + 1));
}

TEST(TotemStatisticsTest, EachRowHasAKeyAndAPlaceOfItsOwn) {
  std::set<std::string_view> keys;
  model::Totem totem;
  for (const TotemStatistic& row : totem_statistics) {
    SCOPED_TRACE(row.key);
    EXPECT_TRUE(keys.insert(row.key).second);
    EXPECT_EQ(row.place.get(totem), std::nullopt) << "an earlier row has this place";
    row.place.put(totem, 1);
    EXPECT_EQ(row.place.get(totem), 1U);
  }
}

TEST(TotemStatisticsTest, AFirstReadingHasEachRow) {
  TotemCounters counters;
  counters.refresh([](const TotemStatistic& /*row*/) { return 1U; }, {});
  for (const TotemStatistic& row : totem_statistics) {
    EXPECT_EQ(counters.at(row), 1U) << row.key << ": with this pace, it must be read by name";
  }
}

TEST(TotemStatisticsTest, EachRowIsShownByOneFamilyOfItsType) {
  for (const TotemStatistic& row : totem_statistics) {
    std::vector<bool> are_counters;
    for (const exposition::Section& section : exposition::sections) {
      for (const exposition::Description& family : section.rows) {
        if (stands_for(family.key, row)) {
          are_counters.push_back(is_counter(family));
        }
      }
    }
    EXPECT_EQ(are_counters, std::vector{row.type == TotemStatistic::Type::counter})
        << row.key << ": compare its row with the `key` and the name in exposition/table.h";
  }
}

}  // namespace
}  // namespace corosync_exporter::watch
