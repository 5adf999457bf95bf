samsa_test(models_localcluster_test LABEL cluster TIMEOUT 120
  SOURCES connected_programs_test.cpp demo_load_test.cpp engine_messages_test.cpp local_cluster_service_test.cpp
  LIBS broker_inspect models_changes models_localcluster test_cluster_home)
target_compile_definitions(models_localcluster_test PRIVATE "SAMSA_SOURCE_DIR=\"${PROJECT_SOURCE_DIR}\"")
