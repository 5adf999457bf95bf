# A visitor of every field of every message, for tests only.
set(protocol "${PROJECT_SOURCE_DIR}/embedded-broker/protocol")
set(visit "${CMAKE_CURRENT_BINARY_DIR}/generated/embedded-broker/protocol")
execute_process(COMMAND find "${protocol}/schema" -name "*.schema" OUTPUT_VARIABLE schemas OUTPUT_STRIP_TRAILING_WHITESPACE)
string(REPLACE "\n" ";" schemas "${schemas}")
add_custom_command(OUTPUT "${visit}/visit_fields.h"
  COMMAND "${Python3_EXECUTABLE}" "${protocol}/generator/generate.py" "${protocol}/schema" "${visit}" --visit
  DEPENDS ${schemas} "${protocol}/generator/generate.py" VERBATIM)

add_library(test_any_message STATIC any_message.cpp "${visit}/visit_fields.h")
target_link_libraries(test_any_message PUBLIC broker_protocol PRIVATE project_warnings)
target_include_directories(test_any_message PUBLIC "${CMAKE_CURRENT_BINARY_DIR}/generated")

samsa_test(broker_protocol_test LABEL unit
  SOURCES api_table_test.cpp crc32c_test.cpp varint_test.cpp compression_test.cpp record_batch_test.cpp record_scan_test.cpp messages_test.cpp golden_test.cpp
  LIBS broker_protocol test_any_message
  APART record_scan_test.cpp golden_test.cpp)
target_compile_definitions(broker_protocol_test PRIVATE SAMSA_GOLDEN_DIR="${CMAKE_CURRENT_SOURCE_DIR}/golden")
# Hundreds of types through one template: nothing to optimise, much to compile.
set_source_files_properties(any_message.cpp PROPERTIES COMPILE_OPTIONS "-O0;-g0" SKIP_PRECOMPILE_HEADERS ON)
if(WIN32) # MinGW's assembler and linker need half an hour for a section for each inline function.
  set_property(SOURCE any_message.cpp APPEND PROPERTY COMPILE_OPTIONS -fno-weak -w)
endif()
if(SAMSA_SANITIZE) # The decoders that it calls are compiled elsewhere, with the sanitizers.
  set_property(SOURCE any_message.cpp APPEND PROPERTY COMPILE_OPTIONS -fno-sanitize=all)
endif()
