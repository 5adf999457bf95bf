samsa_test(ui_topics_test LABEL widgets WIDGETS
  SOURCES activity_test.cpp topic_settings_page_test.cpp topic_tabs_test.cpp topics_page_test.cpp
  LIBS test_layout ui_topics ui_page_specs models_workbench ui_applications)
if(TARGET samsa-broker)
  samsa_test(ui_topics_activity_test LABEL cluster WIDGETS TIMEOUT 240
    SOURCES activity_cluster_test.cpp ../../support/process_cluster.cpp
    LIBS ui_topics ui_messages ui_replay models_audit models_workbench PkgConfig::RDKAFKA)
  target_compile_definitions(ui_topics_activity_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  add_dependencies(ui_topics_activity_test samsa-broker)
endif()
