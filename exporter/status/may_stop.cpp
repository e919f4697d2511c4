// SPDX-License-Identifier: Apache-2.0
#include "status/may_stop.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include "model/node_list.h"
#include "status/words.h"

namespace corosync_exporter::status {
namespace {

using model::Cause;
using model::Outlook;

std::string reason_for(const model::Foretold& foretold) {
  const bool stays = foretold.outlook == Outlook::quorate;
  const std::string left = std::to_string(foretold.votes_left) + " of " +
                           counted(foretold.votes_present, "vote") + " would remain";
  const std::string against = left + ", " + std::to_string(foretold.votes_required) + " needed";
  switch (foretold.cause) {
    case Cause::votes:
      return against +
             (foretold.lacks_device_vote ? ", and the vote of the quorum device is missing" : "");
    case Cause::tie_breaker:
      if (foretold.outlook == Outlook::unknown) {
        return left + ", but it is unknown which node breaks the tie";
      }
      return left + (stays ? ", with the tie breaker" : ", without the tie breaker");
    case Cause::nobody_left:
      return "no node would remain";
    case Cause::device:
      return against + "; this relies on qnetd, which gives the rest";
    case Cause::qnetd_stops:
      return against + ", and qnetd would stop with the node on which it runs";
    case Cause::not_connected:
      return "corosync does not answer";
    case Cause::no_quorum:
      return "the answering node has no quorum";
    case Cause::forming:
      return "a new membership is forming, or cannot be formed";
    case Cause::not_read:
      return "not all values that decide this have been read yet";
    case Cause::busy:
      return "corosync is busy or hangs, so its membership may be old";
    case Cause::no_proof:
      return against + ", but there is no recent proof that the membership works";
    case Cause::unreachable:
      return against + ", but another member is not reachable and may be gone";
    case Cause::unknown_member:
      return against + ", but a remaining member is not in the answering node's corosync.conf";
    case Cause::vote_missing:
      return against + ", and the quorum device does not vote on each remaining node";
    case Cause::vote_unproven:
      return against + ", and with lms and wait_for_all the device votes even if qnetd is gone";
    case Cause::vote_contested:
      return against + ", and qnetd may vote for a missing node instead";
    case Cause::vote_uncertain:
      return against + ", and the quorum device may or may not vote in time";
    case Cause::last_man_standing:
      return against + ", but last_man_standing may change this number at any moment";
    case Cause::allow_downscale:
      return against + ", but allow_downscale changes this number when nodes leave";
    case Cause::several:
      return left + ", and quorum depends on the order in which the nodes stop";
  }
  return "";
}

}  // namespace

std::string in_words(const model::Foretold& foretold) {
  const std::string answer = foretold.outlook == Outlook::quorate ? "may stop"
                             : foretold.outlook == Outlook::lost  ? "must not stop"
                                                                 : "unknown whether a stop is safe";
  return answer + ": " + reason_for(foretold);
}

std::vector<Note> notes_of(const model::Concerns& concerns) {
  std::vector<Note> notes;
  const auto add = [&](std::string_view code, std::string text) {
    notes.push_back({.code = code, .text = std::move(text)});
  };
  if (concerns.membership_age) {
    add("membership_young",
        "the membership changed " + age_text(*concerns.membership_age) + " ago");
  }
  if (const std::size_t count = concerns.on_last_link.size(); count != 0) {
    add("last_link", (count == 1 ? "only one link to " : "only one link each to ") +
                         listed(concerns.on_last_link, count) + " is up");
  }
  if (concerns.has_faulty_ring) {
    add("ring_faulty", "one of the redundant rings is faulty");
  }
  if (concerns.are_links_unknown) {
    add("links_unknown", "it is not known whether all links are up");
  }
  if (concerns.retransmits) {
    add("retransmits", *concerns.retransmits +
                           " sends messages again and again, so a member may not get them, and no "
                           "new membership may form after the stop");
  }
  if (concerns.has_stuck_client) {
    add("client_stuck", "a client of corosync on " + *concerns.has_stuck_client +
                            " does not read its messages, so its peers may hang after the stop");
  }
  if (concerns.has_failing_disk) {
    add("disk_fails", "the disk of " + *concerns.has_failing_disk +
                          " is read-only, full, faulty or stalled, so corosync there may exit or "
                          "hang after the stop; repair that disk first");
  }
  const std::string warning = "the node may not come back: ";
  if (concerns.is_configuration_unknown) {
    add("configuration_unknown",
        warning + "the configuration of the answering node could not be read");
  }
  if (concerns.reload_failed) {
    add("reload_failed", warning + "the last reload of corosync.conf failed on the answering node");
  }
  if (concerns.may_reload_have_failed) {
    // deploy/may-stop drops a lone note with this code if corosync's own test accepts the file.
    add("reload_unknown",
        "it is not known whether the last reload of corosync.conf failed; --local as root checks "
        "the file");
  }
  if (concerns.listed_twice) {
    add("node_listed_twice", warning + reason_of(*concerns.listed_twice));
  }
  const auto& next = concerns.next_start;
  if (next && next->error) {
    add("will_not_start", warning + "corosync will not start: " + error_of(*next));
  } else if (concerns.refusal) {
    add("will_not_start", warning + "corosync will not start with this configuration, because " +
                              std::string{reason_of(*concerns.refusal)});
  }
  if (next && !next->changes.empty()) {
    add("restart_changes", warning + "a restart changes " + changes_of(*next));
  }
  for (const std::string& line : next ? next->unproven_lines : std::vector<std::string>{}) {
    add("line_unproven",  // deploy/may-stop knows these words
        "nothing shows whether corosync runs with \"" + line + "\" both now and after a restart");
  }
  if (const auto& other = concerns.mistaken_for) {
    add("host_name_taken",
        warning + "corosync would start as node " + to_string(other->id) +
            ", because that entry of the node list fits this machine's host name " +
            other->host_name);
  }
  if (next && next->is_pending) {
    add("file_pending", "corosync.conf is not compared, because " + next->not_compared);
  }
  if (const std::size_t count = concerns.outdated.size(); count != 0) {
    add("config_outdated", warning + "config_version is lower on " +
                               listed(concerns.outdated, count) + " than on another member");
  }
  return notes;
}

std::vector<std::string> in_words(const model::Concerns& concerns) {
  std::vector<std::string> texts;
  for (Note& note : notes_of(concerns)) {
    texts.push_back(std::move(note.text));
  }
  return texts;
}

std::string answer_line(const std::vector<std::string>& names, const model::Foretold& foretold,
                        const model::Concerns& concerns) {
  std::string line =
      (names.empty() ? "this node" : listed(names, names.size())) + ": " + in_words(foretold);
  for (const std::string& note : in_words(concerns)) {
    line += "; note: " + note;
  }
  const auto& next = concerns.next_start;
  if (!next || next->is_pending) {
    return line;
  }
  if (!next->not_compared.empty()) {
    return line + "; " + model::not_compared_in_words(next->file, next->not_compared);
  }
  return next->file == model::usual_corosync_conf ? line : line + "; its file is " + next->file;
}

// On "device", deploy/may-stop also needs an answer from the nodes that stop: qnetd may run there.
std::string_view name_of(Cause cause) {
  using Row = std::pair<Cause, std::string_view>;
  static constexpr std::array names{
      Row{Cause::votes, "votes"},
      Row{Cause::tie_breaker, "tie_breaker"},
      Row{Cause::nobody_left, "nobody_left"},
      Row{Cause::device, "device"},
      Row{Cause::qnetd_stops, "qnetd_stops"},
      Row{Cause::not_connected, "not_connected"},
      Row{Cause::no_quorum, "no_quorum"},
      Row{Cause::forming, "forming"},
      Row{Cause::not_read, "not_read"},
      Row{Cause::busy, "busy"},
      Row{Cause::no_proof, "no_proof"},
      Row{Cause::unreachable, "unreachable"},
      Row{Cause::unknown_member, "unknown_member"},
      Row{Cause::vote_missing, "vote_missing"},
      Row{Cause::vote_unproven, "vote_unproven"},
      Row{Cause::vote_contested, "vote_contested"},
      Row{Cause::vote_uncertain, "vote_uncertain"},
      Row{Cause::last_man_standing, "last_man_standing"},
      Row{Cause::allow_downscale, "allow_downscale"},
      Row{Cause::several, "several"},
  };
  static_assert(names.size() == static_cast<std::size_t>(Cause::several) + 1);
  return std::ranges::find(names, cause, &Row::first)->second;
}

}  // namespace corosync_exporter::status
