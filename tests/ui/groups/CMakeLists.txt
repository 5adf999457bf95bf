samsa_test(ui_groups_test LABEL widgets WIDGETS SOURCES groups_page_test.cpp LIBS ui_groups models_audit models_workbench)
