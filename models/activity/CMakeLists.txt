samsa_qt_library(models_activity
  OPERATIONS topic_activity_query.cpp
  SOURCES
    # Topics.
    period_options.cpp

    past_request.cpp past_request.h

    # Groups.
  LINKS models_base models_client models_diagnosis models_metrics models_operations models_past models_timeline Qt6::Core
  PRIVATE_LINKS models_session)
samsa_warm(models_activity)
