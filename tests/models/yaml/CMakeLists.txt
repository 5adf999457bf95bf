samsa_test(models_yaml_test LABEL unit SOURCES yaml_test.cpp LIBS models_yaml)
