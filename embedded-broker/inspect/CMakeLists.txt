samsa_library(broker_inspect
  SOURCES
    checkup.cpp checkup_activity.cpp checkup_context.cpp checkup_deliveries.cpp checkup_duplicates.cpp checkup_groups.cpp
    checkup_partitioners.cpp checkup_producers.cpp client_settings.cpp
    batch_sample.cpp captured_frame.cpp delivery_ledger.cpp frame_text.cpp observation.cpp process_lookup.cpp
    segment_reader.cpp traffic.cpp
  LINKS broker_base broker_control broker_protocol
  PRIVATE_LINKS broker_security)
