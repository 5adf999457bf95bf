samsa_test(broker_lab_test LABEL unit
  SOURCES channel_test.cpp
  LIBS broker_cluster broker_control broker_faults broker_inspect)

# Real brokers under a real supervisor.
samsa_test(broker_lab_cluster_test LABEL cluster TIMEOUT 600
  SOURCES clock_test.cpp
  LIBS test_cluster_home broker_control broker_protocol)
target_compile_definitions(broker_lab_cluster_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
add_dependencies(broker_lab_cluster_test samsa-broker)
