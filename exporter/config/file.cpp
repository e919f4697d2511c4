// SPDX-License-Identifier: Apache-2.0
// The rules of totem_config_read and totem_config_validate in corosync's exec/totemconfig.c.
#include "config/file.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "model/running_configuration.h"

namespace corosync_exporter::config {
namespace {

// Keeps the first error.
class Validation {
 public:
  explicit Validation(const File& file)
      : file_{file}, keys_{file.parsed.keys}, is_v3_{file.dialect == Dialect::v3} {}

  std::optional<model::FileError> error() && {
    check_totem();
    check_timeouts();
    if (is_v3_) {
      check_links();
      check_nodes();
    }
    return std::move(error_);
  }

 private:
  [[nodiscard]] std::string value(std::string_view key) const {
    return value_of(keys_, key, file_.dialect).value_or("");
  }
  [[nodiscard]] bool is_knet() const { return value("totem.transport") == "knet"; }

  void require(bool holds, const std::string& key, const std::string& complaint) {
    if (!holds && !error_) {
      const auto line = file_.parsed.lines.find(key);
      error_ = {.line = line != file_.parsed.lines.end() ? line->second : 0,
                .reason = key + " " + complaint};
    }
  }
  void require_one_of(const std::string& key, const std::vector<std::string>& allowed) {
    require(std::ranges::count(allowed, value(key)) > 0, key,
            fmt::format("must be one of: {}", fmt::join(allowed, " ")));
  }

  void check_totem() {
    require(value("totem.version") == "2", "totem.version", "must be 2");
    const bool has_hash = value("totem.crypto_hash") != "none";
    require(has_hash || value("totem.crypto_cipher") == "none", "totem.crypto_cipher",
            "needs a crypto_hash");
    if (is_v3_) {
      require_one_of("totem.transport", {"knet", "udpu", "udp"});
      require_one_of("totem.link_mode", {"passive", "active", "rr"});
      require(is_knet() || !has_hash, "totem.transport", "must be knet for encryption");
    } else {
      require_one_of("totem.rrp_mode", {"none", "passive", "active"});
    }
  }

  // In milliseconds. 0 selects the default.
  [[nodiscard]] std::uint64_t timeout(const std::string& name, std::uint64_t usual) const {
    const std::uint64_t set = number_in(keys_, "totem." + name).value_or(0);
    return set != 0 ? set : usual;
  }
  // If corosync derives the timeout from the token's, that one is to blame.
  void require_at_least(const std::string& name, std::uint64_t usual, std::uint64_t least) {
    const bool holds = timeout(name, usual) >= least;
    if (timeout(name, 0) != 0) {
      require(holds, "totem." + name, fmt::format("must be at least {}", least));
    } else {
      require(holds, "totem.token", "is too short for the " + name + " timeout that it implies");
    }
  }

  // The defaults are those of totem_volatile_config_read.
  void check_timeouts() {
    constexpr std::uint64_t shortest = 30;
    constexpr std::uint64_t hundred = 100;
    for (const char* const name :
         {"max_network_delay", "token_retransmit", "join", "merge", "downcheck"}) {
      require_at_least(name, shortest, shortest);
    }
    const std::uint64_t token =
        timeout("token", is_v3_ ? 3000 : 1000) + added_to_token(keys_, nodes_in(keys_).size());
    const std::uint64_t tries = timeout("token_retransmits_before_loss_const", 4);
    const std::uint64_t retransmit = timeout("token_retransmit", token * 5 / (tries * 5 + 1));
    require(token >= shortest, "totem.token", "must be at least 30");
    require_at_least("token_retransmit", retransmit, shortest);
    const std::uint64_t hold = std::max(retransmit, shortest) * 4 / 5 - 10;
    const std::uint64_t shortest_hold = is_v3_ ? 14 : shortest;
    require_at_least("hold", hold, shortest_hold);
    const auto consensus = static_cast<std::uint64_t>(
        model::usual_consensus(std::chrono::milliseconds{token}).count());
    const std::uint64_t join = timeout("join", 50);
    require_at_least("consensus", consensus, std::max(shortest, join));
    require(!is_v3_ || number_in(keys_, "totem.token_warning") <= hundred, "totem.token_warning",
            "must be at most 100");
  }

  void check_links() {
    int links = 0;
    for (int link = 0; link < most_links; ++link) {
      const std::string prefix = link_prefix(link);
      require_one_of(prefix + "knet_transport", {"udp", "sctp"});
      require(value(prefix + "ttl") == "1" || value("totem.transport") == "udp", prefix + "ttl",
              "needs the transport udp");
      links += has_link(keys_, link) ? 1 : 0;
      require(links <= 1 || is_knet(), node_prefix(0) + address_field(link),
              "needs the transport knet");
    }
    require(links > 0, "nodelist", "must have a node with an address");
  }

  void check_nodes() {
    const std::vector<Keys> nodes = nodes_in(keys_);
    std::map<int, bool> has_ipv6;  // by link
    for (std::size_t position = 0; position < nodes.size(); ++position) {
      const Keys& node = nodes[position];
      const std::string prefix = node_prefix(position);
      int links = 0;
      for (int link = 0; link < most_links; ++link) {
        const std::string key = prefix + address_field(link);
        if (const auto host = text_in(keys_, key)) {
          const auto address = address_of(file_, *host);
          require(address.has_value(), key, "cannot be resolved");
          const bool is_ipv6 = address && address->find(':') != std::string::npos;
          require(has_ipv6.try_emplace(link, is_ipv6).first->second == is_ipv6, key,
                  "mixes IPv4 and IPv6 on its link");
          require(!is_knet() || number_in(node, "nodeid") > 0U, key, "is of a node without nodeid");
          require(++links == 1 || node.contains("name"), key, "is of a node without a name");
          const auto has_it = [&](const Keys& other) {
            return other.contains(address_field(link));
          };
          require(!node.contains(address_field(link == 0 ? 1 : 0)) ||
                      std::ranges::all_of(nodes, has_it),
                  key, "is of a link that another node lacks");
        }
      }
    }
  }

  const File& file_;
  const Keys& keys_;
  const bool is_v3_;
  std::optional<model::FileError> error_;
};

}  // namespace

std::optional<std::string> address_of(const File& file, const std::string& host) {
  const Keys& keys = file.parsed.keys;
  const bool is_old = file.dialect == Dialect::v2 || text_in(keys, "totem.transport") == "udp";
  const std::string version =
      text_in(keys, "totem.ip_version").value_or(is_old ? "ipv4" : "ipv6-4");
  const auto found = file.hosts.find(host);
  for (const char family :
       found != file.hosts.end() ? version : "") {  // in the order of its digits
    for (const std::string& address : found->second) {
      if (family == (address.find(':') == std::string::npos ? '4' : '6')) {
        return address.substr(0, address.find('%'));
      }
    }
  }
  return std::nullopt;
}

std::optional<model::FileError> error_in(const File& file) {
  return file.parsed.error ? file.parsed.error : Validation{file}.error();
}

}  // namespace corosync_exporter::config
