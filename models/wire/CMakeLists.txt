find_package(OpenSSL 3.0 REQUIRED)
if(WIN32)
  set(kerberos kerberos_missing.cpp)
else()
  pkg_check_modules(GSSAPI REQUIRED IMPORTED_TARGET krb5-gssapi)
  set(kerberos kerberos.cpp)
  set(gssapi PkgConfig::GSSAPI)
endif()
samsa_qt_library(models_wire
  SOURCES access_client.cpp admin_client.cpp admin_groups.cpp borrowed_scan.cpp broker_connection.cpp client_runtime.cpp connection_probe.cpp connection_test.cpp helper_threads.cpp login.cpp kafka_error.cpp ${kerberos} loop.cpp native_scan.cpp native_scan_worker.cpp request_router.cpp security.cpp tls.cpp transaction_inspector.cpp backlog_scan.cpp wire_client.cpp wire_configs.cpp wire_groups.cpp wire_queries.cpp fetch_reader.cpp fetched_records.cpp health_probe.cpp
    maintenance_brokers.cpp maintenance_clients.cpp maintenance_replicas.cpp maintenance_transactions.cpp share_streams_groups.cpp
    share_deliveries.cpp maintenance_tiers.cpp bulk_topic_client.cpp batch_format.cpp batch_pipeline.cpp batch_producer.cpp batch_writer.cpp
    shared_connections.cpp topic_tail.cpp
    group_records.cpp offsets_topic.cpp
    fetch.cpp offset_client.cpp coordinator_check.cpp access_probes.cpp
  LINKS models_base models_client models_network Qt6::Core Qt6::Network
  PRIVATE_LINKS broker_protocol broker_security OpenSSL::SSL OpenSSL::Crypto ${gssapi})
samsa_cold(models_wire EXCEPT batch_producer.cpp borrowed_scan.cpp fetch.cpp fetch_reader.cpp fetched_records.cpp
  group_records.cpp native_scan_worker.cpp wire_queries.cpp)
