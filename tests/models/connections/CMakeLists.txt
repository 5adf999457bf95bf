samsa_test(models_connections_test LABEL unit SOURCES connection_form_test.cpp connection_store_test.cpp step_description_test.cpp
    platform_form_test.cpp
  LIBS models_connections)
