# The record: its format, its files, and what page, JSON, metrics and report make of it.
find_package(GTest REQUIRED)

add_unit_tests(record_tests THREADS
  SOURCES
    boot_clock_test.cpp
    damage_test.cpp
    format_test.cpp
    history_test.cpp
    incident_test.cpp
    loss_test.cpp
    recorder_test.cpp
    sampler_test.cpp
    shown_test.cpp
    symptoms_test.cpp
    times_test.cpp
    trouble_test.cpp
    writer_test.cpp
  LIBRARIES exposition print_model record status)
target_include_directories(record_tests PRIVATE ../unit)
target_link_options(record_tests PRIVATE LINKER:--wrap=fallocate) # see writer_test.cpp
target_compile_definitions(record_tests PRIVATE
  PROJECT_DIRECTORY="${PROJECT_SOURCE_DIR}"
  VERSION_1_DIRECTORY="${CMAKE_CURRENT_SOURCE_DIR}/version-1"
  VERSION_1_CLUSTER_DIRECTORY="${CMAKE_CURRENT_SOURCE_DIR}/version-1-cluster")
