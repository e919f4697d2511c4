// SPDX-License-Identifier: Apache-2.0
#include "checks/apply.h"

#include <fmt/format.h>

#include <string_view>

namespace corosync_exporter::checks {
namespace {

std::string test_and_restart(const Facts& facts, std::string_view what) {
  const model::NextStart* const next = facts.view.next_start();
  const bool is_elsewhere =
      next != nullptr && !next->file.empty() && next->file != model::usual_corosync_conf;
  return fmt::format(
      "Test the file with corosync -t{}, as root on every node. Only if it passes on all of them, "
      "restart {}.",
      is_elsewhere ? " -c " + next->file : "", what);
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

std::string apply_by_restart(const Facts& facts) {
  return "That needs more than a reload. Give all nodes the same file. " +
         restart_the_cluster(facts);
}

}  // namespace corosync_exporter::checks
