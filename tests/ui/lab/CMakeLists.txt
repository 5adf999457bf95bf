samsa_test(ui_lab_test LABEL widgets WIDGETS SOURCES fake_lab.cpp lab_pages_test.cpp LIBS ui_lab ui_page_specs models_workbench)
