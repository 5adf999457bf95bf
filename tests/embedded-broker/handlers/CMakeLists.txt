samsa_test(broker_handlers_test LABEL unit
  SOURCES access_test.cpp session_test.cpp metadata_test.cpp produce_fetch_test.cpp transactions_test.cpp request_order_test.cpp request_limits_test.cpp many_partitions_test.cpp coordinators_test.cpp fetched_ranges_test.cpp waiting_requests_test.cpp
          replica_handlers_rig.cpp ${PROJECT_SOURCE_DIR}/tests/support/fake_disk.cpp
  LIBS broker_handlers broker_metadata
  APART session_test.cpp metadata_test.cpp replica_handlers_rig.cpp)
target_compile_definitions(broker_handlers_test PRIVATE "SAMSA_SOURCE_DIR=\"${PROJECT_SOURCE_DIR}\"")
