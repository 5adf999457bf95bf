find_package(ZLIB REQUIRED)
pkg_check_modules(ZSTD REQUIRED IMPORTED_TARGET libzstd)
find_package(simdjson REQUIRED)
samsa_qt_library(models_formats
  SOURCES decoded_edits.cpp import_console.cpp import_encoder.cpp import_format.cpp import_header.cpp import_table.cpp
          import_text.cpp import_tools.cpp import_units.cpp json_message.cpp key_separator.cpp mask_mark.cpp
          json_object_text.cpp unit_reader.cpp
  LINKS models_base models_client models_sending models_serdes Qt6::Core
  PRIVATE_LINKS models_masking models_messages models_registry simdjson::simdjson PkgConfig::ZSTD ZLIB::ZLIB
  PCH none) # The definition below does not fit the precompiled header.
target_compile_definitions(models_formats PRIVATE $<$<CONFIG:Release>:NDEBUG>) # simdjson checks itself at every token otherwise
