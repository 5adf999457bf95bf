find_package(CURL 7.87 REQUIRED)
samsa_qt_library(models_http
  SOURCES client.cpp endpoint.cpp
  LINKS models_base models_network Qt6::Core
  PRIVATE_LINKS CURL::libcurl Qt6::Network)
