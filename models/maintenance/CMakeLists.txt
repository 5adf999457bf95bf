samsa_qt_library(models_maintenance
  OPERATIONS list_brokers.cpp broker_health.cpp check_stop.cpp describe_brokers.cpp list_partitions.cpp list_moves.cpp
    move_partitions.cpp assign_partitions.cpp reassign_partitions.cpp balance_partitions.cpp
    cancel_moves.cpp throttle_moves.cpp elect_leaders.cpp move_to_directory.cpp unregister_broker.cpp
    list_quotas.cpp alter_quota.cpp list_transactions.cpp abort_transaction.cpp
  SOURCES abort_hanging_transaction.cpp broker_report.cpp broker_summary.cpp broker_tables.cpp cluster_lookup.cpp move_plan.cpp
    move_progress.cpp partition_text.cpp placement.cpp size_balancer.cpp quotas.cpp setting_differences.cpp stop_forecast.cpp
    throttle_cleaner.cpp throttle_notes.cpp throttles.cpp transaction_report.cpp
  LINKS models_base models_changes models_client models_operations models_session models_store models_topics models_wire)
samsa_cold(models_maintenance)
