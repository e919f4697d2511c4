// SPDX-License-Identifier: Apache-2.0
// Connects the portable program to the node's own libraries of corosync, in place of the dynamic
// linker. libqb has another file name on some systems, so it is never named: corosync's libraries
// load theirs.
//
// This file defines each function that the program calls in these libraries as a jump through a
// pointer, and sets the pointers before main. On a machine without the libraries, all that needs no
// corosync works, such as --version and --report. The first call that needs them ends the program
// with a message.
#include <dlfcn.h>
#include <unistd.h>

#include <iostream>
#include <string>

// Corosync 2.4 has all of these. watch/ itself looks for those that only some versions have.
// tests/check-portable-imports compares this list with the program.
// NOLINTBEGIN(cppcoreguidelines-macro-usage): only a macro can name a symbol in assembly
#define NODE_FUNCTIONS(F)      \
  F(cmap_dispatch)             \
  F(cmap_fd_get)               \
  F(cmap_finalize)             \
  F(cmap_get)                  \
  F(cmap_initialize)           \
  F(cmap_track_add)            \
  F(corosync_cfg_fd_get)       \
  F(corosync_cfg_finalize)     \
  F(corosync_cfg_initialize)   \
  F(corosync_cfg_local_get)    \
  F(qb_ipcc_fc_enable_max_set) \
  F(qb_loop_create)            \
  F(qb_loop_destroy)           \
  F(qb_loop_poll_add)          \
  F(qb_loop_poll_del)          \
  F(qb_loop_run)               \
  F(qb_loop_signal_add)        \
  F(qb_loop_stop)              \
  F(qb_loop_timer_add)         \
  F(qb_loop_timer_del)         \
  F(quorum_context_get)        \
  F(quorum_context_set)        \
  F(quorum_dispatch)           \
  F(quorum_fd_get)             \
  F(quorum_finalize)           \
  F(quorum_initialize)         \
  F(quorum_trackstart)         \
  F(quorum_trackstop)          \
  F(votequorum_dispatch)       \
  F(votequorum_fd_get)         \
  F(votequorum_finalize)       \
  F(votequorum_getinfo)        \
  F(votequorum_initialize)     \
  F(votequorum_trackstart)     \
  F(votequorum_trackstop)

// As in an entry of the PLT: the jump leaves the arguments and the return address alone.
#ifdef __x86_64__
#define JUMP_THROUGH(pointer) "endbr64; jmp *" pointer "(%rip)"
#elifdef __aarch64__
#define JUMP_THROUGH(pointer) \
  "hint 34; adrp x16, " pointer "; ldr x16, [x16, :lo12:" pointer "]; br x16"  // hint 34: bti c
#else
#error "the portable program is only for amd64 and arm64"
#endif

// clang-format off
#define DEFINE_FUNCTION(name)                                                    \
  extern "C" { [[gnu::visibility("hidden")]] void* node_##name = nullptr; }      \
  asm(".pushsection .text; .balign 16; .globl " #name "; .hidden " #name ";"     \
      ".type " #name ", %function;"                                              \
      #name ": " JUMP_THROUGH("node_" #name) "; .popsection");
// clang-format on
#define BIND_FUNCTION(name) node_##name = address_of(#name);
// NOLINTEND(cppcoreguidelines-macro-usage)

NODE_FUNCTIONS(DEFINE_FUNCTION)  // NOLINT(cppcoreguidelines-avoid-non-const-global-variables)

namespace {

// The status with which the dynamic linker ends a program whose library is missing.
constexpr int exit_no_library = 127;

// The first error of the dynamic linker. Written only before main.
std::string& first_load_error() {
  static std::string error;
  return error;
}

void note_load_error() {
  const char* const error = dlerror();  // NOLINT(concurrency-mt-unsafe): there is one thread yet
  if (error != nullptr && first_load_error().empty()) {
    first_load_error() = error;
  }
}

[[noreturn]] void end_without_libraries() {
  std::cerr << "corosync-exporter: this machine lacks the libraries of corosync 2.4 or newer ("
            << first_load_error()
            << "). Run the exporter on a node of the cluster; the package corosync installs them\n";
  _exit(exit_no_library);
}

void* address_of(const char* function) {
  void* const address = dlsym(RTLD_DEFAULT, function);
  if (address == nullptr) {
    note_load_error();
  }
  return first_load_error().empty() ? address : reinterpret_cast<void*>(&end_without_libraries);
}

bool load(const char* library) { return dlopen(library, RTLD_NOW | RTLD_GLOBAL) != nullptr; }

constexpr int first_priority = 101;  // of those for programs

// Runs before the other static initializers.
[[gnu::constructor(first_priority)]] void load_node_libraries() {
  const bool is_loaded = load("libquorum.so.5") && load("libvotequorum.so.8") &&
                         load("libcmap.so.4") &&
                         (load("libcfg.so.7") || load("libcfg.so.6"));  // corosync 3 and 2.4
  if (!is_loaded) {
    note_load_error();
  }
  NODE_FUNCTIONS(BIND_FUNCTION)
}

}  // namespace
