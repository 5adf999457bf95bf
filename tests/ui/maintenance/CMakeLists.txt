if(TARGET samsa-broker)
  samsa_test(ui_maintenance_test LABEL cluster TIMEOUT 400 WIDGETS
    SOURCES operator_test.cpp placing_test.cpp raw_clients.cpp ../../support/process_cluster.cpp
    LIBS ui_maintenance ui_topics models_audit models_groups models_store models_workbench broker_protocol)
  target_compile_definitions(ui_maintenance_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  add_dependencies(ui_maintenance_test samsa-broker)
endif()
