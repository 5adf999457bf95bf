samsa_test(models_store_test LABEL unit SOURCES database_test.cpp recovery_test.cpp LIBS models_store models_connections models_audit)
