# The tests of the whole program, in this directory and in ../web. ../CMakeLists.txt explains the labels.

function(add_program_test name label file)
  add_test(NAME ${name} COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/${file} ${ARGN})
  set_tests_properties(${name} PROPERTIES
    LABELS ${label}
    ENVIRONMENT COROSYNC_EXPORTER=$<TARGET_FILE:corosync-exporter>
    SKIP_RETURN_CODE ${skipped}
    TIMEOUT 900)
  if(file MATCHES /web/) # a browser fills the cores
    set_tests_properties(${name} PROPERTIES RUN_SERIAL ON)
  endif()
endfunction()

# --- a plain ctest, and tests/run ---

add_program_test(feature_single_node feature test_single_node.py)
add_program_test(feature_quorum feature test_membership.py
  MembershipTest.test_both_halves_of_a_split_cluster_report_their_own_state)
add_program_test(feature_callbacks feature test_membership.py
  MembershipTest.test_quorum_members_votes_and_the_counter_follow_without_a_poll)
add_program_test(feature_prometheus feature test_prometheus.py
  PrometheusTest.test_prometheus_scrapes_no_verdict_after_corosync_has_ended)
add_program_test(feature_links feature test_links.py
  LinksTest.test_a_link_that_is_cut_is_down_while_its_node_stays)
add_program_test(feature_quorum_device feature test_qdevice.py
  QdeviceTest.test_an_unannounced_loss_of_the_devices_vote_is_shown)
add_program_test(feature_record feature test_record.py
  RecordTest.test_a_reset_right_after_the_loss_of_quorum_leaves_the_loss_on_the_page)
add_program_test(feature_may_stop feature test_may_stop.py
  ThreeNodesTest.test_each_stop_is_foretold)
add_program_test(feature_checks feature test_checks.py
  Reloads.test_findings_come_and_go_with_a_reload)
add_program_test(feature_clients feature test_clients.py
  ClientsTest.test_a_stuck_client_speaks_against_the_stop_of_another_node)

if(NOT COROSYNC_EXPORTER_ALL_TESTS)
  # With ctest -j, the clusters wait until the tests that fill the cores have ended.
  get_directory_property(features TESTS)
  foreach(directory IN ITEMS .. ../unit ../record)
    get_directory_property(others DIRECTORY ${directory} TESTS)
    set_property(TEST ${features} APPEND PROPERTY DEPENDS ${others})
  endforeach()
  return()
endif()

# --- tests/run ---

add_program_test(feature_status_page feature ../web/test_status_page.py
  StatusPageTest.test_it_shows_a_loss_of_quorum_and_its_end)
set_property(TEST feature_status_page APPEND PROPERTY LABELS web_feature) # for tests/run -LE web

# --- tests/run --extra ---

foreach(label IN ITEMS cluster web)
  file(GLOB paths CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/${label}/test_*.py)
  foreach(path IN LISTS paths)
    cmake_path(GET path STEM stem)
    string(REPLACE test_ ${label}_ name ${stem})
    add_program_test(${name} ${label} ../${label}/${stem}.py)
  endforeach()
endforeach()
add_program_test(cluster_truth_udpu cluster_thorough test_truth.py --seed 2 --udpu)
add_program_test(cluster_truth_five cluster_thorough test_truth.py --seed 3 --nodes 5)
set_tests_properties(cluster_truth cluster_harm PROPERTIES LABELS cluster_thorough)
# A storm can fill a core, and a corosync that starves misleads the judge. So the largest one runs alone.
set_tests_properties(cluster_truth_five PROPERTIES RUN_SERIAL ON)
set_tests_properties(cluster_secured cluster_torture PROPERTIES LABELS fake)
start_first(cluster_alerts cluster_in_force cluster_may_stop_options cluster_dashboards cluster_checks cluster_reloads cluster_links cluster_restarts
  cluster_true_times cluster_totem cluster_settlement cluster_symptoms cluster_outages cluster_may_stop_devices cluster_incident_model
  cluster_may_stop cluster_quorum_options cluster_record cluster_kept cluster_client_queues cluster_clients cluster_membership
  cluster_may_stop_hazards cluster_walks cluster_frozen cluster_secured cluster_torture)

# --- tests/run --all ---

# These start corosync hundreds of times.
set_tests_properties(cluster_checks_at_start cluster_checks_in_splits PROPERTIES LABELS long_lab TIMEOUT 1800)
add_program_test(cluster_crowds long long_crowds.py)
set_tests_properties(cluster_crowds PROPERTIES RUN_SERIAL ON TIMEOUT 1800)

add_program_test(cluster_walks_long long_lab test_walks.py)
set_property(TEST cluster_walks_long APPEND PROPERTY ENVIRONMENT COROSYNC_EXPORTER_WALK=2:300)
set_tests_properties(cluster_walks_long PROPERTIES TIMEOUT 3600)
add_program_test(cluster_alerts_all long_lab long_alerts.py)
add_program_test(cluster_rulers long_lab long_rulers.py)
add_program_test(cluster_truth_random long_lab test_truth.py --seed new --duration 900 --udpu)
add_program_test(cluster_truth_long long_lab test_truth.py --seed new --duration 900 --nodes 5)
set_tests_properties(cluster_alerts_all cluster_rulers cluster_truth_random cluster_truth_long PROPERTIES
  RESOURCE_LOCK stopwatch TIMEOUT 5400)

# Prometheus keeps its connections for an hour instead of a minute.
add_program_test(cluster_kept_long long_lab test_kept.py)
set_property(TEST cluster_kept_long APPEND PROPERTY ENVIRONMENT COROSYNC_EXPORTER_KEPT_SECONDS=3600)
set_tests_properties(cluster_kept_long PROPERTIES COST 200 TIMEOUT 4500)
