// SPDX-License-Identifier: Apache-2.0
#include "checks/apply.h"

#include <fmt/format.h>

#include <string_view>

namespace corosync_exporter::checks {
namespace {

constexpr std::string_view share_the_file =
    "Give all nodes the same file (see \"Changes\" in the runbook)";

std::string shell_word(const std::string& text) {
  if (text.find_first_of(" \t\n!\"#$&'()*;<>?[\\`{|") == std::string::npos) {
    return text;
  }
  std::string word = "'";
  for (const char character : text) {
    word += character == '\'' ? std::string{"'\\''"} : std::string{character};
  }
  return word + "'";
}

std::string test_command(const model::NextStart* next) {
  if (next == nullptr || next->file.empty() || next->file == model::usual_corosync_conf) {
    return "corosync -t";
  }
  const std::string file = shell_word(next->file);
  return next->is_corosync_2 ? "COROSYNC_MAIN_CONFIG_FILE=" + file + " corosync -t"
                             : "corosync -t -c " + file;
}

std::string test_and_restart(const Facts& facts, std::string_view what) {
  return fmt::format(
      "Test the file with {}, as root on every node. Only if it passes on all of them, restart {}.",
      test_command(facts.view.next_start()), what);
}

Apply reload_and(const Facts& facts, std::string_view more) {
  if (file_changes_device(facts)) {
    return {std::string{caution_for_a_device}};
  }
  return {fmt::format("{}, and reload it with corosync-cfgtool -R. {}{}", share_the_file, more,
                      restart_if_it_stays(facts).words)};
}

}  // namespace

bool file_changes_device(const Facts& facts) {
  return facts.on_disk != nullptr && facts.configured != nullptr &&
         facts.on_disk->has_device != facts.configured->has_device;
}

Apply restart_this_node(const Facts& facts) {
  return {test_and_restart(facts, "corosync on this node")};
}

Apply restart_the_cluster(const Facts& facts) {
  return {.words = test_and_restart(facts, "the whole cluster; see \"Restarts\" in the runbook"),
          .restarts_cluster = true};
}

Apply restart_if_it_stays(const Facts& facts) {
  return {"Go on only if this finding stays. " + restart_the_cluster(facts).words};
}

Apply apply_by_reload(const Facts& facts) { return reload_and(facts, ""); }

Apply apply_new_token(const Facts& facts) {
  return reload_and(facts, "Then reload once more, or the links may keep their old timeouts. ");
}

Apply apply_by_restart(const Facts& facts) {
  Apply apply = restart_the_cluster(facts);
  apply.words = fmt::format("That needs more than a reload. {}. {}", share_the_file, apply.words);
  if (file_changes_device(facts)) {
    apply.words = fmt::format("{} {}", caution_for_a_device, apply.words);
  }
  return apply;
}

Apply apply_on_proxmox() { return {"For the steps, see \"Changes\" in the runbook."}; }

}  // namespace corosync_exporter::checks
