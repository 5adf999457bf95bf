samsa_test(ui_overview_test LABEL widgets WIDGETS
  SOURCES chart_lines_test.cpp happened_test.cpp overview_facts_test.cpp overview_page_test.cpp problems_test.cpp
  LIBS models_workbench ui_overview)
if(TARGET samsa-broker)
  samsa_test(ui_overview_cluster_test LABEL cluster WIDGETS TIMEOUT 240 SOURCES problem_watch_test.cpp ../../support/process_cluster.cpp
    LIBS models_workbench ui_overview PkgConfig::RDKAFKA)
  target_compile_definitions(ui_overview_cluster_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  add_dependencies(ui_overview_cluster_test samsa-broker)
endif()
