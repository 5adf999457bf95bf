samsa_test(models_series_test LABEL unit
  SOURCES series_test.cpp history_test.cpp old_history_test.cpp past_view_test.cpp reconstruction_test.cpp history_cost_test.cpp
  LIBS models_series)
