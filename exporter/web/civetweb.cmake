# Defines the target civetweb. It is built from its source, with TLS and IPv6, and without the code
# that reads files and runs programs: civetweb's known vulnerabilities are in that code.
#
# If there is no source, the target is the system's library. Debian's has no IPv6 (in Debian 12),
# and no working TLS: it is made for OpenSSL 1.1, reports that it has TLS, and crashes at the first
# client.
#
# For the system's library, CIVETWEB_HOOKS has the compiler definitions of web/hooks.cpp.

# web/gate.cpp depends on how civetweb calls poll. From 1.17 on, each call has a second descriptor: the program
# would build, but lose keep-alive and its limit on slow requests. A move to 1.17 needs these steps:
#
# 1. Let Gate::poll recognize a client by the first descriptor, and count only that one as heard.
# 2. Let Gate::wait_for_clients pass the added descriptor through, instead of taking it for a listener.
# 3. Check web/civetweb.c, which reads private fields of mg_connection.
# 4. Add the version below, and run web_tests, cluster_kept and cluster_torture with it.
function(require_tested_civetweb header)
  set(tested 1.15 1.16)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${header})
  file(STRINGS ${header} line REGEX "^#define CIVETWEB_VERSION ")
  string(REGEX MATCH "[0-9][^\"]*" version "${line}")
  if(NOT version IN_LIST tested)
    list(JOIN tested " and " tested)
    message(FATAL_ERROR
      "${header} is from civetweb \"${version}\", but the exporter was tested only with ${tested}. With other "
      "versions, it may silently lose keep-alive and its limit on slow requests. Name the source of a tested "
      "version: -DCOROSYNC_EXPORTER_CIVETWEB_SOURCE=DIRECTORY. ${see_the_manual}")
  endif()
endfunction()

find_source(source civetweb COROSYNC_EXPORTER_CIVETWEB_SOURCE src/civetweb.c)
if(NOT source)
  find_package(civetweb QUIET CONFIG)
  if(NOT civetweb_FOUND)
    message(FATAL_ERROR "civetweb is missing. Install its library, or name its source: "
      "-DCOROSYNC_EXPORTER_CIVETWEB_SOURCE=DIRECTORY. ${see_the_manual}")
  endif()
  get_target_property(directories civetweb::civetweb INTERFACE_INCLUDE_DIRECTORIES)
  find_file(civetweb_header civetweb.h HINTS ${directories} NO_CACHE REQUIRED)
  require_tested_civetweb(${civetweb_header})
  add_library(civetweb ALIAS civetweb::civetweb)
  set(COROSYNC_EXPORTER_HAS_TLS 0)
  # The program's functions replace those of libc, also for shared libraries.
  foreach(function listen accept poll shutdown close)
    list(APPEND CIVETWEB_HOOKS corosync_exporter_${function}=${function})
  endforeach()
  message(STATUS "civetweb: the system's library")
  return()
endif()

require_tested_civetweb(${source}/include/civetweb.h)
enable_language(C)

add_library(civetweb STATIC ${PROJECT_SOURCE_DIR}/exporter/web/civetweb.c)
# civetweb includes openssl/engine.h, but uses nothing of it with OPENSSL_API_3_0. Newer systems, such as
# RHEL 10, do not have it, so it gets an empty one. It is written only once, or each run of cmake would cause a build.
file(CONFIGURE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/include/civetweb/openssl/engine.h CONTENT "\n")
target_include_directories(civetweb SYSTEM
  PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/include/civetweb ${source}/src PUBLIC ${source}/include)
target_compile_definitions(civetweb PRIVATE
  OPENSSL_API_3_0 NO_SSL_DL USE_IPV6
  NO_FILES NO_CGI NO_CACHING
  USE_STACK_SIZE=262144) # Debian's has 100 KiB, enough for handlers; TLS handshakes need more
# civetweb calls web/hooks.cpp in place of these functions. For poll, see civetweb.c.
foreach(function listen accept shutdown close)
  target_compile_definitions(civetweb PRIVATE ${function}=corosync_exporter_${function})
endforeach()
target_compile_options(civetweb PRIVATE -w $<$<CONFIG:Debug>:-O1>)
set_target_properties(civetweb PROPERTIES C_VISIBILITY_PRESET hidden)
target_link_libraries(civetweb PRIVATE OpenSSL::SSL OpenSSL::Crypto Threads::Threads)
# civetweb's stop flag is a plain volatile variable, which ThreadSanitizer rightly reports each time
# a server ends. So civetweb is built without ThreadSanitizer, which still checks what civetweb's
# threads do in the exporter's code.
if(NOT COROSYNC_EXPORTER_SANITIZE MATCHES thread)
  target_link_libraries(civetweb PRIVATE instrumentation)
endif()
set(COROSYNC_EXPORTER_HAS_TLS 1)
message(STATUS "civetweb: built from ${source}, with TLS and IPv6")
