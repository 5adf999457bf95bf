samsa_test(models_masking_test LABEL unit SOURCES masker_test.cpp masking_property_test.cpp pseudonyms_test.cpp rules_test.cpp
  cluster_rules_test.cpp substitute_finder_test.cpp
  LIBS models_masking models_changes models_connections models_registry)
target_compile_definitions(models_masking_test PRIVATE "SAMSA_CORPUS=\"${PROJECT_SOURCE_DIR}/tests/models/serdes/corpus\"")

if(TARGET samsa-broker AND TARGET samsa)
  samsa_test(models_masking_cluster_test LABEL cluster TIMEOUT 300 SOURCES masked_cluster_test.cpp
    LIBS test_cluster_home Qt6::Core)
  target_compile_definitions(models_masking_cluster_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\""
    "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(models_masking_cluster_test samsa samsa-broker)
endif()
