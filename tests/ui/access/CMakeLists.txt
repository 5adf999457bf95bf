samsa_test(ui_access_test LABEL widgets WIDGETS SOURCES access_page_test.cpp LIBS ui_access models_audit models_workbench models_store)

if(TARGET samsa-broker)
  samsa_test(ui_access_cluster_test LABEL cluster TIMEOUT 180 WIDGETS SOURCES access_cluster_test.cpp LIBS ui_access models_audit models_workbench models_store models_wire test_cluster_home)
  target_compile_definitions(ui_access_cluster_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(ui_access_cluster_test samsa samsa-broker)
endif()
