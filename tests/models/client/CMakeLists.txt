find_package(OpenSSL 3.0 REQUIRED)
samsa_test(models_client_test LABEL unit TIMEOUT 120 SOURCES mock_cluster_test.cpp foreign_answer_test.cpp application_settings_test.cpp framework_settings_test.cpp properties_file_test.cpp token_trust_test.cpp LIBS OpenSSL::SSL OpenSSL::Crypto models_client models_messages test_socks PkgConfig::RDKAFKA)
