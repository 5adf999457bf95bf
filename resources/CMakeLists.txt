# Icons and fonts, as one library. The fonts are made here from the Debian packages fonts-inter and fonts-jetbrains-mono (app/setup):
# see fonts/freeze.py for what is frozen and why.
set(SAMSA_INTER_DIR /usr/share/fonts/opentype/inter CACHE PATH "Where Inter-Regular.otf is")
set(SAMSA_JETBRAINS_DIR /usr/share/fonts/truetype/jetbrains-mono CACHE PATH "Where JetBrainsMono-Regular.ttf is")
# The system's Python has fontTools; another one that stands first in PATH may not.
find_program(SAMSA_FONT_PYTHON NAMES python3 HINTS "${PROJECT_SOURCE_DIR}/build/prefix/python/bin" /usr/bin NO_CMAKE_ENVIRONMENT_PATH NO_SYSTEM_ENVIRONMENT_PATH REQUIRED)
set(SAMSA_FONT_DIR "${SAMSA_GENERATED_DIR}/resources/fonts")
set(fonts "")
foreach(font SamsaSans-Regular.otf SamsaSans-Medium.otf SamsaSans-SemiBold.otf SamsaMono-Regular.ttf)
  list(APPEND fonts "${SAMSA_FONT_DIR}/${font}")
endforeach()
add_custom_command(OUTPUT ${fonts}
  COMMAND "${SAMSA_FONT_PYTHON}" "${CMAKE_CURRENT_SOURCE_DIR}/fonts/freeze.py" --out "${SAMSA_FONT_DIR}"
          --inter "${SAMSA_INTER_DIR}" --mono "${SAMSA_JETBRAINS_DIR}"
  DEPENDS fonts/freeze.py COMMENT "Freezing the fonts' features" VERBATIM)
configure_file(fonts.qrc.in "${CMAKE_CURRENT_BINARY_DIR}/fonts.qrc" @ONLY)
add_custom_command(OUTPUT qrc_fonts.cpp
  COMMAND Qt6::rcc --name samsa_fonts --no-zstd --output qrc_fonts.cpp "${CMAKE_CURRENT_BINARY_DIR}/fonts.qrc"
  DEPENDS ${fonts} "${CMAKE_CURRENT_BINARY_DIR}/fonts.qrc" VERBATIM)
file(STRINGS resources.qrc icon_lines REGEX "<file")
set(icons "")
foreach(line ${icon_lines})
  string(REGEX REPLACE ".*>([^<]+)</file>.*" "\\1" icon "${line}")
  list(APPEND icons "${CMAKE_CURRENT_SOURCE_DIR}/${icon}")
endforeach()
add_custom_command(OUTPUT qrc_resources.cpp
  COMMAND Qt6::rcc --name samsa_resources --output qrc_resources.cpp "${CMAKE_CURRENT_SOURCE_DIR}/resources.qrc"
  DEPENDS resources.qrc ${icons} VERBATIM)
add_library(samsa_resources STATIC qrc_fonts.cpp qrc_resources.cpp)
target_link_libraries(samsa_resources PUBLIC Qt6::Core)
