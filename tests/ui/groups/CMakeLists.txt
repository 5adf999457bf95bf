samsa_test(ui_groups_test LABEL widgets WIDGETS SOURCES group_view_test.cpp groups_page_test.cpp LIBS ui_groups models_audit models_workbench)
