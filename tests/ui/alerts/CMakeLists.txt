samsa_test(ui_alerts_test LABEL widgets WIDGETS SOURCES dialogs_test.cpp LIBS ui_alerts models_changes models_workbench)
