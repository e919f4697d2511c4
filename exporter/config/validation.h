// SPDX-License-Identifier: Apache-2.0
// Why corosync would refuse a file. model::refusal_at_start has votequorum's reasons. Only
// `corosync -t` as root knows those that lie in other files, such as the key. Pure.
//
// `loaded` has the keys of the running corosync. A cipher or another choice that it has accepted is
// no error, even if it is unknown here.
#pragma once

#include <optional>
#include <string>

#include "config/file.h"

namespace corosync_exporter::config {

// Of corosync's parser. After such an error, the keys of the file mean nothing.
[[nodiscard]] std::optional<model::FileError> parse_error_in(const File& file, const Keys& loaded);
// Of the addresses of the node list, and of the ids that corosync makes from them. Corosync 2
// starts without an address that it cannot find.
[[nodiscard]] std::optional<model::FileError> address_error_in(const File& file);
// The first name that has no address. Empty if there is none.
[[nodiscard]] std::string unresolved_in(const File& file);
// Of the other checks that follow the parser. For `must_encrypt`, see crypto_default.h.
[[nodiscard]] std::optional<model::FileError> start_error_in(const File& file, const Keys& loaded,
                                                             bool must_encrypt = false);

}  // namespace corosync_exporter::config
