samsa_test(models_registry_test LABEL unit SOURCES registry_test.cpp requests_test.cpp schema_changes_test.cpp
  schema_diff_test.cpp LIBS models_registry test_socks)
target_compile_definitions(models_registry_test PRIVATE "SAMSA_CORPUS=\"${PROJECT_SOURCE_DIR}/tests/models/serdes/corpus\"")
target_compile_definitions(models_registry_test PRIVATE "SAMSA_TLS_REGISTRY=\"${CMAKE_CURRENT_SOURCE_DIR}/tls_registry.py\"")
