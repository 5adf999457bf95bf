add_library(tests_fake_connect STATIC ../../support/fake_connect.cpp)
target_link_libraries(tests_fake_connect PUBLIC project_options Qt6::Core Threads::Threads PRIVATE project_warnings)
target_compile_options(tests_fake_connect PRIVATE ${SAMSA_TEST_FLAGS})

samsa_test(models_connect_test LABEL unit SOURCES values_test.cpp client_test.cpp changes_test.cpp
  LIBS models_connect models_changes models_masking_rewriters models_registry models_watch models_wire tests_fake_connect)
if(TARGET samsa-broker)
  samsa_test(models_connect_cluster_test LABEL cluster TIMEOUT 240 SOURCES commands_test.cpp
    LIBS models_workbench test_cluster_home tests_fake_connect)
  target_compile_definitions(models_connect_cluster_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\""
    "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(models_connect_cluster_test samsa samsa-broker)
endif()
