find_package(OpenSSL 3.0 REQUIRED)
samsa_test(models_maintenance_test LABEL unit
  SOURCES balance_test.cpp broker_summary_test.cpp move_plan_test.cpp placement_test.cpp reports_test.cpp stop_forecast_test.cpp
    throttle_refusal_test.cpp ../../support/wire_broker.cpp
  APART throttle_refusal_test.cpp ../../support/wire_broker.cpp
  LIBS models_maintenance models_changes models_registry broker_protocol OpenSSL::SSL OpenSSL::Crypto)
