# One .ts per language. samsa_en.ts holds only plurals: the sentences in the sources are English already.
# `cmake --build build/dev --target update_translations` reads every tr() into the .ts files; they are committed.
find_program(SAMSA_LUPDATE NAMES lupdate HINTS /usr/lib/qt6/bin REQUIRED)
find_program(SAMSA_LRELEASE NAMES lrelease HINTS /usr/lib/qt6/bin REQUIRED)
set(languages en)
add_custom_target(update_translations
  COMMAND "${SAMSA_LUPDATE}" -silent -no-obsolete -locations none -pluralonly -I "${PROJECT_SOURCE_DIR}"
          "${PROJECT_SOURCE_DIR}/ui" "${PROJECT_SOURCE_DIR}/models" "${PROJECT_SOURCE_DIR}/app"
          -ts "${CMAKE_CURRENT_SOURCE_DIR}/samsa_en.ts"
  COMMAND "${SAMSA_PYTHON}" "${CMAKE_CURRENT_SOURCE_DIR}/english_plurals.py" "${CMAKE_CURRENT_SOURCE_DIR}/samsa_en.ts"
  VERBATIM)
set(files "")
set(qrc "<RCC><qresource prefix=\"/samsa/translations\">")
foreach(language ${languages})
  set(qm "${CMAKE_CURRENT_BINARY_DIR}/samsa_${language}.qm")
  add_custom_command(OUTPUT "${qm}"
    COMMAND "${SAMSA_LRELEASE}" -silent "${CMAKE_CURRENT_SOURCE_DIR}/samsa_${language}.ts" -qm "${qm}"
    DEPENDS "samsa_${language}.ts" VERBATIM)
  list(APPEND files "${qm}")
  string(APPEND qrc "<file alias=\"samsa_${language}.qm\">${qm}</file>")
endforeach()
file(CONFIGURE OUTPUT "${CMAKE_CURRENT_BINARY_DIR}/translations.qrc" CONTENT "${qrc}</qresource></RCC>\n" @ONLY)
add_custom_command(OUTPUT qrc_translations.cpp
  COMMAND Qt6::rcc --name samsa_translations --output qrc_translations.cpp "${CMAKE_CURRENT_BINARY_DIR}/translations.qrc"
  DEPENDS ${files} "${CMAKE_CURRENT_BINARY_DIR}/translations.qrc" VERBATIM)
add_library(samsa_translations STATIC qrc_translations.cpp)
target_link_libraries(samsa_translations PUBLIC Qt6::Core)
