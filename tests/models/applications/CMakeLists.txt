if(TARGET samsa-broker)
  samsa_test(models_applications_test LABEL cluster TIMEOUT 240
    SOURCES find_test.cpp reset_test.cpp source_test.cpp ../../support/process_cluster.cpp
    LIBS models_applications models_changes models_groups models_registry models_topics models_wire)
  target_compile_definitions(models_applications_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  add_dependencies(models_applications_test samsa-broker)
endif()
