# Topics.
samsa_test(models_past_topics_test LABEL unit SOURCES topic_doubts_test.cpp topic_property_test.cpp LIBS models_past)
if(TARGET samsa-broker)
  samsa_test(models_past_topics_cluster_test LABEL cluster TIMEOUT 240
    SOURCES topic_cluster_test.cpp ../../support/process_cluster.cpp LIBS models_past models_wire)
  target_compile_definitions(models_past_topics_cluster_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  add_dependencies(models_past_topics_cluster_test samsa-broker)
endif()


# Groups.
samsa_test(models_past_groups_test LABEL unit
  SOURCES group_commits_test.cpp group_members_test.cpp group_storage_test.cpp offsets_topic_model.cpp
  LIBS broker_protocol models_past models_store)
if(TARGET samsa-broker)
  samsa_test(models_past_groups_cluster_test LABEL cluster TIMEOUT 240
    SOURCES group_cluster_test.cpp ../../support/process_cluster.cpp LIBS models_past)
  target_compile_definitions(models_past_groups_cluster_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  add_dependencies(models_past_groups_cluster_test samsa-broker)
endif()
