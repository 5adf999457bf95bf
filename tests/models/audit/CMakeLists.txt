samsa_test(models_audit_test LABEL unit SOURCES audit_log_test.cpp LIBS models_audit)
