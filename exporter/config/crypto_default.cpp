// SPDX-License-Identifier: Apache-2.0
#include "config/crypto_default.h"

#include "config/defaults.h"

namespace corosync_exporter::config {
namespace {

bool is_none(const Keys& keys, const char* key) {
  return value_of(keys, key, Dialect::v3) == "none";
}

bool suits_enforcement(const Keys& written) {
  const Keys keys = with_enforced_default(written);
  return !is_none(keys, "totem.crypto_cipher") && !is_none(keys, "totem.crypto_hash") &&
         value_of(keys, "totem.transport", Dialect::v3) == "knet";
}

}  // namespace

bool enforces_encryption(const InForce& state, std::optional<bool> by_default, const Keys& file) {
  if (!state.reloads_crypto || !suits_enforcement(state.keys)) {
    return false;
  }
  if (!is_none(state.keys, "totem.crypto_cipher") && is_none(state.keys, "totem.crypto_hash")) {
    return true;  // any other corosync refuses a cipher without a hash
  }
  return by_default
             ? *by_default
             : !crypto_of(state) && nodes_in(state.keys).size() == 1 && suits_enforcement(file);
}

Keys with_enforced_default(Keys keys) {
  keys.try_emplace("totem.secauth", "on");
  return keys;
}

}  // namespace corosync_exporter::config
