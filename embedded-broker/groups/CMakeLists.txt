pkg_check_modules(RE2 REQUIRED re2)
samsa_library(broker_groups
  SOURCES
    classic_group.cpp group_coordinator.cpp group_members.cpp group_members_sync.cpp group_records.cpp
    group_shard.cpp group_shard_offsets.cpp group_shard_transactions.cpp group_shard_protocols.cpp
    consumer_heartbeat.cpp consumer_members.cpp consumer_members_assignment.cpp consumer_members_classic.cpp
    consumer_store.cpp group_migration.cpp reconciliation.cpp
    assignors.cpp consumer_group.cpp consumer_records.cpp name_pattern.cpp topic_regex.cpp
    group_faults.cpp rebalance_cause.cpp
  LINKS broker_base broker_protocol
  PRIVATE_LINKS ${RE2_LINK_LIBRARIES}) # without RE2's -pthread, which the precompiled header was not built with
target_include_directories(broker_groups SYSTEM PRIVATE ${RE2_INCLUDE_DIRS})
