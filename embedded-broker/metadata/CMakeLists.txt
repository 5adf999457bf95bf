# broker_metadata: see README.md beside this file.
samsa_library(broker_metadata
  SOURCES
    bootstrap.cpp controller_brokers.cpp controller_configs.cpp controller_core.cpp controller_features.cpp controller_partitions.cpp
    controller_security.cpp controller_topics.cpp features.cpp image_records.cpp metadata_delta.cpp metadata_image.cpp metadata_loader.cpp partition_change.cpp record.cpp snapshot_generator.cpp topic_names.cpp
    reassignment.cpp replica_room.cpp controller_reassignments.cpp client_quotas.cpp controller_quotas.cpp controller_tokens.cpp
    controller_faults.cpp partition_timeline.cpp
  LINKS broker_base broker_protocol broker_security broker_settings broker_storage broker_raft)
