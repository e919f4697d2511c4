// SPDX-License-Identifier: Apache-2.0
// What corosync runs with. After a reload, cmap has what corosync was told: it also takes settings
// that act only at a start, and it loses those whose lines were removed.
//
// So `after_loading` remembers the values from before a reload, and `corrected` overrules them with
// what can be observed. A corrected state is never remembered, so no observation outlasts the next.
//
// A reload can delete a few keys from cmap, but cannot set them again (`refused_by_reloads`). So
// after two reloads that it has not seen, an exporter cannot tell a line that was put back from a
// new one.
//
// Where nothing helps, `keys` has a guess, and `unproven` names it. A guess may keep a warning
// away. But it is never a claim of encryption, and may-stop gives a note for it.
//
// Pure. Threads: a plain value, for one run of corosync.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "config/keys.h"
#include "kernel/sockets.h"
#include "model/facts.h"

namespace corosync_exporter::config {

struct InForce {
  Dialect dialect = Dialect::v3;
  bool reloads_crypto = false;  // corosync 3.1 does, with knet
  Keys keys{};
  Keys loaded{};                // as cmap has them
  bool has_seen_start = false;  // the first keys were from before any reload
  bool was_reloaded = false;
  // Keys that have a value from an unseen reload or none at all, and cannot be observed.
  std::set<std::string> unknown{};
  std::set<std::string> unproven{};  // keys whose values are guesses
  // For with_lines_put_back:
  bool may_have_lost_lines = false;  // two reloads or more came before the first keys
  std::optional<Keys> first_file{};  // the first corosync.conf that the exporter has seen
  bool operator==(const InForce&) const = default;
};

// Empty values are unknown.
struct Observed {
  std::optional<bool> is_knet{};
  std::optional<std::vector<kernel::UdpSocket>> bound{};
  std::map<model::LinkNumber, std::string> own_addresses{};
  std::multimap<int, std::string> in_network{};  // own addresses that fit a link's bindnetaddr
  std::optional<int> rings{};                    // of corosync 2
  std::optional<model::Votes> votes{};
  model::TieBreaker::Kind tie_breaker = model::TieBreaker::Kind::unknown;
  bool is_tie_breaker_due = false;  // a start with the loaded options would turn it on
};

// `state` with the keys that cmap has now.
[[nodiscard]] InForce after_loading(InForce state, const Keys& loaded);
// Only needed after a reload.
[[nodiscard]] InForce corrected(InForce state, const Observed& observed);
// `state` with the lines of `file` that cmap may have lost: one reload has deleted their keys, and
// the reload that brought the lines back could not set them again.
[[nodiscard]] InForce with_lines_put_back(InForce state, const Keys& file);
// What an exporter would find that starts now, before it observes.
[[nodiscard]] InForce without_memory(const InForce& state);
// Whether a later observation may tell what is unknown.
[[nodiscard]] bool awaits_observation(const InForce& state);

// The keys for which cmap does not show, after a reload, that their values are in force.
[[nodiscard]] std::set<std::string> keys_in_doubt(const InForce& state);
// Empty if it is unknown or a guess.
[[nodiscard]] std::optional<model::Crypto> crypto_of(const InForce& state);

// The keys of the file that corosync has last loaded, as far as cmap shows them.
[[nodiscard]] Keys last_file(const InForce& state);

// Whether it is known that no reload puts `next`'s value of the key into force.
[[nodiscard]] bool needs_restart(const InForce& state, const Keys& next, std::string_view key);
// Whether corosync-cmapctl can put a new value into force.
[[nodiscard]] bool is_settable(std::string_view key);
// Whether the key has the same effect in both.
[[nodiscard]] bool has_same_effect(const InForce& state, const Keys& next, std::string_view key);

}  // namespace corosync_exporter::config
