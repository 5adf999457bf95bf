# broker_share: see README.md beside this file.
samsa_library(broker_share
  SOURCES
    share_coordinator.cpp state_client.cpp state_records.cpp state_shard.cpp
    dead_letter_batch.cpp fetched_batches.cpp in_flight_records.cpp led_partition.cpp share_manager.cpp
    share_partition.cpp share_partition_acquire.cpp share_sessions.cpp waiting_fetch.cpp
  LINKS broker_base broker_protocol broker_metadata broker_replication
  PRIVATE_LINKS fmt::fmt)
