samsa_test(models_topics_test LABEL unit SOURCES keeps_test.cpp setting_guide_test.cpp setting_table_test.cpp tiered_storage_test.cpp
  LIBS models_topics)
if(TARGET samsa-broker)
  samsa_test(models_topics_cluster_test LABEL cluster TIMEOUT 240 SOURCES topic_operations_test.cpp setting_operations_test.cpp ../../support/process_cluster.cpp
    LIBS models_topics models_compaction models_replay models_registry models_wire PkgConfig::RDKAFKA)
  target_compile_definitions(models_topics_cluster_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  add_dependencies(models_topics_cluster_test samsa-broker)
endif()
