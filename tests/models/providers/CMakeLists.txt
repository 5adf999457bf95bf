if(TARGET samsa-broker)
  samsa_test(models_providers_test LABEL cluster TIMEOUT 300 SOURCES decisions_test.cpp provider_changes_test.cpp
    LIBS models_access models_changes models_groups models_providers models_registry models_topics test_cluster_home
         test_providers)
  target_compile_definitions(models_providers_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(models_providers_test samsa samsa-broker)
endif()
