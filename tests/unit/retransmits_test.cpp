// SPDX-License-Identifier: Apache-2.0
#include "model/retransmits.h"

#include <gtest/gtest.h>

#include <cstdint>

namespace corosync_exporter::model {
namespace {

// Whether there are many after one window with these counts.
bool are_many_retransmits(std::uint64_t again, std::uint64_t sent, std::uint64_t received) {
  Totem totem{.transmitted = {{TotemMessage::multicast, 7}},
              .received = {{TotemMessage::multicast, 5000}},
              .retransmits = 3};
  Retransmits retransmits;
  retransmits.see(totem, SteadyTime{});
  totem.transmitted[TotemMessage::multicast] += sent;
  totem.received[TotemMessage::multicast] += received;
  totem.retransmits = 3 + again;
  retransmits.see(totem, SteadyTime{} + Retransmits::window);
  return retransmits.are_many();
}

TEST(RetransmitsTest, FewerThanTenAreNotMany) {
  EXPECT_FALSE(are_many_retransmits(9, 1, 1));
  EXPECT_TRUE(are_many_retransmits(10, 1, 1));
}

TEST(RetransmitsTest, TheShareIsOfSentAndReceivedMessagesAsInTheAlert) {
  EXPECT_FALSE(are_many_retransmits(29, 1000, 2000));
  EXPECT_TRUE(are_many_retransmits(30, 1000, 2000));
}

}  // namespace
}  // namespace corosync_exporter::model
