samsa_test(models_timeline_test LABEL unit SOURCES trail_test.cpp LIBS models_timeline)
