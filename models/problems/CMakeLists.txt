samsa_qt_library(models_problems
  SOURCES kind_details.cpp kinds.cpp problem.cpp problem_json.cpp problem_log.cpp problem_log.h problem_store.cpp subscription.cpp
          watched_problems.cpp
  LINKS models_base models_client models_series Qt6::Core
  PRIVATE_LINKS models_timeline)
samsa_warm(models_problems)
