samsa_test(ui_state_test LABEL widgets WIDGETS SOURCES state_page_test.cpp
  LIBS ui_state models_changes models_registry models_state models_topics)
