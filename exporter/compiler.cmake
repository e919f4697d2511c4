# Refuses a compiler that is too old, and lets the build work with one that is not the system's.

set(oldest_gcc 16)
set(oldest_clang 22)
if(CMAKE_CROSSCOMPILING) # tests/cross uses Debian 13's cross compiler
  set(oldest_gcc 14)
endif()

function(refuse_compiler what)
  message(FATAL_ERROR "The build needs GCC ${oldest_gcc}, or clang ${oldest_clang} with the C++ library of GCC "
    "${oldest_gcc}, but ${CMAKE_CXX_COMPILER} ${what}. Put a newer compiler into your PATH, and run cmake with "
    "--fresh. ${see_the_manual}")
endfunction()

set(oldest_GNU ${oldest_gcc})
set(oldest_Clang ${oldest_clang})
set(oldest "${oldest_${CMAKE_CXX_COMPILER_ID}}")
if(NOT oldest OR CMAKE_CXX_COMPILER_VERSION VERSION_LESS oldest)
  refuse_compiler("is ${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}")
endif()

set(library_option "")
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  if(COROSYNC_EXPORTER_GCC) # by itself, clang finds only a GCC in /usr
    execute_process(COMMAND ${COROSYNC_EXPORTER_GCC} -print-libgcc-file-name
                    OUTPUT_VARIABLE libgcc OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
    cmake_path(GET libgcc PARENT_PATH directory)
    cmake_path(NORMAL_PATH directory)
    set(library_option "--gcc-install-dir=${directory}")
    add_compile_options($<$<COMPILE_LANGUAGE:CXX>:${library_option}>)
    add_link_options(${library_option} --sysroot=/) # it takes that GCC's linker, which may have a root of its own
  endif()
  execute_process(COMMAND ${CMAKE_CXX_COMPILER} ${library_option} -x c++ -include version -E -dM /dev/null
                  OUTPUT_VARIABLE macros ERROR_QUIET)
  if(NOT macros MATCHES "_GLIBCXX_RELEASE ([0-9]+)" OR CMAKE_MATCH_1 LESS oldest_gcc)
    refuse_compiler("has another library; -DCOROSYNC_EXPORTER_GCC=g++ gives it that of g++")
  endif()
endif()

# The system's libstdc++ may be older than the compiler's. This path is for the build only; nothing installed has it.
if(NOT CMAKE_CROSSCOMPILING)
  execute_process(COMMAND ${CMAKE_CXX_COMPILER} ${library_option} -print-file-name=libstdc++.so
                  OUTPUT_VARIABLE library OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  file(REAL_PATH "${library}" library)
  cmake_path(GET library PARENT_PATH directory)
  list(APPEND CMAKE_BUILD_RPATH "${directory}")
endif()

# CMake reads this from the compiler's line for the linker, but not if the compiler's path has a blank. It would then
# find none of Debian's libraries.
if(NOT CMAKE_LIBRARY_ARCHITECTURE AND NOT CMAKE_CROSSCOMPILING AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-multiarch
                  OUTPUT_VARIABLE CMAKE_LIBRARY_ARCHITECTURE OUTPUT_STRIP_TRAILING_WHITESPACE)
endif()
