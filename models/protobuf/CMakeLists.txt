# It has no Qt, because the schema registry of the engine's packages needs it.
pkg_check_modules(PROTOBUF REQUIRED IMPORTED_TARGET GLOBAL protobuf>=3.21)
samsa_library(models_protobuf
  SOURCES protobuf_editions.cpp protobuf_file.cpp protobuf_text.cpp well_known.cpp
  PRIVATE_LINKS broker_security fmt::fmt PkgConfig::PROTOBUF)
samsa_warm(models_protobuf)
