// SPDX-License-Identifier: Apache-2.0
#include "checks/apply.h"

#include <fmt/format.h>

#include <string_view>

namespace corosync_exporter::checks {
namespace {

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

}  // namespace

std::string restart_this_node(const Facts& facts) {
  return test_and_restart(facts, "corosync on this node");
}

std::string restart_the_cluster(const Facts& facts) {
  return test_and_restart(facts, "the whole cluster; see \"Restarts\" in the runbook");
}

std::string restart_if_it_stays(const Facts& facts) {
  return "Go on only if this finding stays. " + restart_the_cluster(facts);
}

std::string apply_by_reload(const Facts& facts) {
  return "Give all nodes the same file, and reload it with corosync-cfgtool -R. " +
         restart_if_it_stays(facts);
}

std::string apply_new_token() {
  return "Give all nodes the same file, and reload it with corosync-cfgtool -R. Then reload once "
         "more, or the links may keep their old timeouts.";
}

std::string apply_by_restart(const Facts& facts) {
  return "That needs more than a reload. Give all nodes the same file. " +
         restart_the_cluster(facts);
}

}  // namespace corosync_exporter::checks
