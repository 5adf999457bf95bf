samsa_test(ui_widgets_test LABEL widgets WIDGETS SOURCES table_view_test.cpp dialog_test.cpp doubt_test.cpp choice_box_test.cpp number_box_test.cpp short_names_test.cpp LIBS ui_widgets models_base)
