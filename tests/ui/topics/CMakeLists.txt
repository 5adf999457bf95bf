samsa_test(ui_topics_test LABEL widgets WIDGETS
  SOURCES page_specs_test.cpp topic_settings_page_test.cpp topic_tabs_test.cpp topics_page_test.cpp
  LIBS test_layout ui_topics ui_page_specs models_workbench ui_applications)
