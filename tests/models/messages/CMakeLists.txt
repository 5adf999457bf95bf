samsa_test(models_messages_test LABEL unit SOURCES comparison_test.cpp export_test.cpp record_cells_test.cpp window_core_test.cpp LIBS models_messages)
