// SPDX-License-Identifier: Apache-2.0
// Gives the portable program crypt_r of the node's libxcrypt, which it loads for the first
// password. libxcrypt is under the LGPL, so it is not linked in. Any thread may call it.
#include <crypt.h>
#include <dlfcn.h>

#include <cerrno>
#include <initializer_list>

namespace {

using CryptR = decltype(&crypt_r);

CryptR find_crypt_r() {
  // RHEL 9 and newer have the second name.
  for (const char* name : {"libcrypt.so.1", "libcrypt.so.2"}) {
    void* const library = dlopen(name, RTLD_NOW | RTLD_LOCAL);
    // The version excludes glibc's old libcrypt, which has no bcrypt, and a larger crypt_data.
    void* const found = library == nullptr ? nullptr : dlvsym(library, "crypt_r", "XCRYPT_2.0");
    if (found != nullptr) {
      return reinterpret_cast<CryptR>(found);
    }
  }
  return nullptr;
}

}  // namespace

// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): those are reserved names
extern "C" char* crypt_r(const char* phrase, const char* setting, crypt_data* data) noexcept {
  static const CryptR nodes_own = find_crypt_r();
  if (nodes_own == nullptr) {
    errno = ENOSYS;
    return nullptr;
  }
  return nodes_own(phrase, setting, data);
}
