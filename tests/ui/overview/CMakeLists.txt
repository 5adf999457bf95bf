samsa_test(ui_overview_test LABEL widgets WIDGETS
  SOURCES chart_lines_test.cpp happened_test.cpp overview_facts_test.cpp overview_page_test.cpp problems_test.cpp
  LIBS models_workbench ui_overview)
