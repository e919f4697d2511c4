// SPDX-License-Identifier: Apache-2.0
#include "status/report.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "base/utf8.h"
#include "model/incident.h"
#include "status/change_words.h"
#include "status/words.h"

namespace corosync_exporter::status {

using namespace model;

namespace {

constexpr const char* watchdog_claims_it = "; its watchdog says that it reset the machine";

// The words after "quorate" or "without quorum".
std::string lengths_in_words(const Stamp& stamp) {
  const bool is_lost = stamp.quorum == QuorumState::lost && stamp.lost_for;
  return (is_lost ? " " + for_at_least(stamp.is_lost_at_least) + age_text(*stamp.lost_for) : "") +
         (stamp.unsettled_for ? ", membership unsettled for " + age_text(*stamp.unsettled_for)
                              : "");
}

std::string stamp_in_words(const Stamp& stamp) {
  return quorum_in_words(quorate_at(stamp)) + lengths_in_words(stamp);
}

void append(std::string& list, const std::string& item) {
  list += (list.empty() ? "" : ", ") + item;
}

std::string sample_in_words(const Stamp& stamp, const Sample& sample, const Names& names) {
  std::string text = stamp_in_words(stamp);
  if (sample.members) {
    append(text, counted(*sample.members, "member"));
  }
  if (sample.votes_present && sample.votes_expected && sample.votes_required) {
    append(text, std::to_string(*sample.votes_present) + " of " +
                     counted(*sample.votes_expected, "vote") + " (" +
                     std::to_string(*sample.votes_required) + " needed)");
  }
  if (sample.syncing) {
    append(text, "in a sync");
  }
  if (sample.busy) {
    append(text, "corosync is busy");
  }
  if (sample.token_interval) {
    append(text, "token every " + duration_text(*sample.token_interval));
  }
  if (sample.retransmits.value_or(0) != 0) {
    append(text, counted(*sample.retransmits, "retransmit") + " so far");
  }
  for (const Sample::Link& link : sample.links) {
    const auto name = names.find(link.node);
    const std::string state = link.latency ? duration_text(*link.latency) : "up";
    append(text, "link " + std::to_string(link.number) + " to " +
                     (name != names.end() ? name->second : "node " + to_string(link.node)) + " " +
                     (link.connected ? state : "down"));
  }
  return "sample: " + text;
}

std::string event_in_words(const Told& told, const RecordEntry& entry) {
  const std::string words = in_words(told);
  if (told.change.kind == ChangeKind::exporter_started && !entry.boot.empty()) {
    return words + ", in boot " + entry.boot;
  }
  return told.change.kind == ChangeKind::connected ? words + lengths_in_words(entry.stamp) : words;
}

// REQUIRES: it is a change or a sample.
std::string entry_in_words(const RecordEntry& entry, const Names& names) {
  const auto* const sample = std::get_if<Sample>(&entry.what);
  return sample != nullptr
             ? sample_in_words(entry.stamp, *sample, names)
             : event_in_words(named(std::get<Happened>(entry.what).told, names), entry);
}

std::string unreadable_in_words(const Unreadable& unreadable) {
  if (unreadable.version) {
    return unreadable.file + " has format version " + std::to_string(*unreadable.version) +
           ", which needs a later exporter";
  }
  return unreadable.lines == 0
             ? unreadable.file + " cannot be read"
             : unreadable.file + " has " + counted(unreadable.lines, "damaged line");
}

std::string resets_in_words(const Resets& resets) {
  if (!resets.newest) {
    return "none";
  }
  std::string text = std::to_string(total_of(resets));
  if (resets.incident) {
    text += "; " + std::to_string(in_a_row(resets)) + " in a row since " +
            rfc3339(resets.incident->first.last_entry.at);
  }
  const Reset& newest = *resets.newest;
  return text + "; the newest after " + rfc3339(newest.last_entry.at) + ", " +
         stamp_in_words(newest.last_entry) + (newest.by_watchdog ? watchdog_claims_it : "");
}

}  // namespace

void Report::take(const RecordEntry& entry) {
  const std::uint64_t resets = total_of(replay_.resets());
  const auto end = replay_.take(entry);
  follow_clock(entry);
  first_ = first_.value_or(entry.stamp.at);
  if (!std::holds_alternative<Resets>(entry.what)) {
    last_ = entry.stamp;
    has_clean_end_ = is_about(entry, ChangeKind::exporter_stopped);
  }
  if (std::exchange(follows_gap_, false)) {
    events_.push_back({.at = entry.stamp.at, .words = "entries before this time are missing"});
  }
  if (total_of(replay_.resets()) != resets) {
    unclaimed_.reset();
  }
  if (end) {
    add_end(*end);
  }
  if (const auto& newest = replay_.resets().newest; unclaimed_ && newest && newest->by_watchdog) {
    events_[std::exchange(unclaimed_, std::nullopt).value()].words += watchdog_claims_it;
  }
  if (std::holds_alternative<Happened>(entry.what)) {
    const Told told = named(replay_.newest_change(), replay_.names());
    Event event{
        .at = on_clock(record_clock, told.at),
        .words = event_in_words(told, entry),
        .unnamed = lacks_names(told) ? std::make_shared<const RecordEntry>(entry) : nullptr};
    const bool is_dated_back = event.at < entry.stamp.at;
    insert(std::move(event), is_dated_back ? final_events_ : events_.size());
  } else if (std::holds_alternative<Sample>(entry.what)) {
    samples_.push_back(entry);
    while (std::chrono::abs(entry.stamp.at - samples_.front().stamp.at) > samples_before_reset) {
      samples_.pop_front();
    }
  } else if (const auto* const setup = std::get_if<Setup>(&entry.what)) {
    take_setup(*setup);
  } else if (const auto* const unknown = std::get_if<UnknownKind>(&entry.what)) {
    events_.push_back({.at = entry.stamp.at, .words = unknown->kind + " (from a later exporter)"});
  }
}

void Report::skip() {
  replay_.skip();
  samples_.clear();
  follows_gap_ = true;
}

void Report::follow_clock(const RecordEntry& entry) {
  const BootClock::News& news = replay_.clock_news();
  if (news.are_final) {
    final_events_ = events_.size();
    is_first_final_ = first_.has_value();
  }
  if (news.correction == Duration::zero()) {
    return;
  }
  for (std::size_t i = final_events_; i < events_.size(); ++i) {
    events_[i].at = moved(events_[i].at, news.correction);
  }
  for (RecordEntry& sample : samples_) {
    if (sample.boot == entry.boot) {
      sample.stamp.at = moved(sample.stamp.at, news.correction);
    }
  }
  if (first_ && !is_first_final_) {
    first_ = moved(*first_, news.correction);
  }
}

void Report::add_end(const Told& end) {
  Event event{.at = on_clock(record_clock, end.at), .words = in_words(end)};
  const auto& newest = replay_.resets().newest;
  if (end.change.kind == ChangeKind::host_reset && newest) {
    add_samples();
    event.words += "; " + stamp_in_words(newest->last_entry);
    unclaimed_ = events_.size();
    final_events_ = events_.size() + 1;  // they belong to the boot before
  }
  events_.push_back(std::move(event));
}

// A run in which corosync never answered knows only the machine.
void Report::take_setup(const Setup& setup) {
  if (setup.node_id) {
    setup_ = setup;
  }
  setup_.exporter = setup.exporter;
  setup_.kernel = setup.kernel;
  setup_.host = setup.host;
}

void Report::add_samples() {
  for (RecordEntry& sample : std::exchange(samples_, {})) {
    const SystemTime at = sample.stamp.at;
    insert({.at = at, .unnamed = std::make_shared<const RecordEntry>(std::move(sample))}, 0);
  }
}

void Report::insert(Event event, std::size_t from) {
  const auto earlier =
      std::find_if(events_.rbegin(), events_.rend() - static_cast<std::ptrdiff_t>(from),
                   [&](const Event& other) { return other.at <= event.at; });
  events_.insert(earlier.base(), std::move(event));
}

std::vector<std::string> Report::head() const {
  std::vector<std::string> lines;
  std::string node;
  if (setup_.node_id) {
    append(node, "id " + to_string(*setup_.node_id));
  }
  if (!setup_.cluster.empty()) {
    append(node, "cluster " + setup_.cluster);
  }
  if (setup_.nodes) {
    append(node, counted(*setup_.nodes, "node"));
  }
  if (!setup_.host.empty()) {
    append(node, "host " + setup_.host);
    lines.push_back("node: " + node);
    lines.push_back("versions: corosync-exporter " + setup_.exporter + ", Linux " + setup_.kernel);
  }
  if (setup_.token_timeout && setup_.consensus_timeout) {
    lines.push_back("timeouts: token " + duration_text(*setup_.token_timeout) + ", consensus " +
                    duration_text(*setup_.consensus_timeout));
  }
  if (std::string links = setup_.transport; !links.empty()) {
    for (const auto& [number, address] : setup_.links) {
      append(links, "link " + std::to_string(number) + " at " + address);
    }
    lines.push_back("links: " + links);
  }
  lines.push_back("resets: " + resets_in_words(replay_.resets()));
  if (first_) {
    lines.push_back("record: from " + rfc3339(*first_) + " to " + rfc3339(last_.at) +
                    (has_clean_end_ ? ""
                                    : ", then " + stamp_in_words(last_) +
                                          "; the exporter still runs, or ended without a stop"));
    lines.push_back("times: " + std::string{accuracy_of_times});
  }
  for (const Unreadable& unreadable : unreadable_) {
    lines.push_back("unreadable: " + unreadable_in_words(unreadable));
  }
  return lines;
}

std::string Report::text() const {
  std::string node = !setup_.node.empty() ? setup_.node : setup_.host;
  node = node.empty() ? "-" : printable(node);
  std::string text;
  for (const std::string& line : head()) {
    text.append("# ").append(node).append(" ").append(printable(line)).append("\n");
  }
  for (const auto& [at, words, unnamed] : events_) {
    text.append(rfc3339(at)).append(" ").append(node).append(" ");
    text.append(printable(unnamed ? entry_in_words(*unnamed, replay_.names()) : words))
        .append("\n");
  }
  return text;
}

}  // namespace corosync_exporter::status
