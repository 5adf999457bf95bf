samsa_qt_library(models_applications
  OPERATIONS application_queries.cpp diagnose_group.cpp reset_application.cpp topic_source.cpp
  SOURCES application.cpp application_tables.cpp avro_text.cpp field_type.cpp flink_source.cpp folds.cpp
          java_settings.cpp producer_evidence.cpp spark_source.cpp topic_shape.cpp
  LINKS models_base models_groups models_maintenance models_masking models_operations models_serdes models_session Qt6::Core
  PRIVATE_LINKS models_activity models_changes models_diagnosis models_inventory models_messages models_registry models_topics models_wire)
samsa_cold(models_applications)
