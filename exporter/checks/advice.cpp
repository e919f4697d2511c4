// SPDX-License-Identifier: Apache-2.0
#include "checks/advice.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstddef>
#include <optional>
#include <utility>

#include "checks/apply.h"

namespace corosync_exporter::checks {

namespace steps {

Step add_device() {
  return {"add a quorum device", [](QuorumSection& section) {
            section.has_device = true;
            section.device_votes = 1;
          }};
}
Step add_node() {
  return {"add a node", [](QuorumSection& section) {
            if (section.tie_breakers.size() == 1 && section.tie_breakers != section.lowest_id) {
              section.tie_breakers = {section.node_votes.size()};  // it gets the highest id
            }
            section.node_votes.push_back(1);
          }};
}
Step give_one_vote_each() {
  return {"give each node one vote",
          [](QuorumSection& section) { section.node_votes.assign(section.node_votes.size(), 1); }};
}
Step remove_allow_downscale() {
  return {"remove allow_downscale",
          [](QuorumSection& section) { section.allow_downscale = false; }};
}
Step remove_device() {
  return {"remove the device", [](QuorumSection& section) { section.has_device = false; }};
}
Step remove_expected_votes() {
  return {"remove expected_votes", [](QuorumSection& section) { section.expected_votes.reset(); }};
}
Step remove_last_man_standing() {
  return {"remove last_man_standing",
          [](QuorumSection& section) { section.last_man_standing = false; }};
}
Step remove_tie_breaker() {
  return {"remove auto_tie_breaker",
          [](QuorumSection& section) { section.auto_tie_breaker = false; }};
}
Step remove_two_node() {
  return {"remove two_node", [](QuorumSection& section) { section.two_node = false; }};
}
Step set_device_votes(std::uint64_t votes) {
  return {fmt::format("set votes: {} for the device", votes), [votes](QuorumSection& section) {
            section.device_votes = static_cast<std::uint32_t>(votes);
          }};
}
Step set_expected_votes(std::uint64_t votes) {
  return {fmt::format("set expected_votes: {}", votes), [votes](QuorumSection& section) {
            section.expected_votes = static_cast<std::uint32_t>(votes);
          }};
}
Step set_tie_breaker() {
  return {"set auto_tie_breaker", [](QuorumSection& section) { section.auto_tie_breaker = true; }};
}
Step set_tie_breaker_node() {
  return {"set auto_tie_breaker_node to lowest", [](QuorumSection& section) {
            section.has_invalid_tie_breaker_node = false;
            section.tie_breakers = section.lowest_id;
          }};
}
Step set_wait_for_all() {
  return {"set wait_for_all: 1", [](QuorumSection& section) { section.wait_for_all = true; }};
}
Step use_lms(const QuorumSection& section) {
  const Step votes = set_device_votes(listed_votes(section) - 1);
  return {"use the algorithm lms and " + votes.words, [votes](QuorumSection& changed) {
            changed.is_ffsplit = false;
            votes.change(changed);
          }};
}

}  // namespace steps

namespace {

// The next step towards a file with which corosync starts, and which has no hazard.
std::optional<Step> precaution(const QuorumSection& section) {
  if (const auto refusal = refusal_at_start(section)) {
    return remedies_for(*refusal, section).front();
  }
  const auto rules = rules_after_start(section);
  if (section.two_node && section.node_votes.size() > 2) {  // also while a tie breaker turns it off
    return steps::remove_two_node();
  }
  if (has_hazard(rules, Hazard::expected_votes)) {
    return steps::remove_expected_votes();
  }
  if (has_hazard(rules, Hazard::device_votes)) {
    return steps::set_device_votes(listed_votes(section) - 1);
  }
  const bool ties_twice = has_hazard(rules, Hazard::tie_breaker);
  if (ties_twice && waits_for_all(section)) {
    return steps::remove_tie_breaker();
  }
  if (ties_twice || has_hazard(rules, Hazard::last_man_standing) ||
      has_hazard(rules, Hazard::two_node_without_wait_for_all)) {
    return steps::set_wait_for_all();
  }
  return std::nullopt;
}

// Whether a reload would leave an option in force that `changed` lacks, or leave wait_for_all off.
bool needs_restart(const Facts& facts, const QuorumSection& changed) {
  if (facts.in_force == nullptr) {
    return false;
  }
  const QuorumSection& section = *facts.configured;
  const model::Votes& in_force = *facts.in_force;
  // Unless it is configured, wait_for_all follows two_node.
  const bool waits = section.wait_for_all ? in_force.wait_for_all : changed.two_node;
  // Each reload turns the tie breaker on or off, as the votes allow.
  const bool breaks_ties =
      (in_force.auto_tie_breaker || (section.auto_tie_breaker && listed_votes(section) % 2 == 1)) &&
      (waits || listed_votes(changed) % 2 == 0);
  return (waits_for_all(changed) && !waits) || (breaks_ties && !starts_with_tie_breaker(changed)) ||
         (in_force.last_man_standing && !changed.last_man_standing) ||
         (in_force.allow_downscale && !changed.allow_downscale);
}

// What must be done together with a choice.
struct Precautions {
  std::vector<std::string> words{};
  bool needs_restart = false;

  [[nodiscard]] std::size_t effort() const { return words.size() + (needs_restart ? 1 : 0); }
  bool operator==(const Precautions&) const = default;
};

Precautions precautions(const Facts& facts, const Step& choice) {
  constexpr std::size_t most = 8;  // more than any file needs
  QuorumSection changed = *facts.configured;
  choice.change(changed);
  std::vector<std::string> words;
  for (auto step = precaution(changed); step && words.size() < most; step = precaution(changed)) {
    words.push_back(step->words);
    step->change(changed);
  }
  return {std::move(words), choice.needs_restart || needs_restart(facts, changed)};
}

// "A.", "A, or b." or "A, b, or c."
std::string sentence_of(const std::vector<std::string>& choices) {
  std::string text;
  for (std::size_t i = 0; i < choices.size(); ++i) {
    text += (i == 0 ? "" : i + 1 < choices.size() ? ", " : ", or ") + choices[i];
  }
  text.front() = static_cast<char>(text.front() - 'a' + 'A');
  return text + ".";
}

}  // namespace

Step with_restart(Step step) {
  step.needs_restart = true;
  return step;
}

std::vector<Step> remedies_for(model::Refusal refusal, const QuorumSection& section) {
  const std::uint64_t listed = listed_votes(section);
  const Step set_device_votes =
      steps::set_device_votes(section.is_ffsplit || listed < 2 ? 1 : listed - 1);
  switch (refusal) {
    case model::Refusal::no_expected_votes:
      break;
    case model::Refusal::device_with_two_node:
      return {steps::remove_two_node(), steps::remove_device()};
    case model::Refusal::tie_breaker_with_last_man_standing:
      return {steps::set_wait_for_all(), steps::remove_last_man_standing()};
    case model::Refusal::device_with_last_man_standing:
      return {steps::remove_last_man_standing(), steps::remove_device()};
    case model::Refusal::device_with_tie_breaker:
      return {steps::remove_tie_breaker(), steps::remove_device()};
    case model::Refusal::device_with_allow_downscale:
      return {steps::remove_allow_downscale(), steps::remove_device()};
    case model::Refusal::expected_votes_without_device_votes:
      return {steps::remove_expected_votes(), set_device_votes};
    case model::Refusal::weighted_nodes_without_device_votes:
      return {steps::give_one_vote_each(), set_device_votes};
    case model::Refusal::too_many_device_votes:
      return {steps::remove_expected_votes(),
              steps::set_expected_votes(listed + section.device_votes.value_or(0))};
  }
  return {{"add this node to the node list",
           [](QuorumSection& changed) { changed.lists_this_node = true; }}};
}

Advice advice_on(const Facts& facts, const std::vector<Step>& choices) {
  std::vector<std::string> best;
  Precautions fewest;
  for (const Step& choice : choices) {
    auto more = precautions(facts, choice);
    if (best.empty() || more.effort() < fewest.effort()) {
      best = {choice.words};
      fewest = std::move(more);
    } else if (more == fewest) {
      best.push_back(choice.words);
    }
  }
  std::string change = sentence_of(best);
  if (!fewest.words.empty()) {
    change += fmt::format(" To be safe, also {}.", fmt::join(fewest.words, ", and "));
  }
  return {.change = change, .apply = fewest.needs_restart ? apply_by_restart(facts) : ""};
}

}  // namespace corosync_exporter::checks
