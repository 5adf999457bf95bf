if(TARGET samsa-broker)
  samsa_test(ui_state_test LABEL cluster TIMEOUT 240 WIDGETS SOURCES state_page_test.cpp
    LIBS app_desktop ui_state test_cluster_home test_kubectl)
  target_compile_definitions(ui_state_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\""
    "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(ui_state_test samsa samsa-broker)
endif()
