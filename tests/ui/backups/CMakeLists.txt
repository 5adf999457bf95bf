if(TARGET samsa-broker AND TARGET samsa)
  samsa_test(ui_backups_test LABEL cluster TIMEOUT 180 WIDGETS SOURCES backups_page_test.cpp
    LIBS test_layout ui_backups models_workbench test_cluster_home)
  target_compile_definitions(ui_backups_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(ui_backups_test samsa samsa-broker)
endif()
