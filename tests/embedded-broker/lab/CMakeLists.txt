samsa_test(broker_lab_test LABEL unit
  SOURCES channel_test.cpp checkup_consumers_test.cpp checkup_producers_test.cpp fault_rule_test.cpp fault_script_test.cpp
          freeze_test.cpp link_faults_test.cpp traffic_test.cpp
  LIBS broker_cluster broker_control broker_faults broker_inspect broker_lab)

find_package(OpenSSL 3.0 REQUIRED)

# Real brokers under a real supervisor.
samsa_test(broker_lab_cluster_test LABEL cluster TIMEOUT 600
  SOURCES client_faults_test.cpp clock_test.cpp cluster_faults_test.cpp fault_owner_test.cpp injected_errors_test.cpp
          inspectors_test.cpp rewind_clients_test.cpp snapshot_damage_test.cpp snapshot_test.cpp
          lab_rig.cpp lab_rig_client.cpp ../../scenarios/runner/kafka_link.cpp
  LIBS test_cluster_home broker_control broker_protocol broker_security OpenSSL::SSL)
target_compile_definitions(broker_lab_cluster_test PRIVATE "SAMSA_BROKER_PATH=\"${SAMSA_DRIVE}$<TARGET_FILE:samsa-broker>\"")
add_dependencies(broker_lab_cluster_test samsa-broker)
