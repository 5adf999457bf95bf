samsa_test(broker_metadata_test LABEL unit
  SOURCES controller_brokers_test.cpp controller_features_test.cpp controller_security_test.cpp controller_topics_test.cpp record_test.cpp snapshot_test.cpp
          client_quotas_test.cpp controller_portions_test.cpp controller_tokens_test.cpp reassignment_test.cpp shared_map_test.cpp
          controller_faults_test.cpp kafka_checkpoints_test.cpp
  LIBS broker_metadata test_simulation
  APART controller_topics_test.cpp snapshot_test.cpp)
