samsa_test(models_http_test LABEL unit SOURCES client_test.cpp LIBS models_client models_http test_socks)
