samsa_test(app_operations_test LABEL cluster TIMEOUT 900
  SOURCES every_operation_test.cpp mcp_test.cpp ../../ui/maintenance/raw_clients.cpp
  LIBS app_commands broker_protocol models_wire test_cluster_home)
target_compile_definitions(app_operations_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\""
  "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
add_dependencies(app_operations_test samsa samsa-broker)
