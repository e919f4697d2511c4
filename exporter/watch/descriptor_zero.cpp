// SPDX-License-Identifier: Apache-2.0
// Keeps libqb from closing descriptor 0.
//
// If libqb's client cannot create a socket, for example because no descriptor is free, it shuts
// down and closes the socket that it does not have: number 0 (lib/ipcc.c; seen in Debian 12 and
// 13). The first time, that is stdin. Then a new connection gets the number, and the next failure
// ends that connection, which may be the subscription.
//
// So the program defines the function with which libqb closes sockets, as in flow_control.cpp. No
// socket of libqb has the number 0: stdin has it, or else a descriptor that was opened earlier.
//
// If libqb is linked statically or with -Bsymbolic-functions, this has no effect. With
// `qb_ipc_type: socket` in corosync.conf, libqb also calls close(0) directly if it cannot create
// the last socket of a connection; this does not prevent that.
#include <dlfcn.h>

#include <cstdint>

// Always visible, whatever the build's flags: libqb has to find it.
extern "C" __attribute__((visibility("default"))) void qb_ipcc_us_sock_close(std::int32_t sock) {
  static const auto own =
      reinterpret_cast<decltype(&qb_ipcc_us_sock_close)>(dlsym(RTLD_NEXT, "qb_ipcc_us_sock_close"));
  if (sock != 0 && own != nullptr) {
    own(sock);
  }
}
