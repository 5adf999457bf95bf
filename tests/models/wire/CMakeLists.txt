find_package(OpenSSL 3.0 REQUIRED)
samsa_test(models_wire_test LABEL unit TIMEOUT 180 SOURCES admin_client_test.cpp client_runtime_test.cpp connection_test_test.cpp fetch_reader_test.cpp fetch_test.cpp kerberos_test.cpp mock_scan_test.cpp sasl_test.cpp tls_settings_test.cpp token_login_test.cpp topic_scan_test.cpp wire_client_test.cpp ../../support/wire_broker.cpp
  LIBS models_wire test_socks broker_protocol broker_security PkgConfig::RDKAFKA OpenSSL::SSL OpenSSL::Crypto
  APART client_runtime_test.cpp connection_test_test.cpp tls_settings_test.cpp token_login_test.cpp topic_scan_test.cpp wire_client_test.cpp)
target_compile_definitions(models_wire_test PRIVATE "SAMSA_FAKE_SSH=\"$<TARGET_FILE:fake_ssh>\"")
add_dependencies(models_wire_test fake_ssh)
