samsa_qt_library(models_sending
  SOURCES admission.cpp batch_gate.cpp compression.cpp contract_rules.cpp dead_letter_check.cpp key_identity.cpp key_index.cpp limit_check.cpp message_summary.cpp newer_values.cpp
          partitioner_check.cpp partitioner_detection.cpp sampling.cpp schema_check.cpp schema_choice.cpp event_types.cpp sender.cpp
          tombstones.cpp topic_profile.cpp
  LINKS models_base models_client models_operations models_serdes Qt6::Core
  PRIVATE_LINKS models_changes models_masking models_messages models_providers models_registry models_wire)
samsa_warm(models_sending EXCEPT batch_gate.cpp sender.cpp)
