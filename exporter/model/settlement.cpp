// SPDX-License-Identifier: Apache-2.0
#include "model/settlement.h"

#include <algorithm>
#include <utility>

namespace corosync_exporter::model {
namespace {

// An idle ring has only the merge detects of its leader. A node that gets no messages of others
// still receives its own, once for each time that it sends them again.
bool has_received(const RingActivity& before, const RingActivity& after) {
  return !before.messages_received || !after.messages_received ||
         after.merge_detects_received > before.merge_detects_received ||
         *after.messages_received - *before.messages_received >
             2 * (after.retransmits - before.retransmits);
}

}  // namespace

void Settlement::see_ring(RingId ring, SteadyTime now) {
  formed_ = std::max(formed_, ring.sequence);
  look_for_sync(now);
}

void Settlement::see_verdict(RingId ring, SteadyTime now) {
  const auto before = std::exchange(decided_, ring.sequence);
  if (before && *before < ring.sequence && formed_ <= ring.sequence) {
    syncing_since_.reset();
    decided_at_ = now;
    last_token_ = now;
    last_message_ = now;
    prove(now);
  }
  look_for_sync(now);
}

void Settlement::see_newest_ring(RingId ring, SteadyTime now) {
  is_newest_ring_read_ = true;
  see_ring(ring, now);
}

void Settlement::see_activity(const RingActivity& activity, const RingRules& rules,
                              SteadyTime now) {
  const auto before = std::exchange(activity_, activity);
  const bool was_cleared =
      before && (activity.tokens < before->tokens || activity.joins < before->joins);
  // Joins that led to a ring say nothing; whether that ring was announced shows in its id.
  const bool has_formed = !before || was_cleared || activity.rings != before->rings;
  // A recovery also shows joins that came before the first reading, or together with the last ring.
  const bool has_joined = before && (activity.joins > before->joins ||
                                     activity.open_recoveries > before->open_recoveries);
  is_forming_ = is_forming(is_forming_, has_joined, has_formed);
  look_for_recovery(was_cleared ? std::nullopt : before, activity, rules);
  if (has_formed) {
    is_newest_ring_read_ = false;
    return;
  }
  if (activity.tokens > before->tokens) {
    last_token_ = now;
  }
  if (!rules.has_token_apart || has_received(*before, activity)) {
    last_message_ = now;
  }
  if (!decided_ || decided_at_ > now - activity.lag || syncing_since_) {
    return;  // there is no verdict, or the counters are older than it
  }
  // An idle ring holds the token for a fifth of the timeout, which may be more than a poll.
  const bool has_tokens = now - last_token_ <= rules.token_timeout / 2 + activity.lag;
  const bool has_messages =
      now - last_message_ <= rules.token_timeout + rules.merge_timeout + activity.lag;
  if (is_forming_) {
    disprove(now);
  } else if (!has_tokens || !has_messages || activity.network_fault || may_recover_since_) {
    proven_.reset();
  } else if (is_newest_ring_read_ && (proven_ || last_token_ == now)) {
    prove(now);
  }
}

// An open recovery is either going on, or totem has given it up long ago. No counter tells which,
// so the doubt lasts until totem does something that it cannot do during that recovery.
void Settlement::look_for_recovery(const std::optional<RingActivity>& before,
                                   const RingActivity& activity, const RingRules& rules) {
  if (activity.open_recoveries > (before ? before->open_recoveries : 0)) {
    may_recover_since_ = activity.tokens;
    return;
  }
  if (!before || !may_recover_since_) {
    may_recover_since_.reset();
    return;
  }
  // With a third node, a merge detect that arrives may be from another ring.
  const bool is_announced =
      activity.merge_detects_sent > before->merge_detects_sent ||
      (rules.has_two_nodes && activity.merge_detects_received > before->merge_detects_received);
  const bool is_past_the_limit =
      rules.fail_recv_const && activity.tokens - *may_recover_since_ > *rules.fail_recv_const;
  if (activity.rings != before->rings || is_announced || is_past_the_limit) {
    may_recover_since_.reset();
  }
}

// Two threads report, so the times may be out of order.
void Settlement::prove(SteadyTime now) {
  proven_ = std::max(proven_.value_or(now), now);
  unsettled_since_.reset();
  last_proof_ = proven_;
}

void Settlement::disprove(SteadyTime now) {
  proven_.reset();
  unsettled_since_ = unsettled_since_.value_or(now);
  has_seen_beginning_ = last_proof_.has_value();
}

void Settlement::look_for_sync(SteadyTime now) {
  if (decided_ && *decided_ < formed_) {
    syncing_since_ = syncing_since_.value_or(now);
    disprove(now);
  }
}

}  // namespace corosync_exporter::model
