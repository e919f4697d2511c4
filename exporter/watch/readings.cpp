// SPDX-License-Identifier: Apache-2.0
#include "watch/readings.h"

#include <algorithm>
#include <cstddef>
#include <exception>
#include <utility>

#include "base/clock.h"
#include "config/defaults.h"
#include "kernel/sock_diag.h"
#include "model/settlement.h"

namespace corosync_exporter::watch {

using namespace model;

namespace {

// How many links one reading covers at least, however long it takes. A few are all read. Of many,
// it is a part that is large enough to keep the slow pace, or else a twelfth.
std::size_t least_of(std::size_t links, const Timing& timing) {
  constexpr std::size_t few = 8;
  const std::size_t readings = timing.has_slow_pace ? slow_every : 12;
  return links <= few ? links : (links + readings - 1) / readings;
}

// What corosync uses if corosync.conf does not configure encryption; see config/crypto_default.h.
Crypto default_crypto(bool encrypts, const config::Keys& keys) {
  const auto model = value_of(keys, "totem.crypto_model", config::Dialect::v3);
  return encrypts ? Crypto{.model = model.value(), .cipher = "aes256", .hash = "sha256"}
                  : Crypto{.model = "none", .cipher = "none", .hash = "none"};
}

}  // namespace

void Readings::read(const Request& request, SteadyTime now, const Report& report) {
  interrupted_ = false;
  afresh_.clear();
  const SteadyTime until = current_moment().steady + timing_.links_wait_after;
  if (request.has_provider && is_asked(Source::votequorum, request, now) &&
      try_source(Source::votequorum, now, report, [&] { read_votequorum(request, report); })) {
    succeed(Source::votequorum, now, report);
  }
  if (request.syncing) {
    return;
  }
  const bool asks_cmap = is_asked(Source::cmap, request, now);
  // A reading that was postponed is made in full.
  const bool all_of_cmap = request.statistics || attempts(Source::cmap).due();
  bool cmap = asks_cmap && try_source(Source::cmap, now, report, [&] {
                read_cmap(request, report);
                if (all_of_cmap && groups_.totem) {
                  observe_default_crypto(now);
                }
              });
  if (is_asked(Source::cfg, request, now) &&
      try_source(Source::cfg, now, report, [&] { read_cfg(now, request.urgent, report); })) {
    succeed(Source::cfg, now, report);
  }
  if (cmap && request.file) {
    compare_file(request, report);
  }
  if (cmap && all_of_cmap) {
    cmap = try_source(Source::cmap, now, report, [&] {
      if (!configuration_) {  // flow control has ended its connection
        read_cmap(request, report);
      }
      read_statistics({now, request.is_in_trouble, has_token_apart_}, until, report);
    });
  }
  if (cmap) {
    succeed(Source::cmap, now, report);
  }
}

void Readings::prove_life(const Report& report) {
  const SteadyTime begin = current_moment().steady;
  try {
    static_cast<void>(connected(cfg_).local_node());
  } catch (const CancelledError& cancelled) {
    give_up(Source::cfg, Drain::EndedBy::us);
    report(CallCancelled{.call = cancelled.call()});
  } catch (const CorosyncError& error) {
    // An error that corosync itself returned also proves that it is alive.
  }
  give_up(Source::cfg);
  report_answer(begin, report);
}

void Readings::report_answer(SteadyTime since, const Report& report) const {
  if (const auto answered = calls_.answered(); answered && *answered >= since) {
    report(Answered{.at = *answered});
  }
}

std::optional<SteadyTime> Readings::due() const {
  std::optional<SteadyTime> first;
  for (const auto& [source, attempts] : attempts_) {
    if (const auto due = attempts.due(); due && (!first || *due < *first)) {
      first = due;
    }
  }
  return first;
}

void Readings::disconnect() {
  give_up(Source::votequorum);
  give_up(Source::cmap);
  give_up(Source::cfg);
  attempts_.clear();
  strangers_.clear();
  votes_.reset();
  self_.reset();
  knet_addresses_.clear();
  memory_ = std::nullopt;
  cleared_ = {};
  encrypts_by_default_.reset();
  // The next corosync may be of another version.
  refuses_node_status_ = false;
  has_links_ = false;
}

bool Readings::is_asked(Source source, const Request& request, SteadyTime now) {
  const auto found = attempts_.find(source);
  if (found == attempts_.end()) {
    return !request.only_due;
  }
  return found->second.may_try(now, request.urgent) &&
         (!request.only_due || found->second.due().has_value());
}

bool Readings::try_source(Source source, SteadyTime now, const Report& report, const Read& read) {
  if (interrupted_) {
    interrupt(source, now, report);
    return false;
  }
  Outcome outcome = attempt(source, now, report, read);
  if (outcome == Outcome::put_off) {
    // Corosync's flow control applies to the connections that existed when it began. Corosync
    // answers on a newer one (libqb's qb_ipcs_request_rate_limit).
    afresh_.insert(source);
    outcome = attempt(source, now, report, read);
  }
  if (outcome == Outcome::put_off || outcome == Outcome::cancelled) {
    interrupted_ = true;
    interrupt(source, now, report);
  }
  return outcome == Outcome::read;
}

Readings::Outcome Readings::attempt(Source source, SteadyTime now, const Report& report,
                                    const Read& read) {
  const SteadyTime begin = current_moment().steady;
  try {
    read();
    return Outcome::read;
  } catch (const CancelledError& cancelled) {
    give_up(source, Drain::EndedBy::us);
    report_answer(begin, report);
    report(CallCancelled{.call = cancelled.call()});
    return Outcome::cancelled;
  } catch (const CorosyncError& error) {
    give_up(source);
    report_answer(begin, report);
    if (error.code() == CS_ERR_TRY_AGAIN) {
      return Outcome::put_off;
    }
    if (error.is_refusal()) {
      attempts(source).refused(now);
    } else {
      attempts(source).failed(now);
    }
    report(ReadingFailed{.source = source, .failure = error.failure()});
  } catch (const std::exception& error) {  // for example, no memory
    give_up(source);
    attempts(source).refused(now);
    report(ReadingFailed{.source = source, .failure = own_failure(error)});
  }
  return Outcome::failed;
}

void Readings::succeed(Source source, SteadyTime now, const Report& report) {
  attempts(source).succeeded(
      now, afresh_.contains(source) ? Attempts::Cost::connection : Attempts::Cost::little);
  report(SourceRead{source});
}

// Keeps the connection of a source that was skipped: if corosync hangs and is killed, only an open
// connection can remove its files from /dev/shm (Drain).
void Readings::interrupt(Source source, SteadyTime now, const Report& report) {
  attempts(source).interrupted(now);
  report(ReadingInterrupted{.source = source});
}

Attempts& Readings::attempts(Source source) {
  return attempts_.try_emplace(source, timing_).first->second;
}

void Readings::read_votequorum(const Request& request, const Report& report) {
  VotequorumReader& votequorum = connected(votequorum_);
  const VotesRead reading = votequorum.votes(request.voters);
  votes_ = reading.votes;
  report(reading);
  report(NewestRingRead{.ring = votequorum.newest_ring()});
}

void Readings::read_cmap(const Request& request, const Report& report) {
  const bool is_new = !configuration_;
  ConfigurationReader& configuration = connected(configuration_, memory_);
  if (request.file && (std::exchange(looked_for_, request.file) != request.file || is_new)) {
    configuration.look_for(request.file->parsed.keys);
    configuration.look_for(memory_ ? memory_->keys : config::Keys{});
    if (const config::Parsed& parsed = request.file->parsed;
        !parsed.keys.empty() && !parsed.error) {
      configuration.see_file(parsed.keys);
    }
  }
  generation_ = configuration.generation();
  const bool may_have_links =
      groups_.links && has_node_status(generation_) && !refuses_node_status_;
  has_links_ = has_links_ && may_have_links;  // even if the next call fails
  ConfigurationRead reading =
      configuration.cluster(request.nodes, [&] { return observe(request); });
  memory_ = configuration.memory();
  has_links_ = may_have_links && reading.info.transport == "knet";
  has_token_apart_ = has_token_apart(reading.info.transport);
  if (reading.device) {
    device_.locate(*reading.device, current_moment().steady);
  }
  if (groups_.links) {
    reading.redundant_rings = configuration.redundant_rings();
  }
  if (has_links_) {
    link_transports_ = configuration.link_transports();
  }
  configured_.clear();
  for (const auto& [id, node] : reading.nodes) {
    if (node.configured) {
      configured_.push_back(id);
    }
  }
  report(reading);
}

// A reload may have come since read_votequorum(). This is a part of cmap's reading, so attempt()
// gives up only cmap's connections.
void Readings::read_votes_again(const Request& request) {
  try {
    votes_ = connected(votequorum_).votes(request.voters).votes;
  } catch (const CancelledError&) {
    give_up(Source::votequorum, Drain::EndedBy::us);
    throw;
  } catch (const CorosyncError&) {
    give_up(Source::votequorum);
    throw;
  }
}

config::Observed Readings::observe(const Request& request) {
  if (votes_) {
    read_votes_again(request);
  }
  config::Observed observed{.rings = configuration_->rings(), .votes = votes_};
  for (const auto& [link, address] : knet_addresses_) {
    if (link.first == self_) {
      observed.own_addresses[link.second] = address;
    }
  }
  if (StatisticsReader::can_read(generation_)) {
    observed.is_knet = statistics().runs_knet();
  }
  try {
    if (groups_.machine) {
      observed.bound = kernel::SockDiag{}.udp_sockets();
    }
  } catch (const std::system_error&) {  // ClientWatch reports a kernel that does not answer
  }
  return observed;
}

// Nothing is kept while the keys name the encryption, so that a wrong conclusion cannot outlast its
// cause.
void Readings::observe_default_crypto(SteadyTime now) {
  const Settings& settings = configuration_->known_settings();
  if (settings.crypto || generation_ == Generation::v2 ||
      !StatisticsReader::can_read(generation_)) {
    encrypts_by_default_.reset();
    return;
  }
  const bool is_possible = configuration_->may_encrypt_by_default();
  const auto encrypts = statistics().encrypts(now, settings);
  if (!encrypts || (is_possible && configured_.size() < 2)) {  // a lone node sends nothing
    return;
  }
  // Lines that cmap has lost may still act: after any reload of 3.0, and after one that is rejected
  // or not finished.
  if (!*encrypts || (is_possible && settings.last_reload_succeeded != false)) {
    encrypts_by_default_ = encrypts;
  } else if (encrypts_by_default_ == false) {
    encrypts_by_default_.reset();
  }
}

void Readings::compare_file(const Request& request, const Report& report) {
  if (configuration_->is_outdated()) {  // knet's addresses may be newer than the keys
    report(NextStartRead{.next = NextStart{.file = request.file->path,
                                           .not_compared = "corosync has just reloaded it",
                                           .is_pending = true}});
    return;
  }
  config::Nodes nodes{
      .self = self_, .addresses = knet_addresses_, .encrypt_by_default = encrypts_by_default_};
  nodes.addresses.insert(configuration_->addresses().begin(), configuration_->addresses().end());
  if (votes_ && self_ && votes_->nodes.contains(*self_)) {
    nodes.own_votes = votes_->nodes.at(*self_).votes;
  }
  report(NextStartRead{.next = with_located_device(
                           next_start_.of(request.file, configuration_->in_force(), nodes))});
}

// The checks judge a file only if it differs from what is in force.
Shared<NextStart> Readings::with_located_device(Shared<NextStart> next) {
  if (!next->device || next->changes.empty()) {
    return next;
  }
  const bool is_new = std::ranges::any_of(next->changes, [](const SettingChange& change) {
    return change.key == "quorum.device.net.host" ||
           (change.key == "quorum.device.model" && change.in_force.value_or("").empty());
  });
  NextStart located = *next;
  (is_new ? next_device_ : device_).locate(*located.device, current_moment().steady);
  if (is_new && located.device->is_lookup_pending) {
    return NextStart{.file = next->file,
                     .not_compared = "a name server has not answered yet",
                     .is_pending = true,
                     .is_corosync_2 = next->is_corosync_2};
  }
  return located;
}

void Readings::read_cfg(SteadyTime now, bool urgent, const Report& report) {
  // It never changes, but without links only this call shows that cfg answers.
  if (!cfg_ || !self_ || links_.empty()) {
    self_ = connected(cfg_).local_node();
    report(LocalNodeRead{.id = *self_});
  }
  const NodeId self = *self_;
  try {
    links_ = has_links_ ? read_reachability(self, now, urgent, report) : std::vector<LinkId>{};
  } catch (const CorosyncError& error) {
    if (!CfgReader::lacks_node_status(error)) {
      throw;
    }
    refuses_node_status_ = true;
    has_links_ = false;
  }
}

std::vector<LinkId> Readings::read_reachability(NodeId self, SteadyTime now, bool urgent,
                                                const Report& report) {
  std::vector<LinkId> links;
  ReachabilityRead reading;
  knet_addresses_.clear();
  for (const NodeId id : configured_) {
    const auto stranger = strangers_.find(id);
    if (id == self || (stranger != strangers_.end() && !stranger->second.may_try(now, urgent))) {
      continue;
    }
    if (auto reachability = cfg_->reachability(id)) {
      strangers_.erase(id);
      for (auto& [number, link] : reachability->links) {
        link.transport = link_transports_.at(number);
        links.emplace_back(id, number);
        knet_addresses_[{id, number}] = link.remote_address;
        knet_addresses_[{self, number}] = link.local_address;
      }
      reading.nodes.emplace(id, *std::move(reachability));
    } else {
      strangers_.try_emplace(id, timing_).first->second.failed(now);
    }
  }
  report(reading);
  return links;
}

StatisticsReader& Readings::statistics() {
  return connected(statistics_, generation_, slow_after(timing_));
}

void Readings::read_statistics(When when, SteadyTime until, const Report& report) {
  Totem totem{.records_pauses = false};
  if (StatisticsReader::can_read(generation_)) {
    totem = groups_.totem ? statistics().totem(when) : statistics().ring_counters(when);
  }
  cleared_.carry_on(totem);
  if (const auto activity = activity_of(totem)) {
    report(RingActivityRead{.activity = *activity});
  }
  if (groups_.totem) {
    totem.settings = configuration_->settings();
    if (memory_ && memory_->may_have_lost_lines && !memory_->first_file && looked_for_ &&
        looked_for_->is_pending) {
      totem.settings.checksum.reset();  // the file may have lines that cmap has lost
    }
    if (!totem.settings.crypto && encrypts_by_default_) {
      const config::Keys none;
      totem.settings.crypto = default_crypto(*encrypts_by_default_, memory_ ? memory_->keys : none);
    }
    report(TotemRead{.totem = std::move(totem)});
  }
  if (has_links_ && has_statistics_map(generation_)) {
    auto links = statistics().links(links_, least_of(links_.size(), timing_), until, when);
    cleared_.carry_on(links);
    report(LinkStatisticsRead{.links = std::move(links)});
  }
}

void Readings::give_up(Source source, Drain::EndedBy ended_by) {
  switch (source) {
    case Source::votequorum:
      drain(votequorum_, ended_by);
      break;
    case Source::cmap:
      drain(configuration_, ended_by);
      drain(statistics_, ended_by);
      break;
    case Source::cfg:
      drain(cfg_, ended_by);
      break;
    case Source::kernel:
      break;
  }
}

template <class Reader, class... More>
Reader& Readings::connected(std::unique_ptr<Reader>& reader, const More&... more) {
  if (!reader) {
    reader = std::make_unique<Reader>(calls_, more...);
  }
  return *reader;
}

template <class Reader>
void Readings::drain(std::unique_ptr<Reader>& reader, Drain::EndedBy ended_by) {
  if (reader) {
    const int descriptor = reader->descriptor();
    drain_.add(std::move(reader), {descriptor}, current_moment().steady, ended_by);
  }
}

}  // namespace corosync_exporter::watch
