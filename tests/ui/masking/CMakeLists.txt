samsa_test(ui_masking_test LABEL widgets WIDGETS SOURCES mask_dialog_test.cpp LIBS ui_masking models_changes models_registry)
