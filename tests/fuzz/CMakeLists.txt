# libFuzzer targets, one for each parser of data from outside. To add one, add NAME_fuzz.cpp, some seeds in
# corpus/NAME, and a line at the end of this file; NAME.dict is optional.
#
# A test is a short run, which is the same each time in a new build tree: it starts from the seeds, and stores
# new inputs in the build tree. A longer run continues from there:
#   build/fuzz/tests/fuzz/NAME_fuzz build/fuzz/tests/fuzz/found/NAME tests/fuzz/corpus/NAME

if(NOT CMAKE_CXX_COMPILER_ID MATCHES Clang)
  message(FATAL_ERROR "The fuzzers need clang: cmake --preset fuzz")
endif()

add_custom_target(fuzzers) # and the code that they need

function(add_fuzzer name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "LIBRARIES")
  set(target ${name}_fuzz)
  add_executable(${target} ${target}.cpp)
  target_link_libraries(${target} PRIVATE ${arg_LIBRARIES})
  target_link_options(${target} PRIVATE -fsanitize=fuzzer)
  add_dependencies(fuzzers ${target})

  set(dictionary ${CMAKE_CURRENT_SOURCE_DIR}/${name}.dict)
  if(EXISTS ${dictionary})
    set(dictionary_option -dict=${dictionary})
  endif()
  set(found ${CMAKE_CURRENT_BINARY_DIR}/found/${name})
  file(MAKE_DIRECTORY ${found})
  add_test(NAME fuzz_${name}
    COMMAND ${target} -runs=200000 -max_total_time=10 -seed=1 -max_len=4096 -timeout=5 -rss_limit_mb=1024
      ${dictionary_option} ${found} ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name})
  set_tests_properties(fuzz_${name} PROPERTIES LABELS fuzz TIMEOUT 120)
endfunction()

add_fuzzer(cmap_keys LIBRARIES config)
add_fuzzer(corosync_conf LIBRARIES config)
add_fuzzer(record LIBRARIES record status)
add_fuzzer(request LIBRARIES web)
add_fuzzer(web_config LIBRARIES web)
