samsa_test(broker_node_test LABEL unit SOURCES broker_config_test.cpp controller_channel_test.cpp format_test.cpp peer_channel_test.cpp
  socket_server_test.cpp LIBS broker_node broker_net)

# A program of its own, because it replaces operator new.
samsa_test(broker_request_cost_test LABEL unit TIMEOUT 300 SOURCES request_cost_test.cpp schema_requests.cpp LIBS broker_node)
if(CMAKE_CROSSCOMPILING_EMULATOR MATCHES qemu) # There it is ten times slower, and needs a whole core to end in time.
  set_tests_properties(broker_request_cost_test PROPERTIES RUN_SERIAL TRUE)
endif()

find_package(OpenSSL 3.0 REQUIRED)
if(NOT WIN32) # They need Linux's signals and tools.
  # Real processes and kcat.
  samsa_test(broker_process_test LABEL cluster TIMEOUT 300 SOURCES process_cluster_test.cpp ../../support/process_cluster.cpp LIBS Qt6::Core)
  target_compile_definitions(broker_process_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  target_compile_definitions(broker_process_test PRIVATE "SAMSA_FORMAT_1=\"${CMAKE_CURRENT_SOURCE_DIR}/format-1-killed.tar.xz\"")
  add_dependencies(broker_process_test samsa-broker)

  samsa_test(dynamic_quorum_test LABEL cluster TIMEOUT 300
    SOURCES dynamic_quorum_test.cpp ../../support/process_cluster.cpp ../../scenarios/runner/kafka_link.cpp
    LIBS broker_protocol broker_security OpenSSL::SSL)
  target_compile_definitions(dynamic_quorum_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  add_dependencies(dynamic_quorum_test samsa-broker)

  samsa_test(broker_many_topics_test LABEL cluster TIMEOUT 300
    SOURCES many_topics_test.cpp ../../support/process_cluster.cpp ../../scenarios/runner/kafka_link.cpp
    LIBS broker_protocol broker_security OpenSSL::SSL)
  target_compile_definitions(broker_many_topics_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  add_dependencies(broker_many_topics_test samsa-broker)
endif()

# Real processes, killed under load: kill_rounds --help. Minutes, so not part of ctest; tests/embedded-broker/node/README.md has the rounds to run.
if(NOT TARGET PkgConfig::RDKAFKA)
  pkg_check_modules(RDKAFKA REQUIRED IMPORTED_TARGET GLOBAL rdkafka)
endif()
add_library(test_kill_rounds STATIC kill_client.cpp kill_cluster.cpp kill_progress.cpp kill_runner.cpp)
target_link_libraries(test_kill_rounds PUBLIC project_options project_warnings broker_base fmt::fmt PkgConfig::RDKAFKA Threads::Threads)
add_executable(kill_rounds kill_rounds.cpp message_load.cpp replica_shuffler.cpp ../../scenarios/runner/kafka_link.cpp)
target_link_libraries(kill_rounds PRIVATE test_kill_rounds broker_protocol broker_security OpenSSL::SSL)

# The same with transactions; some rounds of it are among the tests.
add_executable(kill_transactions kill_transactions.cpp transaction_load.cpp)
target_link_libraries(kill_transactions PRIVATE test_kill_rounds)
if(TARGET samsa-broker)
  add_dependencies(kill_transactions samsa-broker)
  add_test(NAME kill_transactions COMMAND kill_transactions --broker $<TARGET_FILE:samsa-broker> --rounds 6 --all 2 --port 23700
    --directory ${CMAKE_CURRENT_BINARY_DIR}/kill-transactions)
  set_tests_properties(kill_transactions PROPERTIES LABELS cluster TIMEOUT 300)
endif()

# The real broker on a disk that forgets what was not synced: killing it is a power cut.
if(TARGET samsa-broker)
  add_executable(samsa-broker-power-cut ${PROJECT_SOURCE_DIR}/embedded-broker/tools/samsa_broker.cpp
    ${PROJECT_SOURCE_DIR}/embedded-broker/tools/create_topics.cpp ${PROJECT_SOURCE_DIR}/embedded-broker/tools/enforce_settings.cpp
    ${PROJECT_SOURCE_DIR}/embedded-broker/tools/upgrade_features.cpp power_cut_broker_disk.cpp
    ${PROJECT_SOURCE_DIR}/tests/support/power_cut_disk.cpp)
  target_link_libraries(samsa-broker-power-cut PRIVATE project_warnings broker_lab broker_node broker_net fmt::fmt)
endif()

if(WIN32) # The rest needs named pipes.
  return()
endif()

# The real broker on a disk that misbehaves on command, and the rounds that command it.
add_executable(disk_rounds disk_rounds.cpp disk_faults.cpp disk_setbacks.cpp message_load.cpp replica_files.cpp ../../support/disk_orders.cpp ../../support/file_changes.cpp
  ../../support/page_cache.cpp ../../support/faulty_disk.cpp)
target_link_libraries(disk_rounds PRIVATE test_kill_rounds broker_protocol broker_storage)
if(TARGET samsa-broker)
  add_executable(samsa-broker-faulty-disk ${PROJECT_SOURCE_DIR}/embedded-broker/tools/samsa_broker.cpp
    ${PROJECT_SOURCE_DIR}/embedded-broker/tools/create_topics.cpp ${PROJECT_SOURCE_DIR}/embedded-broker/tools/enforce_settings.cpp
    ${PROJECT_SOURCE_DIR}/embedded-broker/tools/upgrade_features.cpp faulty_broker_disk.cpp ../../support/faulty_disk.cpp ../../support/page_cache.cpp)
  target_link_libraries(samsa-broker-faulty-disk PRIVATE project_warnings broker_lab broker_node broker_net fmt::fmt)
  add_dependencies(disk_rounds samsa-broker-faulty-disk)
  # Each fault once: the seeds of fifteen rounds come to all of them.
  add_test(NAME disk_rounds COMMAND disk_rounds --broker $<TARGET_FILE:samsa-broker-faulty-disk> --rounds 15 --port 23800
    --directory ${CMAKE_CURRENT_BINARY_DIR}/disk-rounds)
  set_tests_properties(disk_rounds PROPERTIES LABELS cluster TIMEOUT 600)
endif()
