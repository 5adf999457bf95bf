samsa_qt_library(models_past
  SOURCES
    # Topics.

    period.cpp

    # Groups.
  LINKS models_base models_client models_metrics models_timeline Qt6::Core
  PRIVATE_LINKS models_wire)
samsa_warm(models_past)
