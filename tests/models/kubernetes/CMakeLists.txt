find_package(OpenSSL 3.0 REQUIRED)

add_executable(fake_kubectl ../../support/fake_kubectl.cpp)
target_link_libraries(fake_kubectl PRIVATE project_options project_warnings Qt6::Core Threads::Threads)
add_library(test_kubectl INTERFACE)
target_compile_definitions(test_kubectl INTERFACE "SAMSA_FAKE_KUBECTL=\"$<TARGET_FILE:fake_kubectl>\"")
add_dependencies(test_kubectl fake_kubectl)

samsa_test(models_kubernetes_test LABEL unit TIMEOUT 180
  SOURCES discovery_test.cpp forwarded_clients_test.cpp kubectl_test.cpp operator_guard_test.cpp port_forward_test.cpp
          ../../support/wire_broker.cpp
  LIBS models_kubernetes models_changes models_connections models_http models_registry models_wire broker_protocol
       test_kubectl OpenSSL::SSL OpenSSL::Crypto
  APART operator_guard_test.cpp ../../support/wire_broker.cpp)
