if(TARGET samsa-broker)
  samsa_test(ui_deadletters_test LABEL cluster WIDGETS TIMEOUT 240 SOURCES dead_letters_page_test.cpp ../../support/process_cluster.cpp
    LIBS ui_deadletters models_audit models_client models_session models_store models_workbench PkgConfig::RDKAFKA)
  target_compile_definitions(ui_deadletters_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  add_dependencies(ui_deadletters_test samsa-broker)
endif()
