if(TARGET samsa-broker)
  samsa_test(ui_replay_test LABEL cluster WIDGETS TIMEOUT 300 SOURCES copy_page_test.cpp
    ../../app/operations/judge.cpp ../../support/process_cluster.cpp
    LIBS ui_replay models_audit models_workbench models_changes models_client models_session models_store PkgConfig::RDKAFKA)
  target_compile_definitions(ui_replay_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  add_dependencies(ui_replay_test samsa-broker)
endif()
