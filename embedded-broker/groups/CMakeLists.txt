pkg_check_modules(RE2 REQUIRED re2)
samsa_library(broker_groups
  SOURCES
    classic_group.cpp group_coordinator.cpp group_members.cpp group_members_sync.cpp group_records.cpp
    group_shard.cpp group_shard_offsets.cpp group_shard_transactions.cpp group_shard_protocols.cpp
    consumer_heartbeat.cpp consumer_members.cpp consumer_members_assignment.cpp consumer_members_classic.cpp
    group_store.cpp group_migration.cpp reconciliation.cpp
    assignors.cpp consumer_group.cpp consumer_records.cpp name_pattern.cpp topic_regex.cpp
    group_faults.cpp rebalance_cause.cpp
    share_assignor.cpp share_group.cpp share_members.cpp share_members_state.cpp
    group_kind.cpp member_deadlines.cpp streams_assignor.cpp streams_group.cpp streams_heartbeat.cpp
    streams_members.cpp streams_members_answers.cpp streams_members_assignment.cpp streams_records.cpp
    streams_topology.cpp
  LINKS broker_base broker_protocol
  PRIVATE_LINKS ${RE2_LINK_LIBRARIES}) # without RE2's -pthread, which the precompiled header was not built with
target_include_directories(broker_groups SYSTEM PRIVATE ${RE2_INCLUDE_DIRS})
