samsa_qt_library(models_changes
  SOURCES access_plan.cpp change_service.cpp cluster_operations.cpp command_notes.cpp command_text.cpp config_plan.cpp local_brokers.cpp planner.cpp replay_plan.cpp reset_plan.cpp schema_plan.cpp batch_change.cpp topic_facts.cpp undo_record.cpp verifier.cpp
    broker_plan.cpp client_plan.cpp move_plan.cpp purge_plan.cpp throttle_keeper.cpp throttle_plan.cpp transaction_plan.cpp
  LINKS models_access models_base models_audit models_client models_session models_localcluster models_registry models_replay Qt6::Core
  PRIVATE_LINKS models_maintenance models_wire)
