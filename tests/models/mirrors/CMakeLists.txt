if(TARGET samsa-broker AND TARGET samsa)
  samsa_test(models_mirrors_test LABEL cluster TIMEOUT 300
    SOURCES config_test.cpp decoding_test.cpp mirror_cluster_test.cpp mirror_writer.cpp translation_test.cpp
            ../../ui/maintenance/raw_clients.cpp
    APART decoding_test.cpp ../../ui/maintenance/raw_clients.cpp
    LIBS broker_protocol models_mirrors models_search models_serdes models_wire models_workbench test_cluster_home
         PkgConfig::RDKAFKA)
  target_compile_definitions(models_mirrors_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\""
    "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(models_mirrors_test samsa samsa-broker)
endif()
