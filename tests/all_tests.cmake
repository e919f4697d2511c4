# The tests that the presets add: checks of the repository, and tests that install packages, build something else, or
# take long. CMakeLists.txt explains the labels.

add_check(layers layers ${PROJECT_SOURCE_DIR}/exporter)
add_check(layers_notices_violations layers --self-test)
add_check(metrics_documented metrics-documented ${PROJECT_SOURCE_DIR}/docs/metrics.md ${golden})
add_check(status_schema_notices_faults status-schema ${schema} --self-test)
add_check(links links ${PROJECT_SOURCE_DIR})
add_check(links_notice_faults links --self-test)
add_test(NAME documents COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/readme/test_documents.py)
set_tests_properties(documents PROPERTIES LABELS static SKIP_RETURN_CODE ${skipped} TIMEOUT 120)
add_test(NAME compose_clone COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/readme/test_compose_clone.py)
set_tests_properties(compose_clone PROPERTIES LABELS static_thorough SKIP_RETURN_CODE ${skipped} TIMEOUT 600)
add_check(snippets snippets ${PROJECT_SOURCE_DIR})
add_check(snippets_notice_faults snippets ${PROJECT_SOURCE_DIR} --self-test)
add_check(versions_sort version ${PROJECT_SOURCE_DIR})
add_check(format format ${PROJECT_SOURCE_DIR})
add_check(scripts_lint scripts ${PROJECT_SOURCE_DIR})
add_check(dashboards dashboards)
add_check(dashboards_notice_faults dashboards --self-test)
add_check(alerts alerts ${PROJECT_SOURCE_DIR} --other)
add_check(alerts_notice_faults alerts ${PROJECT_SOURCE_DIR} --self-test)
add_check(alerts_inhibited_notices_faults inhibitions ${inhibitions} --self-test)
add_check(compose compose ${PROJECT_SOURCE_DIR} $<TARGET_FILE:corosync-exporter>)
add_check(compose_notices_faults compose ${PROJECT_SOURCE_DIR} $<TARGET_FILE:corosync-exporter> --self-test)
# These take long, or need more tools.
set_tests_properties(format scripts_lint dashboards dashboards_notice_faults alerts alerts_notice_faults
  alerts_inhibited_notices_faults snippets_notice_faults compose PROPERTIES LABELS static_thorough)
foreach(name IN ITEMS chats configure_again email federation grafana_rules latency routes silences target_labels)
  add_test(NAME ${name} COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/prometheus/test_${name}.py)
  set_tests_properties(${name} PROPERTIES LABELS static_thorough SKIP_RETURN_CODE ${skipped} TIMEOUT 600)
endforeach()
foreach(name IN ITEMS ntfy rules_load) # these fetch programs
  add_test(NAME ${name} COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/prometheus/test_${name}.py)
  set_tests_properties(${name} PROPERTIES LABELS release SKIP_RETURN_CODE ${skipped} TIMEOUT 600)
endforeach()
add_test(NAME rules_in_other_programs COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/prometheus/long_other_programs.py)
set_tests_properties(rules_in_other_programs PROPERTIES LABELS long RUN_SERIAL ON SKIP_RETURN_CODE ${skipped} TIMEOUT 1200)
# A quick sample of seeded incidents, and a large one.
add_test(NAME incidents COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/incidents/run)
add_test(NAME incidents_many COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/incidents/run --seed 4 --seeds 24 --incidents 30)
set_tests_properties(incidents PROPERTIES LABELS static_thorough SKIP_RETURN_CODE ${skipped} TIMEOUT 1200)
foreach(name IN ITEMS endings failed_scrape guest namesakes reboots restarts risk)
  add_test(NAME incidents_${name} COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/incidents/test_${name}.py)
  set_tests_properties(incidents_${name} PROPERTIES LABELS static_thorough SKIP_RETURN_CODE ${skipped} TIMEOUT 1200)
endforeach()
set_tests_properties(incidents_many PROPERTIES LABELS long SKIP_RETURN_CODE ${skipped} TIMEOUT 7200)
# Each rule needs a test that fails without it.
add_check(alerts_have_tests alerts ${PROJECT_SOURCE_DIR} --self-test-rules)
set_tests_properties(compose_notices_faults alerts_have_tests PROPERTIES LABELS long TIMEOUT 3600)

# CI itself must hide nothing.
foreach(name IN ITEMS judge repetition summary workflows)
  add_test(NAME ci_${name} COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/ci/test_${name}.py)
  set_tests_properties(ci_${name} PROPERTIES LABELS static SKIP_RETURN_CODE ${skipped} TIMEOUT 600)
endforeach()

add_test(NAME packages_for_rpm
  COMMAND ${PROJECT_SOURCE_DIR}/deploy/packages --print dnf build)
set_tests_properties(packages_for_rpm PROPERTIES LABELS static SKIP_RETURN_CODE ${skipped} TIMEOUT 120)

# These test the release, whatever this build is. A test with the lock "compiler" builds something, so only one of
# them runs at a time.
add_test(NAME package
  COMMAND nice ${CMAKE_CURRENT_SOURCE_DIR}/check-package ${PROJECT_SOURCE_DIR})
set_tests_properties(package PROPERTIES
  LABELS release FIXTURES_SETUP release RESOURCE_LOCK compiler SKIP_RETURN_CODE ${skipped} TIMEOUT 1800)
add_test(NAME package_starts COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/package/test_bare.py)
set_tests_properties(package_starts PROPERTIES
  LABELS release FIXTURES_REQUIRED release RESOURCE_LOCK compiler SKIP_RETURN_CODE ${skipped} TIMEOUT 1800)
add_test(NAME quickstart
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check-quickstart ${PROJECT_SOURCE_DIR})
set_tests_properties(quickstart PROPERTIES
  LABELS release RUN_SERIAL ON FIXTURES_REQUIRED release SKIP_RETURN_CODE ${skipped} TIMEOUT 300)
add_test(NAME plain_configure COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/building/test_configure.py)
add_test(NAME plain_install
  COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/building/test_install.py ${PROJECT_SOURCE_DIR}/build/release)
add_test(NAME other_systems COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/building/test_apt.py)
add_test(NAME build_scripts COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/building/test_scripts.py)
add_test(NAME toolchain COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/building/test_toolchain.py)
set_tests_properties(plain_configure plain_install other_systems build_scripts toolchain PROPERTIES
  LABELS release SKIP_RETURN_CODE ${skipped} TIMEOUT 600)
set_tests_properties(plain_install PROPERTIES FIXTURES_REQUIRED release RESOURCE_LOCK compiler)
add_test(NAME plain_cmake COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/building/plain-cmake)
set_tests_properties(plain_cmake PROPERTIES LABELS release RUN_SERIAL ON TIMEOUT 2400)
foreach(name IN ITEMS repository publish)
  add_test(NAME ${name} COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/repository/test_${name}.py)
  set_tests_properties(${name} PROPERTIES LABELS release SKIP_RETURN_CODE ${skipped} TIMEOUT 600)
endforeach()
add_test(NAME ansible_prometheus_config COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/ansible/test_prometheus_config.py)
set_tests_properties(ansible_prometheus_config PROPERTIES LABELS static SKIP_RETURN_CODE ${skipped} TIMEOUT 120)
add_test(NAME ansible_variables COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/ansible/test_variables.py)
add_test(NAME ansible_targets COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/ansible/test_targets.py)
set_tests_properties(ansible_variables ansible_targets PROPERTIES LABELS release SKIP_RETURN_CODE ${skipped} TIMEOUT 600)
add_test(NAME ansible_playbook COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/ansible/long_playbook.py)
add_test(NAME ansible_disturbed COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/ansible/long_disturbed.py)
add_test(NAME repository_packages COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/repository/long_packages.py)
set_tests_properties(ansible_playbook ansible_disturbed repository_packages PROPERTIES
  LABELS long RUN_SERIAL ON SKIP_RETURN_CODE ${skipped} TIMEOUT 3600)
add_test(NAME readme_on_bookworm COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/readme/long_install.py bookworm --published)
add_test(NAME readme_on_trixie COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/readme/long_install.py trixie)
foreach(suite bookworm trixie)
  add_test(NAME package_on_${suite}
    COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/package/test_package.py ${suite})
  add_test(NAME neighbours_on_${suite}
    COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/package/test_neighbours.py ${suite})
  add_test(NAME daemons_on_${suite} COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/building/long_daemons.py ${suite})
  set_tests_properties(package_on_${suite} neighbours_on_${suite} readme_on_${suite} daemons_on_${suite} PROPERTIES
    LABELS long RUN_SERIAL ON SKIP_RETURN_CODE ${skipped} TIMEOUT 1800)
endforeach()
add_test(NAME runbook_under_pacemaker COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/readme/long_pacemaker.py bookworm)
set_tests_properties(runbook_under_pacemaker PROPERTIES
  LABELS long_lab RUN_SERIAL ON SKIP_RETURN_CODE ${skipped} TIMEOUT 3600)
add_test(NAME readme_after_trial
  COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/readme/long_install.py trixie --after-trial -k by_hand)
set_tests_properties(readme_after_trial PROPERTIES LABELS long RUN_SERIAL ON SKIP_RETURN_CODE ${skipped} TIMEOUT 1800)

add_test(NAME release COMMAND nice ${CMAKE_CURRENT_SOURCE_DIR}/check-release ${PROJECT_SOURCE_DIR})
add_test(NAME image COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/image/test_image.py)
set_tests_properties(release image PROPERTIES
  LABELS long RUN_SERIAL ON SKIP_RETURN_CODE ${skipped} TIMEOUT 1800)

# The portable program has its own toolchain, and takes minutes to build. Only the first check needs no such build.
add_check(portable_imports portable-imports ${PROJECT_SOURCE_DIR} $<TARGET_FILE:corosync-exporter>)
foreach(architecture amd64 arm64)
  add_test(NAME portable_${architecture}
    COMMAND nice ${CMAKE_CURRENT_SOURCE_DIR}/check-portable ${PROJECT_SOURCE_DIR} ${architecture})
endforeach()
add_test(NAME portable_packages COMMAND nice ${python} ${CMAKE_CURRENT_SOURCE_DIR}/package/test_portable.py)
set_tests_properties(portable_amd64 portable_arm64 portable_packages PROPERTIES
  LABELS long RUN_SERIAL ON SKIP_RETURN_CODE ${skipped} TIMEOUT 1800)
set_tests_properties(release PROPERTIES TIMEOUT 5400) # builds the program six times

# Other builds of the sources.
foreach(script IN ITEMS coverage cross tidy)
  add_test(NAME ${script} COMMAND nice ${CMAKE_CURRENT_SOURCE_DIR}/${script})
endforeach()
add_test(NAME versions_build COMMAND nice ${CMAKE_CURRENT_SOURCE_DIR}/versions --build-only)
# Compilers are faster if malloc uses huge pages.
set_tests_properties(coverage cross versions_build tidy PROPERTIES RESOURCE_LOCK compiler
  LABELS long ENVIRONMENT GLIBC_TUNABLES=glibc.malloc.hugetlb=1 SKIP_RETURN_CODE ${skipped} TIMEOUT 7200)

add_test(NAME versions COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/versions)
set_tests_properties(versions PROPERTIES
  LABELS long DEPENDS versions_build RUN_SERIAL ON SKIP_RETURN_CODE ${skipped} TIMEOUT 7200)

# The programs of the benchmarks are built in build/release, so this waits for the test that builds there.
add_test(NAME benchmarks_build COMMAND nice ${CMAKE_CURRENT_SOURCE_DIR}/benchmark/build-in-release)
set_tests_properties(benchmarks_build PROPERTIES
  LABELS release DEPENDS package FIXTURES_SETUP benchmarks RESOURCE_LOCK compiler TIMEOUT 1800)
# The first runs each part for a moment. It judges no time, but no callback may be lost.
set(benchmark ${python} ${CMAKE_CURRENT_SOURCE_DIR}/benchmark/run --no-build)
add_test(NAME benchmarks COMMAND ${benchmark} --quick)
add_test(NAME soak COMMAND ${benchmark} --seconds 60 soak)
add_test(NAME soak_notices_a_leak COMMAND ${benchmark} --self-test)
set_tests_properties(benchmarks soak soak_notices_a_leak PROPERTIES
  ENVIRONMENT BENCHMARK_BUILD=build/release FIXTURES_REQUIRED benchmarks RUN_SERIAL ON
  SKIP_RETURN_CODE ${skipped} TIMEOUT 1800)
set_tests_properties(benchmarks PROPERTIES LABELS release)
set_tests_properties(package plain_cmake benchmarks_build PROPERTIES ENVIRONMENT GLIBC_TUNABLES=glibc.malloc.hugetlb=1)
set_tests_properties(soak soak_notices_a_leak PROPERTIES LABELS long)

start_first(package benchmarks_build alerts_have_tests alerts incidents alerts_of_quorum)
