samsa_test(models_alerts_test LABEL unit
  SOURCES monitor_test.cpp problem_alerts_test.cpp rules_test.cpp webhook_test.cpp
  LIBS models_alerts models_alerts_secrets models_changes models_diagnosis models_registry models_watch)
