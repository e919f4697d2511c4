// SPDX-License-Identifier: Apache-2.0
#include "watch/libraries.h"

#include <dlfcn.h>

namespace corosync_exporter::watch {
namespace {

template <class Function>
void find_function(Function& function, const char* name) {
  function = reinterpret_cast<Function>(dlsym(RTLD_DEFAULT, name));
}

}  // namespace

NewerFunctions newer_functions() {
  static const NewerFunctions found = [] {
    NewerFunctions functions;
    find_function(functions.initialize_map, "cmap_initialize_map");
    find_function(functions.model_initialize, "quorum_model_initialize");
    find_function(functions.node_status_get, "corosync_cfg_node_status_get");
    return functions;
  }();
  return found;
}

}  // namespace corosync_exporter::watch
