# Topics.
samsa_test(models_activity_topics_test LABEL unit SOURCES topic_activity_test.cpp LIBS models_activity)


# Groups.
