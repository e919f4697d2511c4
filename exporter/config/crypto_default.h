// SPDX-License-Identifier: Apache-2.0
// What corosync 3 makes of a file that does not set its cipher and hash. Up to 3.1, it does not
// encrypt. The default build of 3.2 takes such a file as if it had `secauth: on`, and refuses any
// file without encryption (totem_get_crypto in exec/totemconfig.c). A packager may build 3.2 to
// behave like 3.1, and no key shows the build.
//
// Pure.
#pragma once

#include <optional>

#include "config/in_force.h"

namespace corosync_exporter::config {

// Whether `file` is to be judged as by a corosync that enforces encryption. `by_default` is whether
// the running one encrypts now without being told to.
//
// Where nothing shows it, the defaults of 3.1 count, so that a file which may end the encryption
// gets its warning. Only a lone node that runs with its default gets the benefit of the doubt.
[[nodiscard]] bool enforces_encryption(const InForce& state, std::optional<bool> by_default,
                                       const Keys& file);

// The keys with the line that such a corosync implies.
[[nodiscard]] Keys with_enforced_default(Keys keys);

}  // namespace corosync_exporter::config
