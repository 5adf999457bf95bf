# One .ts per language. samsa_en.ts holds only plurals: the sentences in the sources are English already.
# `cmake --build build/release --target update_translations` reads every tr() into the .ts files; they are committed.
set(languages en de zh_CN)
set(catalog "${CMAKE_CURRENT_SOURCE_DIR}/catalog.py")
add_custom_target(update_translations
  COMMAND "${Python3_EXECUTABLE}" "${catalog}" --lupdate "$<TARGET_FILE:Qt6::lupdate>" update VERBATIM)
if(SAMSA_BUILD_TESTS)
  enable_testing()
  add_test(NAME translations_check COMMAND "${Python3_EXECUTABLE}" "${catalog}" --lupdate "$<TARGET_FILE:Qt6::lupdate>" check)
  add_test(NAME translations_catalog_test COMMAND "${Python3_EXECUTABLE}" -B "${PROJECT_SOURCE_DIR}/tests/translations/catalog_test.py")
  set_tests_properties(translations_check translations_catalog_test PROPERTIES LABELS unit)
endif()
set(files "")
set(qrc "<RCC><qresource prefix=\"/samsa/translations\">")
foreach(language ${languages})
  set(qm "${CMAKE_CURRENT_BINARY_DIR}/samsa_${language}.qm")
  add_custom_command(OUTPUT "${qm}"
    COMMAND "${Python3_EXECUTABLE}" "${catalog}" pack "${CMAKE_CURRENT_SOURCE_DIR}/samsa_${language}.ts" packed_${language}.ts
    COMMAND Qt6::lrelease -silent packed_${language}.ts -qm "${qm}"
    DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/samsa_${language}.ts" "${catalog}" VERBATIM)
  list(APPEND files "${qm}")
  string(APPEND qrc "<file alias=\"samsa_${language}.qm\">${qm}</file>")
endforeach()
file(CONFIGURE OUTPUT "${CMAKE_CURRENT_BINARY_DIR}/translations.qrc" CONTENT "${qrc}</qresource></RCC>\n" @ONLY)
# Qt reads an uncompressed catalog in place, so the start does not wait for it.
add_custom_command(OUTPUT qrc_translations.cpp
  COMMAND Qt6::rcc --name samsa_translations --no-compress --output qrc_translations.cpp "${CMAKE_CURRENT_BINARY_DIR}/translations.qrc"
  DEPENDS ${files} "${CMAKE_CURRENT_BINARY_DIR}/translations.qrc" VERBATIM)
add_library(samsa_translations STATIC qrc_translations.cpp)
target_link_libraries(samsa_translations PUBLIC Qt6::Core)
