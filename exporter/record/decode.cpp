// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <limits>
#include <nlohmann/json.hpp>
#include <optional>
#include <stdexcept>
#include <utility>
#include <vector>

#include "base/utf8.h"
#include "model/boot_clock.h"
#include "record/format.h"

namespace corosync_exporter::record {

using namespace model;

namespace {

class Invalid : public std::runtime_error {
 public:
  Invalid() : std::runtime_error{"a value of the record is invalid"} {}
};

void require(bool condition) {
  if (!condition) {
    throw Invalid{};
  }
}

template <class Value>
Value needed(std::optional<Value> value) {
  require(value.has_value());
  return std::move(value).value();
}

// The fields of a JSON object. A field may be absent; one of a wrong type or size throws Invalid.
class Fields {
 public:
  explicit Fields(const nlohmann::json& object) : object_{&object} { require(object.is_object()); }

  template <class Number = std::uint64_t>
  [[nodiscard]] std::optional<Number> number(const char* key) const {
    const auto* const field = find(key);
    if (field == nullptr) {
      return std::nullopt;
    }
    require(field->is_number_unsigned() &&
            field->get<std::uint64_t>() <= std::numeric_limits<Number>::max());
    return field->get<Number>();
  }

  [[nodiscard]] std::optional<bool> flag(const char* key) const {
    const auto* const field = find(key);
    require(field == nullptr || field->is_boolean());
    return field != nullptr ? std::optional{field->get<bool>()} : std::nullopt;
  }

  // Empty if it is absent.
  [[nodiscard]] std::string text(const char* key) const {
    constexpr std::size_t most_bytes = 256;
    const auto* const field = find(key);
    require(field == nullptr || field->is_string());
    return field != nullptr ? shortened(field->get_ref<const std::string&>(), most_bytes) : "";
  }

  [[nodiscard]] std::optional<Duration> seconds(const char* key) const {
    const auto* const field = find(key);
    if (field == nullptr) {
      return std::nullopt;
    }
    require(field->is_number());
    const std::chrono::duration<double> duration{field->get<double>()};
    require(duration.count() >= 0 && duration < too_long);
    return std::chrono::round<std::chrono::microseconds>(duration);
  }

  [[nodiscard]] SystemTime time(const char* key) const { return needed(from_rfc3339(text(key))); }

  [[nodiscard]] NodeId node() const { return NodeId{needed(number<std::uint32_t>("id"))}; }
  [[nodiscard]] LinkNumber link() const { return needed(number<LinkNumber>("link")); }

  [[nodiscard]] std::optional<Fields> object(const char* key) const {
    const auto* const field = find(key);
    return field != nullptr ? std::optional{Fields{*field}} : std::nullopt;
  }

  [[nodiscard]] std::vector<Fields> list(const char* key,
                                         std::size_t most = Timeline::most_subjects) const {
    std::vector<Fields> objects;
    if (const auto* const field = find(key)) {
      require(field->is_array() && field->size() <= most);
      for (const auto& one : *field) {
        objects.emplace_back(one);
      }
    }
    return objects;
  }

 private:
  [[nodiscard]] const nlohmann::json* find(const char* key) const {
    const auto found = object_->find(key);
    return found != object_->end() ? &*found : nullptr;
  }

  const nlohmann::json* object_;
};

// The one of `all` that has this name.
template <class Values>
auto named_in(const Values& all, const std::string& name) {
  const auto found = std::ranges::find(all, name, [](auto value) { return name_of(value); });
  require(found != all.end());
  return *found;
}

std::optional<RingId> read_ring(const std::optional<Fields>& ring) {
  return ring ? std::optional{RingId{.leader = ring->node(),
                                     .sequence = needed(ring->number("sequence"))}}
              : std::nullopt;
}

Stamp read_stamp(const Fields& line) {
  const auto lost_at = line.seconds("lost_at_uptime_seconds");
  return {.at = line.time("at"),
          .quorum = named_in(quorum_states, line.text("quorum")),
          .lost_for = line.seconds("lost_seconds"),
          .is_lost_at_least = line.flag("lost_at_least") == true,
          .lost_in = read_ring(line.object("lost_in")),
          .lost_at = lost_at ? std::optional{SteadyTime{*lost_at}} : std::nullopt,
          .unsettled_for = line.seconds("unsettled_seconds")};
}

std::optional<std::pair<std::uint32_t, std::uint32_t>> read_step(const Fields& line,
                                                                 const char* from, const char* to) {
  const auto before = line.number<std::uint32_t>(from);
  return before ? std::optional{std::pair{*before, needed(line.number<std::uint32_t>(to))}}
                : std::nullopt;
}

Happened read_change(const Fields& line, ChangeKind kind, const Stamp& stamp) {
  Told told{.change = {.kind = kind,
                       .lasted = line.seconds("seconds"),
                       .is_at_least = line.flag("at_least") == true,
                       .votes = read_step(line, "from_votes", "to_votes"),
                       .mtu_bytes = read_step(line, "from_bytes", "to_bytes"),
                       .times = line.number("times"),
                       .sent = line.number("sent"),
                       .ring = line.number<std::uint32_t>("ring"),
                       .client = {.process = line.text("process"),
                                  .service = line.text("service"),
                                  .socket = line.number<std::uint32_t>("socket").value_or(0),
                                  .is_behind = line.flag("behind") == true}},
            .more = line.number<std::uint32_t>("more").value_or(0),
            .late_by = line.seconds("late_seconds")};
  Change& change = told.change;
  // `at` is rounded down, which must not put a silence before the events of the last answer.
  told.at = on_record_clock(
      moved(stamp.at, -std::chrono::floor<std::chrono::milliseconds>(dated_back_by(change))));
  told.quorate = kind == ChangeKind::connected ? quorate_at(stamp) : std::nullopt;
  for (const Fields& node : line.list("nodes")) {
    change.nodes.push_back(node.node());
    told.names.push_back(node.text("name"));
  }
  for (const Fields& link : line.list("links")) {
    change.links.emplace_back(link.node(), link.link());
    told.names.push_back(link.text("name"));
  }
  if (const std::string source = line.text("source"); !source.empty()) {
    change.source = named_in(all_sources, source);
  }
  if (std::string call = line.text("call"); !call.empty()) {
    change.failure = Failure{.call = std::move(call),
                             .error = line.text("error"),
                             .detail = line.text("detail"),
                             .may_be_isolated = line.flag("may_be_isolated").value_or(false)};
  }
  if (const auto token_lost = line.flag("token_lost")) {
    change.signs = Signs{.links_down = line.flag("links_down"),
                         .token_lost = *token_lost,
                         .consensus_timed_out = needed(line.flag("consensus_timed_out"))};
  }
  require(is_whole(change) && (change.nodes.empty() || change.links.empty()));
  return {.told = std::move(told),
          .place = line.flag("continues") == true ? Timeline::Place::newest_entry
                                                  : Timeline::Place::new_entry};
}

Sample read_sample(const Fields& line) {
  Sample sample{.members = line.number("members"),
                .votes_present = line.number("votes_present"),
                .votes_required = line.number("votes_required"),
                .votes_expected = line.number("votes_expected"),
                .token_interval = line.seconds("token_interval_seconds"),
                .retransmits = line.number("retransmits"),
                .syncing = line.flag("syncing") == true,
                .busy = line.flag("busy") == true};
  for (const Fields& link : line.list("links")) {
    sample.links.push_back({.node = link.node(),
                            .number = link.link(),
                            .connected = needed(link.flag("up")),
                            .latency = link.seconds("latency_seconds")});
  }
  return sample;
}

Setup read_setup(const Fields& line) {
  Setup setup{.exporter = line.text("exporter"),
              .kernel = line.text("kernel"),
              .host = line.text("host"),
              .node = line.text("node"),
              .cluster = line.text("cluster"),
              .transport = line.text("transport"),
              .nodes = line.number("configured_nodes"),
              .token_timeout = line.seconds("token_seconds"),
              .consensus_timeout = line.seconds("consensus_seconds")};
  if (const auto id = line.number<std::uint32_t>("node_id")) {
    setup.node_id = NodeId{*id};
  }
  for (const Fields& link : line.list("links")) {
    setup.links[link.link()] = link.text("address");
  }
  for (const Fields& node : line.list("nodes", Setup::most_names)) {
    setup.names[node.node()] = node.text("name");
  }
  return setup;
}

Reset read_reset(const Fields& line) {
  return {.last_entry = read_stamp(needed(line.object("last_entry"))),
          .detected = line.time("detected"),
          .by_watchdog = line.flag("by_watchdog") == true};
}

Resets read_resets(const Fields& line) {
  Resets resets;
  const Fields counts = needed(line.object("resets"));
  for (const QuorumState state : quorum_states) {
    const std::string key{name_of(state)};
    if (const auto count = needed(counts.number<std::uint32_t>(key.c_str())); count != 0) {
      resets.counts[state] = count;
    }
  }
  if (line.object("last_entry")) {
    resets.newest = read_reset(line);
  }
  if (const auto in_a_row = line.number<std::uint32_t>("in_a_row")) {
    require(resets.newest && *in_a_row > 1);
    resets.incident = {.resets = *in_a_row, .first = read_reset(needed(line.object("first")))};
  }
  return resets;
}

RecordEntry read_entry(const Fields& line) {
  RecordEntry entry{.stamp = read_stamp(line),
                    .boot = line.text("boot"),
                    .uptime = line.seconds("uptime_seconds")};
  const std::string kind = line.text("kind");
  if (kind == "sample") {
    entry.what = read_sample(line);
  } else if (const auto change = change_kind_from(kind)) {
    entry.what = read_change(line, *change, entry.stamp);
  } else if (kind == "setup") {
    entry.what = read_setup(line);
  } else if (kind == "resets") {
    entry.what = read_resets(line);
  } else if (kind == "reset_found") {
    require(line.object("last_entry").has_value());
    entry.what = ResetFound{.resets = read_resets(line)};
  } else if (kind == "unreadable") {
    entry.what = Unreadable{.file = line.text("file"),
                            .lines = needed(line.number("lines")),
                            .version = line.number("version")};
  } else {
    require(!kind.empty());
    entry.what = UnknownKind{.kind = kind};
  }
  return entry;
}

}  // namespace

std::variant<RecordEntry, Damaged, LaterVersion> decode(std::string_view line) {
  // The parser would take a zero for the end of its input.
  if (line.contains('\0')) {
    return Damaged{};
  }
  const auto json = nlohmann::json::parse(line, nullptr, /*allow_exceptions=*/false);
  if (!json.is_object()) {
    return Damaged{};
  }
  try {
    const Fields fields{json};
    const std::uint64_t version = needed(fields.number("v"));
    if (version > format_version) {
      return LaterVersion{.version = version};
    }
    require(version == format_version);
    return read_entry(fields);
  } catch (const Invalid&) {
    return Damaged{};
  }
}

}  // namespace corosync_exporter::record
