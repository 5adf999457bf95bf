# Topics.
samsa_test(models_activity_topics_test LABEL unit SOURCES topic_activity_test.cpp LIBS models_activity)


# Groups.
samsa_test(models_activity_groups_test LABEL unit SOURCES group_events_test.cpp group_past_test.cpp
  arrivals_test.cpp gap_filler_test.cpp group_timeline_test.cpp misleading_past_test.cpp
  past_request_test.cpp LIBS models_activity models_session models_watch)
