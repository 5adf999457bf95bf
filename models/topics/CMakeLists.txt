samsa_qt_library(models_topics
  OPERATIONS list_topics.cpp describe_topic.cpp create_topic.cpp delete_topic.cpp alter_config.cpp add_partitions.cpp delete_records.cpp list_settings.cpp
  SOURCES cleanup_effects.cpp cleanup_settings.cpp purge_settings.cpp setting_arguments.cpp setting_conflicts.cpp setting_guide.cpp setting_table_model.cpp topic_contents.cpp topic_plans.cpp
          topic_prefixes.cpp topic_samples.cpp topic_status.cpp topic_table_model.cpp topic_use.cpp typed_number.cpp tiered_storage.cpp
  LINKS broker_log_rules broker_settings models_base models_changes models_operations models_session Qt6::Core PRIVATE_LINKS models_localcluster models_registry models_wire)
