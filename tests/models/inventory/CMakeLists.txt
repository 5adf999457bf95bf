samsa_test(models_inventory_test LABEL unit SOURCES compare_test.cpp LIBS models_audit models_inventory models_store)
if(TARGET samsa-broker)
  samsa_test(models_inventory_cluster_test LABEL cluster TIMEOUT 300 SOURCES change_commands_test.cpp
    LIBS test_cluster_home)
  target_compile_definitions(models_inventory_cluster_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\""
    "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(models_inventory_cluster_test samsa samsa-broker)
endif()
