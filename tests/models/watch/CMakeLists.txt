samsa_test(models_watch_test LABEL unit SOURCES attention_test.cpp limits_test.cpp LIBS models_watch)
if(TARGET samsa-broker)
  samsa_test(models_watch_cluster_test LABEL cluster TIMEOUT 240
    SOURCES dead_letters_test.cpp ../../support/process_cluster.cpp
    LIBS models_replay models_watch PkgConfig::RDKAFKA)
  target_compile_definitions(models_watch_cluster_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  add_dependencies(models_watch_cluster_test samsa-broker)
endif()
