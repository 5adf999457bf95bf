samsa_test(models_flow_test LABEL unit SOURCES graph_test.cpp layout_test.cpp LIBS models_flow)
