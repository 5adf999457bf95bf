samsa_test(models_report_test LABEL unit SOURCES report_test.cpp LIBS models_activity models_report models_review)
