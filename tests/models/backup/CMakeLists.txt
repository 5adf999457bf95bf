if(TARGET samsa-broker AND TARGET samsa)
  find_package(OpenSSL 3.0 REQUIRED)
  samsa_test(models_backup_test LABEL cluster SLOW TIMEOUT 900
    SOURCES backup_test.cpp bucket_test.cpp keep_copy_test.cpp place_test.cpp restore_test.cpp
            batches_test.cpp committing_test.cpp transaction_cut_test.cpp
            ../../support/wire_broker.cpp ../../ui/maintenance/raw_clients.cpp
    APART committing_test.cpp ../../support/wire_broker.cpp
    LIBS broker_protocol models_backup models_changes models_registry models_wire test_cluster_home
         OpenSSL::SSL OpenSSL::Crypto PkgConfig::RDKAFKA)
  target_compile_definitions(models_backup_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(models_backup_test samsa samsa-broker samsa-registry)
endif()
