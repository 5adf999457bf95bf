samsa_test(models_trace_test LABEL unit SOURCES story_test.cpp LIBS models_trace)
