pkg_check_modules(MD4C REQUIRED IMPORTED_TARGET md4c)
samsa_qt_library(models_manual
  SOURCES manual.cpp markdown.cpp page_text.cpp search.cpp
  LINKS models_base Qt6::Core
  PRIVATE_LINKS PkgConfig::MD4C)
samsa_cold(models_manual)

# The programs in the build folder read the pages where they are, so editing one builds nothing.
file(MAKE_DIRECTORY "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
file(CREATE_LINK "${PROJECT_SOURCE_DIR}/docs" "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/manual" SYMBOLIC)
