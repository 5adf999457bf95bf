samsa_test(models_week_test LABEL simulation SLOW TIMEOUT 300 SOURCES catch_up_test.cpp recorder_test.cpp week_test.cpp
  LIBS models_activity models_alerts models_diagnosis models_session models_watch)
