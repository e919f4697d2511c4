# Programs and libraries that the cluster tests and the benchmarks need. The tests themselves are in
# Python; they work without those that could not be built.

add_custom_target(harness) # what the tests with the label feature need

pkg_check_modules(CPG IMPORTED_TARGET libcpg)
if(CPG_FOUND)
  add_executable(cpg_traffic cpg_traffic.cpp)
  target_link_libraries(cpg_traffic PRIVATE
    project_options PkgConfig::CPG PkgConfig::COROSYNC_COMMON Threads::Threads)
  add_dependencies(harness cpg_traffic)
endif()

if(NOT COROSYNC_EXPORTER_ALL_TESTS AND NOT COROSYNC_EXPORTER_BENCHMARKS)
  return()
endif()

# Built without sanitizers, because programs with and without sanitizers load them.
add_library(put_clock MODULE put_clock.cpp)
add_library(ipc_trace MODULE ipc_trace.cpp)
target_link_libraries(ipc_trace PRIVATE PkgConfig::QB ${CMAKE_DL_LIBS})

# The program's own parts, with the fake of corosync's libraries from the unit tests.
add_library(large_cluster OBJECT ../unit/fake_corosync.cpp ../unit/large_cluster.cpp)
target_include_directories(large_cluster PUBLIC ../unit)
target_link_libraries(large_cluster PUBLIC endpoints watch)

add_executable(large_page large_page.cpp ${PROJECT_SOURCE_DIR}/exporter/program/main.cpp)
set_source_files_properties(${PROJECT_SOURCE_DIR}/exporter/program/main.cpp PROPERTIES
  COMPILE_DEFINITIONS main=exporter_main)
target_link_libraries(large_page PRIVATE large_cluster)
