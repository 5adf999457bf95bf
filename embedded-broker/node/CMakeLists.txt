# broker_node: see README.md beside this file.
samsa_library(broker_node
  SOURCES
    broker_config.cpp listener_config.cpp security_setup.cpp describe_broker.cpp ignored_settings_logger.cpp topic_config.cpp
    peer_channel.cpp controller_channel.cpp quorum_repair.cpp quorum_transport.cpp replication_links.cpp
    broker_lifecycle.cpp feature_upgrade.cpp format.cpp snapshot_writer.cpp socket_server.cpp metadata_follower.cpp coordinator_log.cpp group_log.cpp group_cluster_view.cpp lost_replicas.cpp
    transaction_log.cpp transaction_links.cpp transaction_parts.cpp part_settings.cpp quota_settings.cpp node.cpp
    node_assembly.cpp unconfirmed_logs.cpp voter_replacement.cpp
    share_settings.cpp share_state_links.cpp share_state_parts.cpp
    share_partition_parts.cpp share_partition_dead_letters.cpp
  LINKS broker_base broker_protocol broker_security broker_settings broker_storage broker_raft broker_metadata broker_replication broker_groups broker_transactions broker_handlers)
