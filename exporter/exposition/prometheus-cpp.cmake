# Defines the target prometheus-cpp::core. The part that writes the text is built from its source, and linked
# statically: Debian has only a shared library, whose package has another name in each release, and most other
# systems have none.
#
# If there is no source, the target is the system's library. Then no package can be made.

find_source(source prometheus-cpp COROSYNC_EXPORTER_PROMETHEUS_CPP_SOURCE core/src/text_serializer.cc)
if(NOT source)
  find_package(prometheus-cpp CONFIG COMPONENTS core)
  if(NOT prometheus-cpp_FOUND)
    message(FATAL_ERROR "prometheus-cpp is missing. Install its library, or name its source: "
      "-DCOROSYNC_EXPORTER_PROMETHEUS_CPP_SOURCE=DIRECTORY. ${see_the_manual}")
  endif()
  set(COROSYNC_EXPORTER_CONTAINS_PROMETHEUS_CPP 0)
  message(STATUS "prometheus-cpp: the system's library")
  return()
endif()

set(core ${source}/core)
add_library(prometheus_cpp STATIC ${core}/src/serializer.cc ${core}/src/text_serializer.cc)
add_library(prometheus-cpp::core ALIAS prometheus_cpp)
# prometheus-cpp's own build generates this header.
set(generated ${CMAKE_CURRENT_BINARY_DIR}/include/prometheus-cpp)
file(CONFIGURE OUTPUT ${generated}/prometheus/detail/core_export.h CONTENT "#define PROMETHEUS_CPP_CORE_EXPORT\n")
target_include_directories(prometheus_cpp SYSTEM PUBLIC ${core}/include ${generated})
target_compile_options(prometheus_cpp PRIVATE -w $<$<CONFIG:Debug>:-O1>)
set_target_properties(prometheus_cpp PROPERTIES CXX_CLANG_TIDY "")
target_link_libraries(prometheus_cpp PRIVATE instrumentation)
set(COROSYNC_EXPORTER_CONTAINS_PROMETHEUS_CPP 1)
message(STATUS "prometheus-cpp: built from ${source}")
