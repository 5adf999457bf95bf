samsa_qt_library(models_problems
  SOURCES kind_details.cpp kinds.cpp problem.cpp problem_log.cpp problem_log.h problem_store.cpp subscription.cpp
  LINKS models_base models_client models_series Qt6::Core)
samsa_warm(models_problems)
