# Partitions as replicas: leader and follower, in-sync sets, high watermark. See README.md beside this file.
samsa_library(broker_replication
  SOURCES alter_partition_sender.cpp batch_peek.cpp damage_repair.cpp fetch_session.cpp fetch_session_cache.cpp isr_core.cpp metadata_changes.cpp partition.cpp
          producer_ids.cpp purgatory.cpp refused_batches.cpp replica_error.cpp replica_fetcher.cpp replica_manager.cpp replica_manager_metadata.cpp
          log_comparison.cpp replica_manager_comparison.cpp replication_throttle.cpp
  LINKS broker_storage broker_settings broker_protocol broker_base)
if(TARGET broker_metadata)
  target_link_libraries(broker_replication PUBLIC broker_metadata)
endif()
