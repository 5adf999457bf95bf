samsa_test(models_operations_test LABEL unit SOURCES operation_test.cpp LIBS models_operations)
