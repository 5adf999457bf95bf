find_package(OpenSSL 3.0 REQUIRED)
samsa_test(models_session_test LABEL unit TIMEOUT 300 SOURCES cluster_health_test.cpp cluster_view_test.cpp connect_test.cpp every_kafka_test.cpp group_lag_test.cpp poll_schedule_test.cpp resting_test.cpp ../../support/wire_broker.cpp
  LIBS broker_protocol OpenSSL::SSL OpenSSL::Crypto models_session models_topics models_diagnosis models_groups Qt6::Network)

if(TARGET samsa-broker)
  samsa_test(models_session_cluster_test LABEL cluster TIMEOUT 240 SOURCES apache_kafka_test.cpp keeps_cluster_test.cpp open_transactions_test.cpp paused_test.cpp real_health_test.cpp watching_test.cpp restart_test.cpp ../../support/process_cluster.cpp LIBS models_session PkgConfig::RDKAFKA
  APART real_health_test.cpp open_transactions_test.cpp paused_test.cpp)
  target_compile_definitions(models_session_cluster_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  add_dependencies(models_session_cluster_test samsa-broker)
endif()
