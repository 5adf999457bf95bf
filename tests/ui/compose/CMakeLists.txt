if(TARGET samsa-broker)
  samsa_test(ui_compose_test LABEL cluster WIDGETS TIMEOUT 300
    SOURCES code_editor_test.cpp compose_form_test.cpp compose_key_test.cpp compose_page_test.cpp
            schema_dialog_test.cpp ../../support/process_cluster.cpp
    LIBS ui_compose ui_schemas models_audit models_workbench models_changes models_client models_session models_store PkgConfig::RDKAFKA)
  target_compile_definitions(ui_compose_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  add_dependencies(ui_compose_test samsa-broker)
endif()
