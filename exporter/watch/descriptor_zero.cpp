// SPDX-License-Identifier: Apache-2.0
// Keeps libqb from ending a connection that has descriptor 0.
//
// If libqb's client cannot create a socket, for example because no descriptor is free, it shuts
// down and closes the socket that it does not have: number 0 (lib/ipcc.c, lib/ipc_socket.c; seen in
// Debian 12 and 13). The first time, that is stdin. Then a new connection gets the number, and the
// next failure ends that connection, which may be the subscription.
//
// So the number must never become free. As in flow_control.cpp, the program defines functions of
// libqb itself; this has no effect if libqb is linked statically.
#include <dlfcn.h>
#include <fcntl.h>
#include <qb/qbipcc.h>
#include <unistd.h>

#include <cerrno>
#include <cstdint>

// Always visible, whatever the build's flags: the libraries have to find them.
#pragma GCC visibility push(default)

// libqb closes most of its sockets with this function. None of them has the number 0: stdin has it,
// or else a descriptor that the program opened before it connected.
extern "C" void qb_ipcc_us_sock_close(std::int32_t sock) {
  static const auto own =
      reinterpret_cast<decltype(&qb_ipcc_us_sock_close)>(dlsym(RTLD_NEXT, "qb_ipcc_us_sock_close"));
  if (sock != 0 && own != nullptr) {
    own(sock);
  }
}

// libqb bypasses the function above with `qb_ipc_type: socket` in corosync.conf, and if it is
// linked with -Bsymbolic-functions. So this takes the number again, unless another thread is
// faster.
extern "C" qb_ipcc_connection_t* qb_ipcc_connect(const char* name, size_t max_msg_size) {
  static const auto own =
      reinterpret_cast<decltype(&qb_ipcc_connect)>(dlsym(RTLD_NEXT, "qb_ipcc_connect"));
  if (own == nullptr) {
    errno = ENOSYS;
    return nullptr;
  }
  qb_ipcc_connection_t* const connection = own(name, max_msg_size);
  if (connection == nullptr) {
    const int error = errno;
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-vararg): open(2) is variadic
    if (const int lowest = open("/dev/null", O_RDONLY | O_CLOEXEC); lowest > 0) {
      close(lowest);
    }
    errno = error;
  }
  return connection;
}

#pragma GCC visibility pop
