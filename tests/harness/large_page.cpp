// SPDX-License-Identifier: Apache-2.0
// The whole program with all its flags, on a fake corosync with 256 nodes and two links, because no
// lab is that large. Its page has 1.5 MB.
#include "large_cluster.h"

int exporter_main(int argc, char** argv);  // from main.cpp, see CMakeLists.txt

int main(int argc, char** argv) {
  constexpr std::uint32_t nodes = 256;
  constexpr std::uint32_t links = 2;
  fake_corosync::reset(corosync_exporter::cluster_of(nodes, links));
  return exporter_main(argc, argv);
}
