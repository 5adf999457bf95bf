samsa_test(models_workbench_test LABEL cluster TIMEOUT 240 SOURCES connection_operations_test.cpp workbench_test.cpp
  LIBS models_workbench test_cluster_home)
target_compile_definitions(models_workbench_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
add_dependencies(models_workbench_test samsa-broker)
