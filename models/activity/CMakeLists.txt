samsa_qt_library(models_activity
  OPERATIONS topic_activity_query.cpp group_timeline_query.cpp
  SOURCES
    # Topics.
    misdated_times.cpp period_options.cpp topic_activity.cpp topic_headline.cpp

    earlier_traffic.cpp gap_filler.cpp gap_filler.h past_handover.cpp past_request.cpp past_request.h

    # Groups.
    group_events.cpp group_headline.cpp group_past.cpp group_replay.cpp member_events.cpp partition_past.cpp
    past_jobs.cpp past_of_watch.cpp point_source.cpp reconstructor.cpp undated_offsets.cpp
    incident_period.cpp incident_report.cpp reading_holes.cpp
  LINKS models_base models_client models_diagnosis models_series models_operations models_past models_problems models_report models_timeline Qt6::Core
  PRIVATE_LINKS models_changes models_inventory models_session models_store)
samsa_warm(models_activity)
