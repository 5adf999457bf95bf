samsa_qt_library(models_past
  SOURCES
    # Topics.
    arrivals.cpp offset_reader.cpp topic_checks.cpp topic_counts.cpp topic_log.cpp topic_log_bytes.cpp
    topic_rewinds.cpp

    period.cpp saved_past.cpp

    # Groups.
    group_log.cpp group_reader.cpp group_span.cpp member_changes.cpp offsets_walk.cpp shared_walk.cpp span_end.cpp
  LINKS models_base models_client models_series models_timeline Qt6::Core
  PRIVATE_LINKS models_store models_wire)
samsa_warm(models_past)
