samsa_test(models_compose_test LABEL unit SOURCES command_text_test.cpp compose_test.cpp generate_test.cpp library_test.cpp route_test.cpp
  LIBS models_compose)
