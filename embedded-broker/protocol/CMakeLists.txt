# Every declared byte, no sockets: record batches and their compression by hand, messages by the generator.
find_package(ZLIB REQUIRED)
pkg_check_modules(ZSTD REQUIRED IMPORTED_TARGET libzstd)
pkg_check_modules(LZ4 REQUIRED IMPORTED_TARGET liblz4)
find_package(Snappy REQUIRED)

# Messages are generated at build time; the generator says what it writes, so nothing is listed twice.
set(output "${SAMSA_GENERATED_DIR}/embedded-broker/protocol")
set(generate "${Python3_EXECUTABLE}" "${CMAKE_CURRENT_SOURCE_DIR}/generator/generate.py" "${CMAKE_CURRENT_SOURCE_DIR}/schema" "${output}")
execute_process(COMMAND ${generate} --list OUTPUT_VARIABLE generated OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
execute_process(COMMAND find "${CMAKE_CURRENT_SOURCE_DIR}/schema" -name "*.schema" OUTPUT_VARIABLE schemas OUTPUT_STRIP_TRAILING_WHITESPACE)
string(REPLACE "\n" ";" schemas "${schemas}")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${schemas} generator/generate.py)
add_custom_command(OUTPUT ${generated} COMMAND ${generate} DEPENDS ${schemas} generator/generate.py
  COMMENT "Generating the protocol's messages" VERBATIM)

samsa_library(broker_protocol
  SOURCES ${generated} api_head.cpp codec.cpp compression.cpp crc32c.cpp record_batch.cpp record_frame.cpp record_print.cpp record_scan.cpp
    frame_walker.cpp unpacker.cpp
  LINKS broker_base
  PRIVATE_LINKS ZLIB::ZLIB PkgConfig::ZSTD PkgConfig::LZ4 Snappy::snappy)
set_target_properties(broker_protocol PROPERTIES UNITY_BUILD OFF) # the generated files are large as they are
list(FILTER generated INCLUDE REGEX "/(cold_[0-9]+|record_[a-z]+_table)\\.cpp$")
set_source_files_properties(${generated} PROPERTIES COMPILE_OPTIONS "${SAMSA_COLD}")
