samsa_qt_library(models_problems
  SOURCES problem.cpp problem_log.cpp problem_log.h problem_store.cpp
  LINKS models_base models_client models_series Qt6::Core)
samsa_warm(models_problems)
