find_package(benchmark REQUIRED CONFIG)

add_executable(static_answer static_answer.cpp)
target_link_libraries(static_answer PRIVATE project_options civetweb)

add_library(program_on_fake STATIC program.cpp)
target_include_directories(program_on_fake PUBLIC .)
target_link_libraries(program_on_fake PUBLIC large_cluster)

add_executable(in_process in_process.cpp)
target_link_libraries(in_process PRIVATE program_on_fake)

add_executable(micro micro.cpp)
target_link_libraries(micro PRIVATE program_on_fake benchmark::benchmark)
