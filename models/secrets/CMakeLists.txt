find_package(OpenSSL 3.0 REQUIRED)
find_package(Qt6Keychain REQUIRED)
samsa_qt_library(models_secrets
  SOURCES keychain.cpp secret_client.cpp secret_service.cpp vault_file.cpp
  LINKS models_base Qt6::Core
  PRIVATE_LINKS models_store OpenSSL::Crypto Qt6::DBus Qt6Keychain::Qt6Keychain)
