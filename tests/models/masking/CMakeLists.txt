samsa_test(models_masking_test LABEL unit SOURCES masker_test.cpp masking_property_test.cpp pseudonyms_test.cpp rules_test.cpp
  substitute_finder_test.cpp
  LIBS models_masking models_changes models_registry)
target_compile_definitions(models_masking_test PRIVATE "SAMSA_CORPUS=\"${PROJECT_SOURCE_DIR}/tests/models/serdes/corpus\"")
