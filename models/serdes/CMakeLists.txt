find_package(EXPAT REQUIRED)
find_package(simdjson REQUIRED)
find_package(ZLIB REQUIRED)
find_path(JSONCONS_INCLUDE jsoncons_ext/jsonschema/jsonschema.hpp HINTS "${PROJECT_SOURCE_DIR}/build/prefix/include"
  NO_CMAKE_FIND_ROOT_PATH REQUIRED) # Its headers serve a cross build too.
pkg_check_modules(RE2 REQUIRED IMPORTED_TARGET re2)
pkg_check_modules(ZSTD REQUIRED IMPORTED_TARGET libzstd)
samsa_qt_library(models_serdes
  SOURCES avro_container.cpp avro_parser.cpp avro_walker.cpp avro_writer.cpp decode.cpp decoder.cpp editable.cpp framing.cpp inflate.cpp json_reader.cpp
          json_text.cpp json_value.cpp number_parse.cpp number_text.cpp plain_writer.cpp protobuf_fields.cpp protobuf_parser.cpp protobuf_schema.cpp protobuf_walker.cpp
          protobuf_writer.cpp schema_file.cpp self_describing.cpp tree_sink.cpp value_text.cpp value_writer.cpp
          connect_json.cpp envelope.cpp internal_topic.cpp text_encoding.cpp xml_walker.cpp decoder_values.cpp
          avro_fingerprint.cpp ecma_pattern.cpp json_schema.cpp json_validator.cpp
          encoder.cpp json_outline.cpp outline.cpp protobuf_scalar_writer.cpp
    decoder_windows.cpp id_evidence.cpp internal_layouts.cpp mirror_records.cpp window_key.cpp wrapping.cpp
    decoder_program.cpp decoder_reading.cpp wrapped_fields.cpp field_lookup.cpp field_name.cpp value_order.cpp
    avro_tree.cpp json_tree.cpp protobuf_tree.cpp
  LINKS models_base Qt6::Core
  PRIVATE_LINKS broker_protocol models_protobuf models_store EXPAT::EXPAT simdjson::simdjson PkgConfig::PROTOBUF PkgConfig::ZSTD ZLIB::ZLIB $<LINK_ONLY:PkgConfig::RE2>) # its -pthread does not fit the precompiled header
# The validator is all templates, and only checks edited messages. The trees only describe schemas.
set_source_files_properties(json_validator.cpp avro_tree.cpp json_tree.cpp protobuf_tree.cpp
  PROPERTIES COMPILE_OPTIONS "${SAMSA_COLD}" SKIP_UNITY_BUILD_INCLUSION ON)
if(NOT JSONCONS_INCLUDE IN_LIST CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES)
  set_property(SOURCE json_validator.cpp APPEND PROPERTY COMPILE_OPTIONS "-isystem${JSONCONS_INCLUDE}")
endif()
