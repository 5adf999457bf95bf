if(TARGET samsa-broker)
  samsa_test(ui_flow_test LABEL cluster TIMEOUT 180 WIDGETS SOURCES flow_cluster_test.cpp flow_page_test.cpp
    LIBS ui_flow models_lab models_workbench test_cluster_home tests_fake_connect PkgConfig::RDKAFKA)
  target_compile_definitions(ui_flow_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(ui_flow_test samsa samsa-broker)
endif()
