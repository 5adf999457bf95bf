if(TARGET samsa-broker)
  samsa_test(ui_provider_test LABEL cluster TIMEOUT 180 WIDGETS SOURCES provider_pages_test.cpp
    LIBS test_layout ui_access ui_provider models_workbench test_cluster_home test_providers)
  target_compile_definitions(ui_provider_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(ui_provider_test samsa samsa-broker)
endif()
