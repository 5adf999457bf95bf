# broker_handlers: see README.md beside this file.
samsa_library(broker_handlers
  SOURCES
    handler.cpp register.cpp request_limits.cpp request_order.cpp dispatch.cpp session.cpp image_waiters.cpp topic_answers.cpp
    group_error_codes.cpp group_handlers.cpp find_coordinator.cpp join_group.cpp sync_group.cpp heartbeat.cpp leave_group.cpp
    offset_commit.cpp offset_fetch.cpp offset_delete.cpp describe_groups.cpp list_groups.cpp delete_groups.cpp
    consumer_group_describe.cpp consumer_group_heartbeat.cpp
    api_versions.cpp metadata.cpp describe_cluster.cpp describe_topic_partitions.cpp controller_calls.cpp alter_configs.cpp envelope.cpp
    quorum.cpp describe_configs.cpp access.cpp acls.cpp scram_users.cpp client_quotas.cpp
    update_features.cpp raft_voters.cpp sasl.cpp session_auth.cpp
    replication_answers.cpp replication_handlers.cpp produce.cpp fetch.cpp list_offsets.cpp offset_for_leader_epoch.cpp
    transaction_error_codes.cpp transaction_handlers.cpp transaction_check.cpp add_partitions_to_txn.cpp add_offsets_to_txn.cpp end_txn.cpp
    txn_offset_commit.cpp write_txn_markers.cpp describe_transactions.cpp list_transactions.cpp
    delete_records.cpp init_producer_id.cpp describe_producers.cpp describe_log_dirs.cpp
    partition_reassignments.cpp replica_selector.cpp quota_manager.cpp delegation_tokens.cpp
    alter_replica_log_dirs.cpp injected_errors.cpp fetched_ranges.cpp
    share_groups.cpp share_offsets.cpp share_state.cpp share_requests.cpp share_fetch.cpp share_acknowledge.cpp
    streams_handlers.cpp
  LINKS broker_base broker_protocol broker_security broker_raft broker_metadata broker_replication broker_groups broker_transactions fmt::fmt
    broker_share)
