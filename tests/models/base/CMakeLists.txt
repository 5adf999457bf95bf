samsa_test(models_base_test LABEL unit SOURCES arranged_rows_test.cpp certainty_test.cpp diff_test.cpp format_test.cpp job_test.cpp moment_test.cpp task_test.cpp time_zone_test.cpp LIBS models_base)
