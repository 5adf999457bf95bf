samsa_test(ui_overview_test LABEL widgets WIDGETS
  SOURCES overview_facts_test.cpp overview_page_test.cpp
  LIBS models_workbench ui_overview)
