if(TARGET samsa-broker AND TARGET samsa)
  samsa_test(ui_mirrors_test LABEL cluster TIMEOUT 300 WIDGETS
    SOURCES mirrors_page_test.cpp ../../models/mirrors/mirror_writer.cpp
    LIBS test_layout ui_mirrors models_workbench test_cluster_home PkgConfig::RDKAFKA)
  target_compile_definitions(ui_mirrors_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\""
    "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(ui_mirrors_test samsa samsa-broker)
endif()
