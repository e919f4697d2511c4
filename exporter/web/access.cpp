// SPDX-License-Identifier: Apache-2.0
#include "web/access.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/rand.h>

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <future>
#include <iterator>
#include <stdexcept>
#include <thread>
#include <utility>

#include "web/bcrypt.h"

namespace corosync_exporter::web {
namespace {

using std::chrono::nanoseconds;

// ---- The header --------------------------------------------------------------------------------

// Keeps passwords shorter than 512 bytes, the limit of crypt(3). bcrypt uses only 72 bytes.
constexpr std::size_t longest_header = 640;

struct Credentials {
  std::string name;
  std::string password;
};

// Requires padding, and refuses line breaks and unused bits. So each text has only one valid form:
// the one that OpenSSL writes.
std::optional<std::string> decode_base64(std::string_view text) {
  const auto bytes = [](std::string& of) { return reinterpret_cast<unsigned char*>(of.data()); };
  std::string decoded(text.size(), '\0');
  const int length =
      EVP_DecodeBlock(bytes(decoded), reinterpret_cast<const unsigned char*>(text.data()),
                      static_cast<int>(text.size()));
  const int padding = text.ends_with("==") ? 2 : text.ends_with('=') ? 1 : 0;
  if (length < padding) {
    return std::nullopt;
  }
  decoded.resize(static_cast<std::size_t>(length - padding));
  std::string encoded(text.size(), '\0');
  EVP_EncodeBlock(bytes(encoded), bytes(decoded), static_cast<int>(decoded.size()));
  return encoded == text ? std::optional{decoded} : std::nullopt;
}

std::optional<Credentials> credentials_of(std::string_view authorization) {
  constexpr std::string_view scheme = "basic ";
  if (authorization.size() > longest_header || authorization.size() < scheme.size() ||
      strncasecmp(authorization.data(), scheme.data(), scheme.size()) != 0) {
    return std::nullopt;
  }
  const auto encoded = authorization.find_first_not_of(' ', scheme.size());
  const auto decoded =
      decode_base64(encoded == std::string_view::npos ? "" : authorization.substr(encoded));
  const auto colon = decoded ? decoded->find(':') : std::string::npos;
  // bcrypt would ignore everything after a NUL.
  if (colon == std::string::npos || decoded->contains('\0')) {
    return std::nullopt;
  }
  return Credentials{.name = decoded->substr(0, colon), .password = decoded->substr(colon + 1)};
}

// ---- Limits ------------------------------------------------------------------------------------

constexpr unsigned tries_of_one = 3;
constexpr int between_tries_of_one = 60;  // times the duration of a check
constexpr unsigned tries_of_all = 10;
constexpr int between_tries = 10;
constexpr unsigned most_waiting = 4;
constexpr std::size_t most_wrong = 64;

// How many of the ten checks a client must leave to clients with fewer checks, at most.
constexpr unsigned most_left_for_own = 6;
constexpr unsigned most_left_for_neighbours = 3;

// How long a check counts. Even at the highest cost that the configuration allows, a client gets
// its three checks back within this time.
constexpr std::chrono::hours lately{1};
constexpr std::size_t most_recent = 1000;

constexpr std::chrono::milliseconds until_end_is_noticed{10};

// The duration of a check on a slow machine, for the highest cost of all hashes. It is never less
// than for cost 10, so that cheap hashes do not allow more guesses.
nanoseconds check_time_of(const std::map<std::string, std::string>& users) {
  constexpr int reference_cost = 10;
  constexpr std::chrono::milliseconds at_reference{60};
  int cost = reference_cost;
  for (const auto& [name, hash] : users) {
    cost = std::max(cost, bcrypt_cost(hash).value_or(reference_cost));
  }
  return at_reference * (1U << static_cast<unsigned>(cost - reference_cost));
}

}  // namespace

// ---- Rates -------------------------------------------------------------------------------------

TokenBucket::TokenBucket(nanoseconds interval, unsigned burst) : interval_(interval) {
  constexpr nanoseconds most = nanoseconds::max() / 2;
  capacity_ = burst == 0 || interval <= most / burst ? interval * burst : most;
}

bool TokenBucket::take(SteadyTime now, unsigned left) {
  const nanoseconds needed = interval_ * (left + 1);
  if (capacity_ < needed || full_at_ > now + (capacity_ - needed)) {
    return false;
  }
  full_at_ = std::max(full_at_, now) + interval_;
  return true;
}

bool RateLimiter::allows(SteadyTime now) {
  const Lock lock{mutex_};
  return bucket_.take(now);
}

// ---- Passwords ---------------------------------------------------------------------------------

PasswordCheck::PasswordCheck(const std::map<std::string, std::string>& users, Matches matches,
                             const PasswordCheck* former)
    : hashes_(users),
      matches_(std::move(matches)),
      check_time_(check_time_of(users)),
      tries_(check_time_ * between_tries, tries_of_all) {
  if (former != nullptr) {
    key_ = former->key_;
    ended_ = former->ended_;
    const Lock lock{former->mutex_};
    for (const auto& [name, proven] : former->proven_) {
      const auto user = hashes_.find(name);
      if (user != hashes_.end() && user->second == former->hashes_.at(name)) {
        proven_.emplace(name, proven);
      }
    }
    return;
  }
  if (RAND_bytes(key_.data(), static_cast<int>(key_.size())) != 1) {
    throw std::runtime_error("OpenSSL has no random numbers");
  }
}

Admission PasswordCheck::check(std::string_view authorization, const Network& client,
                               SteadyTime now) {
  const auto credentials = credentials_of(authorization);
  if (!credentials || hashes_.empty()) {
    return Admission::denied;
  }
  const auto& [name, password] = *credentials;
  const Digest credentials_digest = digest(name + ":" + password);  // no name contains a colon
  {
    const Lock lock{mutex_};
    if (const auto admission = remembered(name, credentials_digest)) {
      return *admission;
    }
    if (!may_try(client, now)) {
      return Admission::too_many;
    }
    ++waiting_;
  }
  // Frees the place in the queue, also after an exception.
  const std::unique_ptr<PasswordCheck, void (*)(PasswordCheck*)> place{
      this, [](PasswordCheck* self) {
        const Lock lock{self->mutex_};
        --self->waiting_;
      }};
  const Admission admission = measure(name, password, credentials_digest);
  if (admission == Admission::granted) {
    const Lock lock{mutex_};
    std::erase_if(recent_, [&](const Try& past) { return past.client == client; });
  }
  return admission;
}

const std::string& PasswordCheck::hash_for(const std::string& name) const {
  if (const auto user = hashes_.find(name); user != hashes_.end()) {
    return user->second;
  }
  const Digest name_digest = digest(name);
  std::uint64_t any = 0;
  std::memcpy(&any, name_digest.data(), sizeof(any));
  return std::next(hashes_.begin(), static_cast<std::ptrdiff_t>(any % hashes_.size()))->second;
}

Admission PasswordCheck::measure(const std::string& name, const std::string& password,
                                 const Digest& credentials) {
  const Lock measuring{measuring_};
  {
    const Lock lock{mutex_};
    if (const auto admission = remembered(name, credentials)) {
      return *admission;  // another request has just had the same password checked
    }
  }
  const auto found = matches(password, hash_for(name));
  if (!found) {
    return Admission::too_many;
  }
  const Lock lock{mutex_};
  if (*found && hashes_.contains(name)) {
    proven_[name] = credentials;
    return Admission::granted;
  }
  wrong_.push_back(credentials);
  if (wrong_.size() > most_wrong) {
    wrong_.pop_front();
  }
  return Admission::denied;
}

// Empty after end(). bcrypt may take seconds and cannot be interrupted. So it runs on a detached
// thread, which owns all of its data, and the exporter can exit before it is done.
std::optional<bool> PasswordCheck::matches(const std::string& password, const std::string& hash) {
  if (*ended_) {
    return std::nullopt;
  }
  std::packaged_task<bool()> task{
      [matches = matches_, password, hash] { return matches(password, hash); }};
  std::future<bool> result = task.get_future();
  std::thread{std::move(task)}.detach();
  while (result.wait_for(until_end_is_noticed) != std::future_status::ready) {
    if (*ended_) {
      return std::nullopt;
    }
  }
  return result.get();
}

std::optional<Admission> PasswordCheck::remembered(const std::string& name,
                                                   const Digest& credentials) const {
  const auto is_same = [&](const Digest& known) {
    return CRYPTO_memcmp(known.data(), credentials.data(), credentials.size()) == 0;
  };
  if (const auto proven = proven_.find(name); proven != proven_.end() && is_same(proven->second)) {
    return Admission::granted;
  }
  return std::ranges::any_of(wrong_, is_same) ? std::optional{Admission::denied} : std::nullopt;
}

bool PasswordCheck::may_try(const Network& client, SteadyTime now) {
  while (!recent_.empty() && recent_.front().at + lately < now) {
    recent_.pop_front();
  }
  TokenBucket own{check_time_ * between_tries_of_one, tries_of_one};
  unsigned by_client = 0;
  unsigned by_neighbours = 0;
  for (const Try& past : recent_) {
    if (past.client == client) {
      (void)own.take(past.at);
      ++by_client;
    } else if (are_neighbours(past.client, client)) {
      ++by_neighbours;
    }
  }
  const unsigned left =
      std::min(by_client, most_left_for_own) + std::min(by_neighbours, most_left_for_neighbours);
  if (waiting_ + std::min(left, most_waiting - 1) >= most_waiting || !own.take(now) ||
      !tries_.take(now, left)) {
    return false;
  }
  recent_.push_back({.client = client, .at = now});
  if (recent_.size() > most_recent) {
    recent_.pop_front();
  }
  return true;
}

PasswordCheck::Digest PasswordCheck::digest(const std::string& text) const {
  Digest result{};
  unsigned length = 0;
  if (HMAC(EVP_sha256(), key_.data(), static_cast<int>(key_.size()),
           reinterpret_cast<const unsigned char*>(text.data()), text.size(), result.data(),
           &length) == nullptr) {
    throw std::runtime_error("OpenSSL has no HMAC-SHA-256");
  }
  return result;
}

// ---- Access rules ------------------------------------------------------------------------------

AccessRules::AccessRules(const WebConfig& config, const AccessRules* former) {
  if (config.rate_limit) {
    rate_.emplace(*config.rate_limit);
  }
  if (!config.users.empty()) {
    passwords_.emplace(config.users, bcrypt_matches,
                       former != nullptr && former->passwords_ ? &*former->passwords_ : nullptr);
  }
}

Admission AccessRules::admit(std::string_view authorization, const std::string& address,
                             SteadyTime now) {
  if (rate_ && !rate_->allows(now)) {
    return Admission::too_many;
  }
  return passwords_ ? passwords_->check(authorization, network_of(address), now)
                    : Admission::granted;
}

void AccessRules::end() {
  if (passwords_) {
    passwords_->end();
  }
}

}  // namespace corosync_exporter::web
