// SPDX-License-Identifier: Apache-2.0
// The events that only counters reveal, as the timeline tells them.
#include "model/symptoms.h"

#include <gmock/gmock.h>

#include <string>
#include <utility>
#include <vector>

#include "entries.h"
#include "status/change_words.h"
#include "stories.h"
#include "temporary.h"
#include "watch/chronicle.h"

namespace corosync_exporter::record {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

class SymptomsTest : public ::testing::Test {
 protected:
  SymptomsTest() {
    counters.settings.reloads = 0;
    connect();
    sentences();
  }

  void connect() {
    take(Connected{.has_provider = true});
    form_ring(ids({1, 2, 3}));
    take(configuration(three_nodes()));
    read_link(true);
    read_link_counters(1, 1);
    read_totem();
  }
  void take(Event event) { chronicle_.take(std::move(event), now_); }
  void wait(Duration duration) { now_ = {now_.steady + duration, now_.system + duration}; }
  void form_ring(std::vector<NodeId> members, std::vector<NodeId> left = {}, Duration sync = 3ms) {
    take(NodeListNotified{
        .ring = ring(1, ++ring_), .members = std::move(members), .left = std::move(left)});
    wait(sync);
    take(QuorumNotified{.quorate = true, .ring = ring(1, ring_)});
  }
  void read_totem(Duration later = 0s) {
    wait(later);
    take(TotemRead{counters});
  }
  // The only link to node 3.
  void read_link(bool connected) {
    take(ReachabilityRead{
        {{id(3),
          {.reachable = connected, .links = {{0, {.enabled = true, .connected = connected}}}}}}});
  }
  void read_link_counters(std::uint64_t downs, std::uint64_t ups) {
    take(LinkStatisticsRead{{{{id(3), 0}, {.downs = downs, .ups = ups}}}});
  }

  // The entries since the last call. Each must also be in the log and in the record's news.
  std::vector<std::string> sentences() {
    chronicle_.publish();
    std::vector<std::string> texts;
    std::size_t changes = 0;
    for (const auto& entry : snapshot_.timeline->entries()) {
      if (entry->number > seen_) {
        texts.push_back(status::sentence(*entry));
        changes += entry->told.size();
        seen_ = entry->number;
      }
    }
    EXPECT_EQ(snapshot_.news.size(), changes);
    recorded = found_in_text(text_of(snapshot_.news)).entries;
    EXPECT_EQ(recorded.size(), changes);
    logged_ += changes;
    EXPECT_EQ(std::ranges::count(log_file_.text(), '\n'), logged_);
    return texts;
  }

  Totem counters = totem();
  std::vector<RecordEntry> recorded;  // what the record has of the last sentences()

 private:
  Moment now_ = beginning;
  std::uint64_t ring_ = 0;
  std::uint64_t seen_ = 0;
  std::size_t logged_ = 0;
  Snapshot snapshot_;
  const LogFile log_file_{};
  const Logger log_{LogLevel::info, LogFormat::logfmt, log_file_.descriptor()};
  watch::Chronicle chronicle_{1h, beginning, log_,
                              [this](Snapshot fresh) { snapshot_ = std::move(fresh); }};
};

TEST_F(SymptomsTest, ALostTokenThatTheRingSurvivesIsAnEventAndExplainsNoLaterDeparture) {
  ++counters.token_losses[TotemPhase::operational];
  form_ring(ids({1, 2, 3}));
  read_totem();
  EXPECT_THAT(sentences(), ElementsAre("Token lost"));

  wait(1s);
  form_ring(ids({1, 2}), ids({3}));
  read_link(true);
  read_totem();
  wait(5s);
  read_link(false);
  EXPECT_THAT(sentences(),
              ElementsAre("node3 left, with no lost token seen here; links to it down"));
}

TEST_F(SymptomsTest, ACrashHasItsSignsWhetherTheyAreReadBeforeOrAfterTheRing) {
  ++counters.token_losses[TotemPhase::operational];
  read_totem(5s);
  ++counters.consensus_timeouts.value();
  form_ring(ids({1, 2}), ids({3}));
  read_link(false);
  read_totem();
  EXPECT_THAT(sentences(),
              ElementsAre("Token lost",
                          "node3 left after its links went down, the token was lost and the "
                          "consensus timed out"));
}

TEST_F(SymptomsTest, LinksThatAreDownAfterALongSyncAreNoSign) {
  form_ring(ids({1, 2}), ids({3}), 6s);
  read_link(false);
  read_totem();
  EXPECT_THAT(sentences(), ElementsAre("node3 left", "The sync of the new membership took 6 s",
                                       "Link 0 to node3 down",
                                       "Before node3 left, no lost token was seen here"));
}

TEST_F(SymptomsTest, ASyncThatCorosyncDoesNotAnnounceIsToldOnce) {
  take(NewestRingRead{ring(1, 2)});  // the reading and the callback overtake each other
  form_ring(ids({1, 2, 3}));
  form_ring(ids({1, 2, 3}));
  take(NewestRingRead{ring(1, 2)});
  read_totem(5s);
  EXPECT_THAT(sentences(), IsEmpty());

  for (int poll = 0; poll < 3; ++poll) {
    wait(5s);
    take(NewestRingRead{ring(1, 4)});
  }
  form_ring(ids({1, 2, 3}));
  EXPECT_THAT(
      sentences(),
      ElementsAre("A new ring has formed, but its sync has not ended after 5 s, so the "
                  "membership shown is old",
                  "Quorum in doubt: a change of the membership has not ended after 10 s",
                  "The sync of the new membership took 10 s", "The membership settled after 10 s"));
}

TEST_F(SymptomsTest, ASuspectedNetworkFaultHasABeginningAndAnEnd) {
  for (const bool is_suspected : {true, true, false, false}) {
    counters.network_fault = is_suspected;
    read_totem(5s);
  }
  EXPECT_THAT(
      sentences(),
      ElementsAre("Corosync cannot form a ring, and suspects a firewall or the network interface",
                  "Corosync no longer suspects the network"));
}

TEST_F(SymptomsTest, WhatTheFirstReadingOfAConnectionFindsMayBeOlder) {
  take(configuration({{id(1), three_nodes().at(id(1))}, {id(4), {.configured = true}}}));
  take(SourceRead{Source::cmap});
  take(Disconnected{lost});
  sentences();
  counters.network_fault = true;
  connect();
  const std::vector<std::string> found{
      "node 4 was removed from the configuration (at this time or earlier)",
      "node2 and node3 were added to the configuration (at this time or earlier)",
      "or the network interface (at this time or earlier)"};
  EXPECT_THAT(sentences(), ElementsAre("Connected to corosync: quorate",
                                       "N" + found[0].substr(1) + "; " + found[1],
                                       ::testing::EndsWith(found[2])));
  for (const std::string& words : found) {
    EXPECT_THAT(report_of(recorded), ::testing::HasSubstr(words + "\n"));
  }

  take(SourceRead{Source::cmap});
  take(configuration({{id(1), three_nodes().at(id(1))}}));
  EXPECT_THAT(sentences(), ElementsAre("node2 and node3 were removed from the configuration"));
}

TEST_F(SymptomsTest, APauseHasItsLength) {
  counters.pauses.insert(counters.pauses.begin(), {.at = beginning.system, .lasted = 2500ms});
  read_totem(5s);
  read_totem(5s);
  counters.pauses = {{.at = beginning.system + 2s, .lasted = 1s},
                     {.at = beginning.system + 1s, .lasted = 2s},
                     counters.pauses[0]};
  read_totem(5s);
  EXPECT_THAT(sentences(), ElementsAre("Corosync did not run for 2.5 s",
                                       "Corosync did not run for 3 s in total, in 2 pauses"));
}

TEST_F(SymptomsTest, EachReloadIsAnEvent) {
  for (const bool succeeds : {true, false, false}) {
    ++counters.settings.reloads.value();
    counters.settings.last_reload_succeeded = succeeds;
    read_totem(5s);
    read_totem(5s);
  }
  EXPECT_THAT(sentences(), ElementsAre("Corosync reloaded its configuration",
                                       "Corosync could not apply the new corosync.conf",
                                       "Corosync could not apply the new corosync.conf"));
}

TEST_F(SymptomsTest, CountersThatLagDoNotExplainADepartureAtOnce) {
  counters.lag = 2s;
  form_ring(ids({1, 2}), ids({3}));
  read_totem(1ms);
  ++counters.token_losses[TotemPhase::operational];
  read_totem(5s);
  EXPECT_THAT(sentences(), ::testing::Contains(::testing::HasSubstr("the token was lost")));
}

TEST_F(SymptomsTest, ARedundantRingThatFailsAndRecoversIsAnEvent) {
  ConfigurationRead reading = configuration(three_nodes());
  for (const bool faulty : {false, true, true, false}) {
    reading.redundant_rings = {{.number = 0}, {.number = 1, .faulty = faulty}};
    wait(5s);
    take(reading);
  }
  EXPECT_THAT(sentences(),
              ElementsAre("Redundant ring 1 became faulty", "Redundant ring 1 works again"));
}

TEST_F(SymptomsTest, AFlapBetweenTwoReadingsIsAnEvent) {
  read_link(true);
  read_link_counters(3, 3);
  EXPECT_THAT(sentences(), ElementsAre("Link 0 to node3 went down and up again 2 times"));
}

TEST_F(SymptomsTest, AFlapThatReadingsHaveShownIsNotToldTwice) {
  read_link_counters(2, 1);  // the counter is first
  read_link(false);
  read_link(true);  // the state is first
  read_link_counters(2, 2);
  EXPECT_THAT(sentences(), ElementsAre("Link 0 to node3 down", "Link 0 to node3 up"));
}

TEST_F(SymptomsTest, ABurstOfRetransmitsIsToldAtOnceAndThenEachMinute) {
  const auto send = [this](std::uint64_t again, std::uint64_t fresh) {
    counters.retransmits.value() += again;
    counters.transmitted[TotemMessage::multicast] += fresh;
    read_totem(5s);
  };
  for (const auto& [again, fresh] :
       {std::pair{9U, 0U}, {0U, 0U}, {0U, 0U}, {50U, 9000U}, {0U, 0U}, {0U, 0U}}) {
    send(again, fresh);
  }
  EXPECT_THAT(sentences(), IsEmpty());
  for (int poll = 0; poll <= 12; ++poll) {
    send(94, 415);
  }
  EXPECT_THAT(sentences(),
              ElementsAre("This node sent 94 messages again, and 415 new ones, within 5 s (the "
                          "sender counts retransmits, not the node that misses them)",
                          ::testing::StartsWith("This node sent 1128 messages again")));
}

TEST_F(SymptomsTest, ClearedCountersAndANewConnectionAreNoEvents) {
  const Totem before = std::exchange(counters, {.transmitted = {{TotemMessage::multicast, 0}},
                                                .token_losses = {{TotemPhase::operational, 0}},
                                                .retransmits = 0,
                                                .consensus_timeouts = 0});
  read_totem(5s);
  read_link_counters(0, 0);
  EXPECT_THAT(sentences(), IsEmpty());

  take(Disconnected{lost});
  counters = before;
  connect();
  EXPECT_THAT(sentences(), ElementsAre(::testing::StartsWith("Corosync ended"),
                                       "Connected to corosync: quorate"));
}

}  // namespace
}  // namespace corosync_exporter::record
