// SPDX-License-Identifier: Apache-2.0
#include "watch/membership_tracker.h"

#include <algorithm>
#include <utility>

namespace corosync_exporter::watch {

using namespace model;

namespace {

bool has_member(const NodeListNotified& list, NodeId node) {
  return std::ranges::contains(list.members, node);
}

}  // namespace

void MembershipTracker::add_node_list(RingId ring, std::vector<NodeId> members) {
  node_lists_.push_back({.ring = ring, .members = std::move(members)});
}

void MembershipTracker::add_verdict(bool quorate, std::uint64_t sequence) {
  verdicts_.push_back({.quorate = quorate, .ring = {.sequence = sequence}});
}

void MembershipTracker::add_join(NodeId node) { joins_.insert(node); }

std::vector<Event> MembershipTracker::take_events() {
  std::vector<Event> events;
  take_verdicts(events);
  for (; !node_lists_.empty(); node_lists_.pop_front()) {
    NodeListNotified& next = node_lists_.front();
    if (!current_) {
      std::erase_if(joins_, [&](NodeId node) { return has_member(next, node); });
    } else if (current_->ring != next.ring) {  // a subscriber may get a ring twice in its sync
      compare_with_current(next);
    }
    events.emplace_back(next);
    current_ = std::move(next);
    take_verdicts(events);
  }
  return events;
}

void MembershipTracker::take_verdicts(std::vector<Event>& events) {
  if (!current_) {
    return;
  }
  const RingId ring = current_->ring;
  for (; !verdicts_.empty() && verdicts_.front().ring.sequence <= ring.sequence;
       verdicts_.pop_front()) {
    QuorumNotified verdict = verdicts_.front();
    if (verdict.ring.sequence == ring.sequence) {
      verdict.ring = ring;
    }
    events.emplace_back(verdict);
  }
}

void MembershipTracker::compare_with_current(NodeListNotified& next) {
  if (!current_) {
    return;
  }
  // A join of a node that a waiting list lacks belongs to a list after that one.
  const auto has_come_back = [&](NodeId node) {
    return joins_.contains(node) && std::ranges::all_of(node_lists_, [&](const auto& list) {
             return has_member(list, node);
           });
  };
  for (const NodeId node : current_->members) {
    if (!has_member(next, node) || has_come_back(node)) {
      next.left.push_back(node);
    }
  }
  for (const NodeId node : next.members) {
    if (!has_member(*current_, node) || has_come_back(node)) {
      next.joined.push_back(node);
      joins_.erase(node);
    }
  }
}

}  // namespace corosync_exporter::watch
