samsa_test(models_groups_test LABEL unit SOURCES offsets_file_test.cpp reset_plan_test.cpp group_status_test.cpp
  APART reset_plan_test.cpp LIBS models_changes models_groups models_registry models_session models_store)

if(TARGET samsa-broker)
  samsa_test(models_groups_cluster_test LABEL cluster TIMEOUT 240
    SOURCES broker_health_test.cpp reset_cluster_test.cpp ../../support/process_cluster.cpp
    LIBS models_changes models_groups models_registry models_topics models_workbench)
  target_compile_definitions(models_groups_cluster_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  add_dependencies(models_groups_cluster_test samsa-broker)
endif()
