samsa_test(models_access_test LABEL unit SOURCES evaluator_test.cpp effects_test.cpp LIBS models_access
  APART effects_test.cpp)
samsa_test(models_access_operations_test LABEL unit SOURCES access_changes_test.cpp acl_commands_test.cpp
  grant_test.cpp predictions_test.cpp
  LIBS models_access models_changes models_registry)
