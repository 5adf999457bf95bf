find_package(OpenSSL 3.0 REQUIRED)
add_library(test_providers STATIC ../../support/fake_providers.cpp ../../support/fake_providers_listings.cpp
  ../../support/fake_providers_logins.cpp ../../support/fake_aiven.cpp ../../support/fake_heroku.cpp ../../support/fake_ovh.cpp)
target_link_libraries(test_providers PUBLIC project_options models_providers Qt6::Core
  PRIVATE project_warnings OpenSSL::Crypto Threads::Threads)
target_compile_options(test_providers PRIVATE ${SAMSA_TEST_FLAGS})

# tests/compatibility/ecosystem/providers runs it.
add_executable(fake_providers ../../support/fake_providers_main.cpp)
target_link_libraries(fake_providers PRIVATE project_warnings test_providers)
target_compile_options(fake_providers PRIVATE ${SAMSA_TEST_FLAGS})

samsa_test(models_discovery_test LABEL unit
  SOURCES commands_test.cpp finder_test.cpp google_login_test.cpp rest_client_test.cpp ../../support/wire_broker.cpp
  APART ../../support/wire_broker.cpp
  LIBS models_discovery models_changes models_registry models_secrets models_wire test_providers broker_protocol
       OpenSSL::SSL OpenSSL::Crypto)
