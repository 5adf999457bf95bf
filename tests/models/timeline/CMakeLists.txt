samsa_test(models_timeline_test LABEL unit SOURCES problem_log_test.cpp trail_test.cpp
  LIBS models_timeline)
