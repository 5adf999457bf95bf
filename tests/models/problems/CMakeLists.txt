samsa_test(models_problems_test LABEL unit SOURCES kinds_test.cpp problem_log_test.cpp LIBS models_problems)
