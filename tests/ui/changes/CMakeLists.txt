samsa_test(ui_changes_test LABEL widgets WIDGETS SOURCES change_flow_test.cpp LIBS ui_changes models_changes models_registry)
