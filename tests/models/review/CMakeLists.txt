samsa_test(models_review_test LABEL unit
  SOURCES
    access_test.cpp
    availability_test.cpp
    cleaning_test.cpp
    consumers_test.cpp
    facts_builder.cpp
    leaders_test.cpp
    review_log_test.cpp
    review_test.cpp
    storage_test.cpp
  LIBS models_review models_access models_changes models_groups models_maintenance models_topics)
if(TARGET samsa-broker)
  samsa_test(models_review_storage_test LABEL cluster TIMEOUT 240 SOURCES storage_cluster_test.cpp ../../support/process_cluster.cpp
    ../../ui/maintenance/raw_clients.cpp
    LIBS broker_protocol models_review models_compaction models_maintenance models_registry models_timeline models_topics models_wire PkgConfig::RDKAFKA)
  target_compile_definitions(models_review_storage_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  add_dependencies(models_review_storage_test samsa-broker)
endif()
