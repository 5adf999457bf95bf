# Each program is a table of parsers; README.md has the list. With SAMSA_FUZZ it is linked with libFuzzer. In every
# build it is also a test, which gives each parser its seed inputs and the inputs in kept/.
if(SAMSA_FUZZ AND NOT CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  message(FATAL_ERROR "SAMSA_FUZZ needs Clang: use the preset fuzzers")
endif()

add_library(test_fuzzer OBJECT fuzzer.cpp)
target_link_libraries(test_fuzzer PUBLIC project_options broker_base PRIVATE project_warnings)
target_compile_options(test_fuzzer PRIVATE ${SAMSA_TEST_FLAGS})
if(SAMSA_FUZZ)
  target_compile_definitions(test_fuzzer PRIVATE SAMSA_LIBFUZZER)
  target_link_options(test_fuzzer INTERFACE -fsanitize=fuzzer)
endif()

# samsa_fuzz(NAME LIBS ... [SOURCES ...]) builds NAME.cpp.
function(samsa_fuzz NAME)
  cmake_parse_arguments(ARG "" "" "SOURCES;LIBS" ${ARGN})
  add_executable(${NAME} ${NAME}.cpp ${ARG_SOURCES})
  target_link_libraries(${NAME} PRIVATE project_warnings test_fuzzer ${ARG_LIBS})
  target_compile_options(${NAME} PRIVATE -O0)
  add_test(NAME ${NAME} COMMAND ${NAME} --check "${CMAKE_CURRENT_SOURCE_DIR}/kept")
  set_tests_properties(${NAME} PROPERTIES LABELS unit ENVIRONMENT LC_ALL=C.UTF-8)
endfunction()

samsa_fuzz(wire_fuzz SOURCES no_checksum.cpp
  LIBS broker_cluster broker_control broker_inspect broker_storage test_any_message)
samsa_fuzz(files_fuzz SOURCES no_checksum.cpp
  LIBS broker_groups broker_inspect broker_metadata broker_share broker_transactions test_disks Qt6::Core)
samsa_fuzz(text_fuzz LIBS broker_cluster broker_faults broker_inspect broker_node)
if(SAMSA_BUILD_DESKTOP)
  # It is built without the libraries of these parsers, so it cannot reach a service or start a profile's program.
  samsa_fuzz(cloud_fuzz LIBS models_base
    SOURCES "${PROJECT_SOURCE_DIR}/models/backup/bucket_xml.cpp" "${PROJECT_SOURCE_DIR}/models/tokens/aws_profile.cpp")
  samsa_fuzz(formats_fuzz LIBS broker_protocol models_masking_rewriters models_serdes)
  samsa_fuzz(input_fuzz SOURCES "${PROJECT_SOURCE_DIR}/ui/shell/location.cpp"
    LIBS models_alerts models_compose models_connections models_maintenance models_prometheus models_search models_sql
      models_state)
  samsa_fuzz(services_fuzz SOURCES no_checksum.cpp
    LIBS app_cli app_commands app_registry broker_protocol models_backup models_changes models_connect models_deadletters
      models_ksql models_secrets models_wire)
endif()
