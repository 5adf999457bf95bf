samsa_qt_library(models_timeline
  SOURCES departures.cpp past_join.cpp timeline.cpp timeline_store.cpp trail.cpp
  LINKS models_base models_client models_series Qt6::Core)
if(SAMSA_SANITIZE MATCHES undefined AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang") # json_fields.h compares empty lists.
  target_compile_options(models_timeline PRIVATE "-fsanitize-ignorelist=${PROJECT_SOURCE_DIR}/tests/support/ubsan.ignore"
    -Xclang=-fno-validate-pch)
endif()
