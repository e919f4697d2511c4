// SPDX-License-Identifier: Apache-2.0
// The whole program with all its flags, on a fake corosync with 256 nodes and two links, because no
// lab is that large. Its page has 1.5 MB. The variable FAKE_NODES sets another number of nodes.
#include <cstdlib>
#include <string>

#include "large_cluster.h"

int exporter_main(int argc, char** argv);  // from main.cpp, see CMakeLists.txt

int main(int argc, char** argv) {
  const char* chosen = std::getenv("FAKE_NODES");
  const auto nodes = static_cast<std::uint32_t>(chosen != nullptr ? std::stoul(chosen) : 256);
  constexpr std::uint32_t links = 2;
  fake_corosync::reset(corosync_exporter::cluster_of(nodes, links));
  return exporter_main(argc, argv);
}
