// SPDX-License-Identifier: Apache-2.0
// The answer to "may these nodes stop?" in English, for the page, the JSON and --may-stop. Pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "model/foretell.h"

namespace corosync_exporter::status {

// Explains the outlook for one or more nodes: "may stop: 2 of 3 votes would remain, 2 needed".
[[nodiscard]] std::string in_words(const model::Foretold& foretold);

// "the membership changed 12 s ago"; one text for each concern.
[[nodiscard]] std::vector<std::string> in_words(const model::Concerns& concerns);

// What --may-stop prints. As root, deploy/may-stop runs the program and acts on some of these
// words: see tests/unit/may_stop_script_test.cpp.
[[nodiscard]] std::string answer_line(const std::vector<std::string>& names,
                                      const model::Foretold& foretold,
                                      const model::Concerns& concerns);

// A stable name, such as "votes".
[[nodiscard]] std::string_view name_of(model::Cause cause);

struct Note {
  std::string_view code;  // stable
  std::string text;
};
[[nodiscard]] std::vector<Note> notes_of(const model::Concerns& concerns);

}  // namespace corosync_exporter::status
