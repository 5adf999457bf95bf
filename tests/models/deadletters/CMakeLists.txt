samsa_test(models_deadletters_test LABEL unit SOURCES dead_letter_test.cpp letter_reader_test.cpp outcomes_test.cpp LIBS models_deadletters)

if(TARGET samsa-broker)
  samsa_test(models_skip_cluster_test LABEL cluster TIMEOUT 120 SOURCES skip_cluster_test.cpp ../../support/process_cluster.cpp
    LIBS models_changes models_deadletters models_messages models_groups models_registry models_topics PkgConfig::RDKAFKA)
  target_compile_definitions(models_skip_cluster_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  add_dependencies(models_skip_cluster_test samsa-broker)
endif()
