samsa_qt_library(models_mirrors
  OPERATIONS mirror_queries.cpp fail_over.cpp fail_back.cpp generate_mirror.cpp
  SOURCES checkpoints.cpp failover_survey.cpp mirror_config.cpp mirror_flow.cpp mirror_text.cpp
          mirror_topics.cpp other_clusters.cpp standby_writes.cpp topic_reader.cpp translation.cpp
  LINKS models_base models_client models_operations Qt6::Core
  PRIVATE_LINKS models_access models_audit models_changes models_groups models_registry models_serdes models_wire)
samsa_cold(models_mirrors)
