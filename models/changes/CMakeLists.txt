find_package(OpenSSL 3.0 REQUIRED)
samsa_qt_library(models_changes
  OPERATIONS audit_queries.cpp batch_change.cpp pipeline.cpp
  SOURCES affected.cpp change_service.cpp change_service.h cluster_reads.cpp command_notes.cpp outcome_text.cpp poller.cpp poller.h principal.cpp
    interrupt_gate.cpp masked_messages.cpp name_patterns.cpp state_check.cpp undo_entry.cpp undo_record.cpp operator_check.cpp
  LINKS models_audit models_base models_client models_operations models_session models_wire Qt6::Core
  PRIVATE_LINKS OpenSSL::Crypto)
