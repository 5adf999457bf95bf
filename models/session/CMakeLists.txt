samsa_qt_library(models_session
  SOURCES snapshots.cpp cluster_health.cpp health_evidence.cpp visibility_tracker.cpp poll_health.cpp group_snapshot.cpp event_log.cpp event_diff.cpp first_topic.cpp cluster_view.cpp cluster_view_topics.cpp backlog.cpp group_lag.cpp group_tracker.cpp readings.cpp poll_configs.cpp poll_groups.cpp poll_metadata.cpp poll_thread.cpp cluster_session.cpp observer.cpp
    provider_settings.cpp recorder.cpp recorder_groups.cpp commit_step.cpp current_rate.cpp clock_watch.cpp group_trend.cpp
    poll_schedule.cpp cluster_view_questions.cpp sparse_backlogs.cpp
  LINKS models_base models_client models_series models_problems models_timeline models_wire Qt6::Core models_providers PRIVATE_LINKS Threads::Threads)
