find_path(DTL_INCLUDE dtl/dtl.hpp HINTS "${PROJECT_SOURCE_DIR}/build/prefix/include"
  NO_CMAKE_FIND_ROOT_PATH REQUIRED) # Its headers serve a cross build too.
samsa_qt_library(models_registry
  OPERATIONS schema_queries.cpp add_schema.cpp compare_schema.cpp delete_schemas.cpp restore_schemas.cpp set_compatibility.cpp
  SOURCES id_survey.cpp registry.cpp registry_config.cpp registry_connection.cpp schema_diff.cpp schema_plans.cpp subject_catalog.cpp
          subject_catalog.h subject_client.cpp subject_reads.cpp subject_list.cpp parsed_schema.cpp schema_usage.cpp
          avro_changes.cpp json_changes.cpp protobuf_changes.cpp schema_changes.cpp schema_comparer.cpp schema_edits.cpp
          schema_fields.cpp
  LINKS models_base models_client models_http models_network models_operations models_serdes models_tokens Qt6::Core
  PRIVATE_LINKS models_changes models_wire Threads::Threads)
if(NOT DTL_INCLUDE IN_LIST CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES)
  set_property(SOURCE schema_diff.cpp APPEND PROPERTY COMPILE_OPTIONS "-isystem${DTL_INCLUDE}")
endif()
