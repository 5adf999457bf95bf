find_package(OpenSSL 3.0 REQUIRED)
samsa_qt_library(models_tokens
  SOURCES aws_credentials.cpp aws_profile.cpp aws_signature.cpp oidc.cpp token_source.cpp google_token.cpp
  LINKS models_base models_http models_network Qt6::Core
  PRIVATE_LINKS Qt6::Network OpenSSL::Crypto)
